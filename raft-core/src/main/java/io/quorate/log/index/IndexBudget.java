// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

/**
 * The division of the memory of the index. Half of it is for the {@link SparseIndex} and its
 * copies, and an eighth each for the {@link Extents} of the newest segment, of a scan, and of two
 * segments whose files wait for room.
 *
 * <p>Each share has a minimum that follows the log, because the format needs some positions, and
 * tiny parts of an index file would cost a reader more than they save.
 *
 * @param bytes memory for the index
 * @param segmentBytes size from which a segment is full
 */
public record IndexBudget(long bytes, long segmentBytes) {
  /** Size of a segment for each position that its state may have: 131,072 with 64 MiB. */
  private static final int SEGMENT_BYTES_PER_POSITION = 512;

  /** Memory of a position, with the unused ends of the arrays and with unfinished copies. */
  private static final int POSITION_BYTES = 32;

  /** Number of positions for each group that the index may always have. */
  private static final int POSITIONS_PER_GROUP = 16;

  /** Memory for the extents of each group that they may always take: enough for about 40. */
  private static final int EXTENT_BYTES_PER_GROUP = 448;

  /** Returns the budget of a log whose index only the size of the state limits. */
  public static IndexBudget unlimited(long segmentBytes) {
    return new IndexBudget(Long.MAX_VALUE, segmentBytes);
  }

  /** Returns the number of positions above which the cleaner merges. */
  long maxPositions(int groups, long liveBytes) {
    long ofGroups = (long) POSITIONS_PER_GROUP * groups;
    long inMemory =
        Math.max(positionsInMemory(), ofGroups + liveBytes / SparseIndex.FULL_RUN_BYTES);
    return Math.max(ofGroups, Math.min(positionsInState(), inMemory));
  }

  private long positionsInState() {
    return segmentBytes / SEGMENT_BYTES_PER_POSITION;
  }

  private long positionsInMemory() {
    return bytes / 2 / POSITION_BYTES;
  }

  /** Returns the memory above which the extents of so many groups go to their index file. */
  long maxExtentBytes(int groups) {
    return Math.max(bytes / 8, (long) EXTENT_BYTES_PER_GROUP * groups);
  }
}
