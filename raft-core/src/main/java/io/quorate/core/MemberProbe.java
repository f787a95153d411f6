// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;
import io.quorate.model.NodeId;

/**
 * The questions of a leader to its members before a planned step: who answers, and whose state
 * machine can serve? The leader goes on serving meanwhile.
 *
 * <p>Only answers to a new round of heartbeats count, because a member may have stopped or
 * restarted since its last answer. A state machine can serve if it reaches, within an election
 * timeout, the entry that the leader had applied at the beginning of the round. Otherwise the next
 * round begins.
 */
final class MemberProbe {
  /** The conclusion from the answers so far. */
  enum Result {
    WAITING,
    READY,
    /** The members that the step needs have missed too many rounds. */
    NO_ANSWER,
    /** The state machine that the step needs does not come closer to the leader's. */
    NO_PROGRESS
  }

  private final NodeState state;
  private final Leader leader;
  private final int maxMissedRounds;
  private final long maxIdleNanos;

  private long round;
  private long roundBeganAt;

  /** Last entry that the leader had applied at the beginning of the round. */
  private long applied;

  private long answeredAt;
  private long smallestLag = Long.MAX_VALUE;
  private long gainedAt;

  /**
   * Begins the first round.
   *
   * @param maxMissedRounds number of rounds without the needed answers that end the roll call
   * @param maxIdleRounds number of rounds in which a state machine may gain nothing on the leader's
   */
  MemberProbe(NodeState state, Leader leader, int maxMissedRounds, int maxIdleRounds) {
    this.state = state;
    this.leader = leader;
    this.maxMissedRounds = maxMissedRounds;
    this.maxIdleNanos = maxIdleRounds * state.options.electionTimeout();
    this.answeredAt = state.now;
    this.gainedAt = state.now;
    beginRound();
  }

  private void beginRound() {
    leader.reads.beginRound(state.now);
    leader.followers.forEach(Progress::requestHeartbeat);
    round = leader.reads.round();
    roundBeganAt = state.now;
    applied = state.lastApplied;
  }

  /**
   * Returns whether a member has answered this round and can store further entries. A follower with
   * a full disk that lacks committed entries receives none.
   */
  boolean isPresent(NodeId member) {
    Progress follower = leader.reliable(member);
    if (follower == null) {
      return member.equals(state.self);
    }
    boolean isCutOff = follower.fullDisk.isFull() && follower.matchIndex() < state.commitIndex;
    return follower.contact.round() >= round && !isCutOff;
  }

  /** Returns the number of entries that the state machine of a follower lacks in this round. */
  long lag(NodeId member) {
    Progress follower = leader.follower(member);
    return follower == null || follower.contact.report().needsSnapshot()
        ? applied
        : Math.max(0, applied - follower.readyIndex());
  }

  /**
   * Draws the conclusion, and begins the next round if this one is over.
   *
   * @param areAllPresent whether the members that the step needs are present
   * @param lag {@link #lag} of the state machine that the step needs, or 0 if it needs none
   */
  Result conclude(boolean areAllPresent, long lag) {
    long timeout = state.options.electionTimeout();
    boolean isRoundOver = state.now - roundBeganAt >= timeout;
    if (areAllPresent) {
      if (lag == 0 && !isRoundOver) {
        return Result.READY;
      }
      answeredAt = state.now;
      if (lag < smallestLag) {
        smallestLag = lag;
        gainedAt = state.now;
      }
    }
    if (state.now - answeredAt >= maxMissedRounds * timeout) {
      return Result.NO_ANSWER;
    } else if (state.now - gainedAt >= maxIdleNanos) {
      return Result.NO_PROGRESS;
    } else if (isRoundOver) {
      beginRound();
    }
    return Result.WAITING;
  }

  /** Returns the reason for {@link Result#NO_PROGRESS}. */
  String describeLag(NodeId member) {
    return "the state machine of " + member + " cannot serve yet: it is " + lag(member)
        + " entries behind, and has not come closer for " + maxIdleNanos / 1_000_000 + " ms";
  }
}
