// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.trigger;

import io.quorate.SnapshotPolicy;

/**
 * Chooses the index of the next snapshot under an adaptive policy.
 *
 * <p>The <i>interval</i> ends when a limit of the policy is reached and the log has grown by the
 * size of the last snapshot, or the disk is short of space. Halfway through, the server estimates
 * its length in entries, and rounds it down to a <i>cycle</i>. The servers of a group apply the
 * same entries, so they nearly always find the same cycle without a message. Each takes its
 * snapshot at its own phase of the cycle, counted from index 0. So they are apart again right after
 * a restart or a requested snapshot, which an offset from the last snapshot would not achieve.
 */
public final class AdaptiveSchedule {
  /**
   * Largest factor by which a large snapshot raises the limits. It bounds the replay at a start.
   */
  private static final int MAX_STRETCH = 10;

  // Shares of the interval between which a server waits for its turn.
  private static final double EARLIEST = 0.5;
  private static final double LATEST = 1.5;

  private static final long UNKNOWN = -1;

  /** The facts that the schedule needs. */
  public interface Facts {
    /** Returns the size of the newest snapshot, or 0. */
    long snapshotBytes();

    /** Returns whether the disk has room for a log beyond the limits. */
    boolean hasAmpleSpace();

    /** Returns {@link SnapshotStagger#phase}. */
    double phase();
  }

  private final SnapshotPolicy policy;
  private final Facts facts;

  /** Index from which the next snapshot is due. */
  private long turn = UNKNOWN;

  AdaptiveSchedule(SnapshotPolicy policy, Facts facts) {
    this.policy = policy;
    this.facts = facts;
  }

  /** Begins an interval. */
  void onSnapshot() {
    turn = UNKNOWN;
  }

  /**
   * Returns whether a snapshot is due.
   *
   * @param applied index of the last applied entry
   * @param entries number of applied entries since the last snapshot
   * @param bytes weight of these entries
   */
  boolean isDue(long applied, long entries, long bytes) {
    double progress = progress(entries, bytes);
    if (progress < EARLIEST) {
      return false;
    }
    if (turn == UNKNOWN) {
      double interval = entries / progress;
      long cycle = cycle(interval);
      long earliest = applied - entries + (long) (EARLIEST * interval);
      turn = earliest + Math.floorMod((long) (facts.phase() * cycle) - earliest, cycle);
    }
    return applied >= turn || progress >= LATEST;
  }

  /** Returns the share of the interval that has passed. */
  double progress(long entries, long bytes) {
    double ofLimits = ofLimits(entries, bytes);
    if (ofLimits < EARLIEST || !facts.hasAmpleSpace()) {
      return ofLimits;
    }
    double ofSize = (double) bytes / Math.max(1, facts.snapshotBytes());
    return Math.min(ofLimits, Math.max(ofSize, ofLimits / MAX_STRETCH));
  }

  /** Returns the bytes beyond the interval, or -1 if no snapshot may wait that long. */
  long overdue(long entries, long bytes) {
    long within = (long) (bytes / Math.max(1, progress(entries, bytes)));
    return ofLimits(entries, bytes) < MAX_STRETCH ? bytes - within : -1;
  }

  private double ofLimits(long entries, long bytes) {
    return Math.max(share(entries, policy.everyEntries()), share(bytes, policy.everyBytes()));
  }

  private static double share(long value, long limit) {
    return limit == 0 ? 0 : (double) value / limit;
  }

  /** Rounds down to the limit of entries times a power of the square root of 2. */
  private long cycle(double interval) {
    double unit = Math.max(1, policy.everyEntries());
    // The small addition keeps a rounding error from shortening an interval of exactly the limit.
    double steps = Math.floor(2 * StrictMath.log(interval / unit) / StrictMath.log(2) + 1e-6);
    return Math.max(1, Math.round(unit * StrictMath.pow(2, steps / 2)));
  }
}
