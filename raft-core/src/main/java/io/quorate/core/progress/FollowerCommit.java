// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.core.log.FailedCommandOutcomes;
import io.quorate.message.types.FollowerReport;

/** The commit index that a leader has told one follower, and the one that it may tell. */
public final class FollowerCommit {
  private final ForwardedCommands forwarded;
  private final FollowerContact contact;

  /** Highest commit index that the leader has sent. */
  private long sent;

  /** Index for which reads on the follower wait. It only hastens the news, and never raises it. */
  private long readIndex;

  /** Time for which the follower has agreed to wait for a commit index, or 0. */
  private long agreedDelay;

  private long agreedUntil;

  FollowerCommit(ForwardedCommands forwarded, FollowerContact contact) {
    this.forwarded = forwarded;
    this.contact = contact;
  }

  public long sent() {
    return sent;
  }

  public void onSent(long commit) {
    sent = Math.max(sent, commit);
  }

  void onRestart() {
    sent = 0;
  }

  /** Notes that the follower allows this delay until this time; see {@code CommitCoalescing}. */
  public void onConsent(long delay, long until) {
    agreedDelay = delay;
    agreedUntil = until;
  }

  /** Ends a consent that does not last until this time. */
  public void endConsentBefore(long time) {
    if (agreedUntil < time) {
      agreedDelay = 0;
    }
  }

  long agreedDelay() {
    return agreedDelay;
  }

  /**
   * Returns the commit index that the follower may know. If its client waits for a command, the
   * leader applies the command first. Otherwise the follower could report a success, and the
   * command could still count as failed.
   *
   * <p>The commit index never falls below one that was sent. That message may be lost, and the
   * leader may wait until the follower has applied these entries.
   */
  public long knownCommit(long commitIndex, long lastApplied) {
    return lastApplied < forwarded.last()
        ? Math.min(commitIndex, Math.max(lastApplied, allowedCommit()))
        : commitIndex;
  }

  private long allowedCommit() {
    return Math.max(sent, forwarded.released());
  }

  /** Returns whether the follower cannot apply this entry yet, because it waits for the leader. */
  public boolean waitsForLeaderAt(long index, FailedCommandOutcomes outcomes) {
    return awaits(index) && allowedCommit() < commitToReach(index, outcomes);
  }

  /** Lets the follower try this committed command, although the leader has not applied it. */
  public void release(long index, FailedCommandOutcomes outcomes) {
    forwarded.release(commitToReach(index, outcomes));
  }

  private long commitToReach(long index, FailedCommandOutcomes outcomes) {
    FollowerReport report = contact.report();
    long needed = outcomes.commitToReach(index, report.lastApplied());
    // A follower that has failed on an earlier command also waits for an outcome "applied".
    FailedCommandOutcomes.Decided own =
        report.failedIndex() < index ? outcomes.of(report.failedIndex()) : null;
    return own == null ? needed : Math.max(needed, own.at());
  }

  /** Returns whether the follower has sent commands whose commit it has not been told. */
  public boolean hasCallers() {
    return sent < forwarded.last();
  }

  /** Notes that reads on the follower wait for this committed entry. */
  public void onRead(long index) {
    readIndex = index;
  }

  /**
   * Returns whether commands or reads on the follower wait for a commit that it has not been told.
   */
  public boolean isAwaited() {
    return hasCallers() || sent < readIndex;
  }

  /** Returns whether a client of the follower may wait for this entry. */
  public boolean awaits(long index) {
    return index <= forwarded.last();
  }
}
