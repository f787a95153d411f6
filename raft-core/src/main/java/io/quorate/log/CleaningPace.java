// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.DiskSpaceCheck;

/**
 * The decision how many bytes a cycle of the {@link LogCleaner} copies for each written one. The
 * slow pace spares the groups, but a cycle may free nothing before its end. So it hurries:
 *
 * <ul>
 *   <li>if the disk lacks space for the copies, and as much for the writes meanwhile;
 *   <li>if it should have ended, because the slow pace would never reach the end of a log that
 *       grows as fast as its copy.
 * </ul>
 *
 * <p>If the cleaner always copied at full speed, a busy group beside idle ones would lose much of
 * its throughput.
 */
final class CleaningPace {
  private static final int SLOW = 1;
  private static final int FAST = 4;

  private final DiskSpaceCheck diskSpace;

  /** Cost of the copies at the beginning of the cycle. */
  private long plannedCost;

  /** Number of bytes that the groups have written during the cycle. */
  private long writtenBytes;

  CleaningPace(DiskSpaceCheck diskSpace) {
    this.diskSpace = diskSpace;
  }

  void onCycleBegun(long cost) {
    plannedCost = cost;
    writtenBytes = 0;
  }

  void onWritten(long bytes) {
    writtenBytes += bytes;
  }

  boolean isSlow() {
    return writtenBytes <= plannedCost && !isSpaceShort();
  }

  boolean isSpaceShort() {
    return diskSpace.isShortAfter(2 * plannedCost);
  }

  /** Returns the number of bytes to copy for each written one. */
  int factor() {
    return isSlow() ? SLOW : FAST;
  }
}
