// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.message.types.FollowerReport;
import io.quorate.model.StateDifference;
import org.jspecify.annotations.Nullable;

/**
 * The leader's knowledge about a follower besides its log: the time of its answers, its promises,
 * and the progress of its state machine.
 */
public final class FollowerContact {
  /** Time of the newest answer, or the time at which replication to the follower began. */
  private long heardAt;

  private boolean hasAnswered;

  /** Time of the last heartbeat to the follower. */
  private long heartbeatAt;

  /** Newest round (§6.4) that the follower has answered. */
  private long round;

  /** Time until which the follower helps to elect no other leader, on the leader's clock. */
  private long promisedUntil;

  private FollowerReport report = FollowerReport.NONE;

  /** Time at which the follower's state machine last made progress. */
  private long appliedAt;

  /** Index of the newest failed command for which the leader has written an outcome, or 0. */
  private long decidedFailure;

  /** Last applied index of a state machine that hangs, so that no decision waits for it; or -1. */
  private long hangsAfter = -1;

  /** The state of the follower, compared with the leader's. */
  public final DigestComparison comparison = new DigestComparison();

  FollowerContact(long now) {
    heardAt = now;
    heartbeatAt = now;
    appliedAt = now;
  }

  /** Notes an answer that reports nothing. */
  public void onAnswer(long now) {
    heardAt = now;
    hasAnswered = true;
  }

  public void onAnswer(long answeredRound, FollowerReport newReport, long promise, long now) {
    onAnswer(now);
    round = Math.max(round, answeredRound);
    if (newReport.lastApplied() > report.lastApplied()) {
      appliedAt = now;
    }
    report = newReport;
    promisedUntil = Math.max(promisedUntil, promise);
  }

  public @Nullable StateDifference difference() {
    return comparison.difference();
  }

  /** Returns whether the state of the follower counts as wrong. */
  public boolean isMarkedDiverged() {
    return comparison.ruling().blames();
  }

  /** Forgets the report, because it may no longer be true. The next answer brings a new one. */
  public void forgetReport() {
    report = FollowerReport.NONE;
  }

  /** Forgets everything that the follower reported from a disk that it does not use any more. */
  void onRestart() {
    round = 0;
    hangsAfter = -1;
    forgetReport();
  }

  public void onHeartbeatSent(long now) {
    heartbeatAt = now;
  }

  /**
   * Returns whether the follower has answered the last heartbeat, or a quarter of the election
   * timeout has passed since. The follower may have a shorter timeout than this leader.
   */
  boolean expectsHeartbeat(long electionTimeout, long now) {
    long reported = report.electionTimeoutNanos();
    long timeout = reported == 0 ? electionTimeout : Math.min(reported, electionTimeout);
    return heardAt >= heartbeatAt || now - heartbeatAt >= timeout / 4;
  }

  public long heardAt() {
    return heardAt;
  }

  public boolean isHeardWithin(long time, long now) {
    return now - heardAt < time;
  }

  /** Like {@link #isHeardWithin}, but the start of the replication does not count as an answer. */
  public boolean hasAnsweredWithin(long time, long now) {
    return hasAnswered && isHeardWithin(time, now);
  }

  public long round() {
    return round;
  }

  public long promisedUntil() {
    return promisedUntil;
  }

  public FollowerReport report() {
    return report;
  }

  /** Index of the command that the state machine applied last, or on which it failed. */
  public long reachedIndex() {
    return Math.max(report.lastApplied(), report.failedIndex());
  }

  public boolean isApplyingWithin(long time, long now) {
    return now - appliedAt < time;
  }

  /** Returns whether the follower reports a failed command that has no outcome yet. */
  public boolean hasOpenFailure() {
    return report.failedIndex() > 0 && report.failedIndex() != decidedFailure;
  }

  public void onFailureDecided() {
    decidedFailure = report.failedIndex();
  }

  /** Notes that the state machine has made no progress for too long. */
  public void onHang() {
    hangsAfter = report.lastApplied();
  }

  public boolean isHanging() {
    return report.lastApplied() == hangsAfter;
  }
}
