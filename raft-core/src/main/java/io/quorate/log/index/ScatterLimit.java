// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

/**
 * How far the blocks of a run may lie apart. Preview 4 has no extents, so it scans each run from
 * its anchor, and its cleaner fills a piece by the sizes of the runs, with at least 2 KiB for each.
 * The factor therefore bounds what it scans for each byte of a piece, while its writer waits.
 *
 * <p>The factor doubles as the index grows, so that it adds fewer positions than those from which
 * the cleaner merges. The groups that write least are the last to get such positions.
 *
 * <p>With 1,000 busy groups, the cleaner of preview 4 can still read gigabytes in one call and
 * exceed {@code maxWriteStall}, so that leaders step down. That ends when the newer release's
 * entries are compacted or copied, so an operator takes snapshots before a rollback. More positions
 * would enlarge the state to tens of megabytes, and overstating the sizes of the runs would keep
 * that cleaner from freeing the disk.
 *
 * @param factor distance at which a run ends, for each byte of its blocks
 */
record ScatterLimit(long factor) {
  /** With this factor, the smallest runs end after 32 KiB, as all runs of preview 4 do. */
  static final ScatterLimit NARROWEST = new ScatterLimit(16);

  private static final int LEAST_RUN_BYTES = 2 << 10;

  /** Number of doublings after which no segment is large enough to end a run. */
  private static final int MAX_DOUBLINGS = 24;

  /** Returns the limit for an index with so many positions. */
  static ScatterLimit of(long positions, IndexBudget budget) {
    long doublings = positions / budget.positionsPerDoubling();
    return new ScatterLimit(NARROWEST.factor << Math.min(doublings, MAX_DOUBLINGS));
  }

  /** Returns whether a block at this distance from the anchor needs an anchor of its own. */
  boolean endsRun(long distance, int runBytes) {
    return distance >= factor * Math.max(runBytes, LEAST_RUN_BYTES);
  }
}
