// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.clock;

/**
 * Measures the time that the state machine needs for an entry, in windows of a given least length.
 *
 * <p>A window counts only if entries have waited from its beginning to its end. Otherwise it would
 * measure how fast commands arrive. It ends only at a moment of progress, so a single pause, such
 * as that of a garbage collection, falls into one window. So the faster of the last two windows
 * shows a state machine that is slow, and not one that has paused.
 *
 * <p>A follower with callers learns of a commit only when its leader has applied the entry. So the
 * entries may have waited in its log, as long as its state machine has never run out of work.
 */
public final class BacklogApplyRate {

  /** A few slow commands must not set the pace of a short window. */
  private static final int MIN_ENTRIES = 8;

  private final long window;

  /** Last applied index at the last call. */
  private long seen;

  /** Commit index at the last progress. The state machine may have been idle once it is there. */
  private long busyUntil;

  // The time, the last applied index and the last waiting entry at the beginning of the window.
  private long begunAt;
  private long begunApplied;
  private long begunWaiting;

  // Nanoseconds for each entry in the last two windows, or 0 if there was no such window.
  private long last;
  private long before;

  public BacklogApplyRate(long window) {
    this.window = window;
  }

  /**
   * Notes the present indexes. A window with several entries may have this shorter length.
   *
   * @param waiting last entry that waits for the state machine, which is at least the commit index
   */
  public void update(long applied, long commit, long waiting, long now, long shortWindow) {
    if (applied >= Math.min(begunWaiting, busyUntil)) {
      last = 0;
      before = 0;
      busyUntil = commit;
      begin(applied, waiting, now);
    } else if (applied > seen) {
      busyUntil = commit;
      if (now - begunAt >= (applied - begunApplied < MIN_ENTRIES ? window : shortWindow)) {
        before = last;
        last = (now - begunAt) / (applied - begunApplied);
        begin(applied, waiting, now);
      }
    }
    seen = applied;
  }

  private void begin(long applied, long waiting, long now) {
    begunAt = now;
    begunApplied = applied;
    begunWaiting = waiting;
  }

  /** Returns the time for these entries at the faster pace, or 0 before two windows have ended. */
  public long leastTime(long entries) {
    return (long) ((double) entries * Math.min(last, before));
  }

  /** Returns the time for these entries at the slower pace, or 0 before a window has ended. */
  public long mostTime(long entries) {
    return (long) ((double) entries * Math.max(last, before));
  }
}
