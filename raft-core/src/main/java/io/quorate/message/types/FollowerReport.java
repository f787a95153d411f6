// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.StateDigest;

/**
 * The state of a follower besides its log. Each answer to an {@link AppendEntries} contains it, so
 * the leader also knows settings of the follower that differ from its own.
 *
 * @param lastApplied index up to which the follower's state machine has applied the log
 * @param failedIndex index of a command that failed on the follower and whose outcome is not
 *     decided yet, 0 if there is none
 * @param appliedBefore whether the follower had applied the failed command before it was started
 *     again. Its state machine fails on the command only now.
 * @param needsSnapshot whether the follower's state contains a command that counts as failed. Only
 *     a snapshot can repair it.
 * @param promiseNanos time after the arrival of the request for which the follower will not help to
 *     elect another leader, 0 if it promises nothing
 * @param electionTimeoutNanos shortest time without a leader after which the follower starts an
 *     election, 0 if it never does
 * @param silent whether the follower has stopped its election timer, because the leader has asked
 *     for quiescence
 * @param diskFull whether the follower has no room for further entries on its disk
 * @param copies whether another member sends the entries, so that the leader need not do that
 * @param clockMillis wall clock of the follower, in milliseconds since 1970; 0 if unknown
 * @param digest newest digest of the follower's state
 */
public record FollowerReport(
    long lastApplied,
    long failedIndex,
    boolean appliedBefore,
    boolean needsSnapshot,
    long promiseNanos,
    long electionTimeoutNanos,
    boolean silent,
    boolean diskFull,
    boolean copies,
    long clockMillis,
    StateDigest digest) {
  /** The report of a follower that has applied nothing and promises nothing. */
  public static final FollowerReport NONE = new FollowerReport(0, 0, false, 0, 0);

  /** Creates the report of a follower that is not quiescent and has room on its disk. */
  public FollowerReport(
      long lastApplied,
      long failedIndex,
      boolean needsSnapshot,
      long promiseNanos,
      long electionTimeoutNanos) {
    this(
        lastApplied,
        failedIndex,
        false,
        needsSnapshot,
        promiseNanos,
        electionTimeoutNanos,
        false,
        false);
  }

  /** Creates the report of a follower that knows neither its clock nor a digest of its state. */
  public FollowerReport(
      long lastApplied,
      long failedIndex,
      boolean appliedBefore,
      boolean needsSnapshot,
      long promiseNanos,
      long electionTimeoutNanos,
      boolean silent,
      boolean diskFull) {
    this(
        lastApplied,
        failedIndex,
        appliedBefore,
        needsSnapshot,
        promiseNanos,
        electionTimeoutNanos,
        silent,
        diskFull,
        false,
        0,
        StateDigest.NONE);
  }
}
