// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

/**
 * Knows whether the state machine of this server makes progress. If it does not, this server should
 * not lead, because no request would get an answer.
 */
final class ApplyStallDetector {
  private final long maxApplyStall;
  private boolean hasEntries;
  private boolean hasReads;
  private long movedAt;

  /**
   * Time since which the state has contained a command that counts as failed, or -1. Starts again
   * when this server is elected with such a state.
   */
  private long wrongSince = -1;

  /** The last command that the state was found to contain although it counts as failed. */
  private long undone;

  /** The backlog outlasts the request timeout, and a majority is well ahead. */
  private boolean isLagging;

  ApplyStallDetector(long maxApplyStall) {
    this.maxApplyStall = maxApplyStall;
  }

  /** Notes that the state machine has received entries. */
  void onWork(long now) {
    movedAt = isBusy() ? movedAt : now;
    hasEntries = true;
  }

  /** Notes that reads wait for the state machine, or that it has answered them. */
  void onReadsQueued(long now, boolean areWaiting) {
    movedAt = hasEntries ? movedAt : now;
    hasReads = areWaiting;
  }

  /** Notes that the state machine could not work for this time, which is therefore no hang. */
  void onThreadAwaited(long now, long nanos) {
    movedAt = Math.min(now, movedAt + nanos);
  }

  boolean isBusy() {
    return hasEntries || hasReads;
  }

  /**
   * Notes that the state machine has applied entries.
   *
   * @param idle whether it has applied all that it received
   */
  void onProgress(long now, boolean idle) {
    hasEntries = !idle;
    movedAt = now;
  }

  /**
   * Notes that the state contains a command that counts as failed. Only a snapshot can repair it.
   */
  void onContradiction(long command, long now) {
    undone = command;
    wrongSince = now;
  }

  /** Returns the index of a command that the state contains although it counts as failed, or 0. */
  long undoneCommand() {
    return needsSnapshot() ? undone : 0;
  }

  /**
   * Notes that this server leads now. The other servers get time to show that one of them can lead
   * instead.
   */
  void onElected(long now) {
    if (needsSnapshot()) {
      wrongSince = now;
    }
  }

  void onRestored(long now) {
    wrongSince = -1;
    onProgress(now, true);
  }

  /**
   * Returns the time since which the state machine has made no progress although entries or reads
   * wait, or Long.MAX_VALUE if none do.
   */
  long applyingSince() {
    return isBusy() ? movedAt : Long.MAX_VALUE;
  }

  /** Returns the time since which the state has needed a snapshot, or Long.MAX_VALUE. */
  long wrongSince() {
    return needsSnapshot() ? wrongSince : Long.MAX_VALUE;
  }

  boolean isLagging() {
    return isLagging;
  }

  /** Notes the conclusion of the {@link BacklogCheck}. */
  void setLagging(boolean value) {
    isLagging = value;
  }

  boolean needsSnapshot() {
    return wrongSince >= 0;
  }

  /**
   * Returns whether the state has been wrong for so long that no other server seems able to repair
   * it.
   */
  boolean isBeyondRepair(long now) {
    return needsSnapshot() && now - wrongSince >= maxApplyStall;
  }

  /**
   * Returns whether the state machine has made no progress for {@code maxApplyStall}, or needs a
   * snapshot to repair its state.
   */
  boolean isStuck(long now) {
    return needsSnapshot() || hangs(now);
  }

  /** Returns whether the state machine has had work for {@code maxApplyStall} without progress. */
  boolean hangs(long now) {
    return isBusy() && now - movedAt >= maxApplyStall;
  }

  /**
   * Returns the time at which the state machine counts as stuck or as beyond repair, or
   * Long.MAX_VALUE.
   */
  long deadline(long now) {
    if (isStuck(now)) {
      return needsSnapshot() && !isBeyondRepair(now) ? wrongSince + maxApplyStall : Long.MAX_VALUE;
    }
    return isBusy() ? movedAt + maxApplyStall : Long.MAX_VALUE;
  }
}
