// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.DiskSpaceCheck;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The decision up to which segment the {@link LogCleaner} frees the log. A cut frees the segments
 * before it, and costs a copy of each log that begins there.
 *
 * <p>With enough space, a cut must free twice its cost and two segments. So the needed segments are
 * not much more than twice the live entries, and the cleaner copies no more than the groups write.
 * The less space there is, the less a cut must gain.
 *
 * <p>A busy group usually compacts its log before long, and then a copy was in vain. So no cut
 * passes a busy log while the files keep a <i>budget</i>: eight times the busy logs, twice the
 * others, and two segments. Groups that compact in turn need up to three times their entries, and
 * the hard states can take more than small commands do.
 *
 * <p>A tighter bound, kept by forecasts of the live bytes, would copy the busy logs that compact
 * next, and the copies would take as much disk as they free. A budget from the limits of the
 * snapshot policies would allow a thousand groups 250 GiB, however little they write.
 */
final class CleaningCutoff {
  /** No cut is worth its cost. */
  static final long NONE = 0;

  /** Factor for the size of a busy log, in the budget and in the cost of a cut. */
  private static final int BUSY_WEIGHT = 4;

  /** Number of copies of all logs for which the disk must have space, or no log counts as busy. */
  private static final int AMPLE_COPIES = 3;

  private CleaningCutoff() {}

  /**
   * Returns the first segment that should stay, or {@link #NONE}.
   *
   * @param files size of each needed segment by its number, in order
   * @param liveBytes size of the logs that begin in each segment
   * @param busyBytes the part of {@code liveBytes} that belongs to busy groups
   */
  static long choose(
      Map<Long, Long> files,
      Map<Long, Long> liveBytes,
      Map<Long, Long> busyBytes,
      DiskSpaceCheck diskSpace) {
    if (busyBytes.isEmpty() || diskSpace.isShortAfter(AMPLE_COPIES * sum(liveBytes))) {
      return best(files, liveBytes, diskSpace);
    }
    Map<Long, Long> costs = new HashMap<>(liveBytes);
    busyBytes.forEach((first, bytes) -> costs.merge(first, (BUSY_WEIGHT - 1) * bytes, Long::sum));
    boolean keepsBudget = sum(files) <= 2 * sum(costs) + 2 * diskSpace.segmentBytes();
    long firstBusy = Collections.min(busyBytes.keySet());
    return best(
        keepsBudget ? new TreeMap<>(files).headMap(firstBusy, true) : files, costs, diskSpace);
  }

  private static long sum(Map<Long, Long> bytes) {
    return bytes.values().stream().mapToLong(Long::longValue).sum();
  }

  private static long best(Map<Long, Long> files, Map<Long, Long> costs, DiskSpaceCheck diskSpace) {
    long best = NONE;
    long bestScore = Long.MIN_VALUE;
    long freed = 0;
    long cost = 0;
    // The last segment is still in use, so only a full disk gives it up.
    int candidates = diskSpace.wasFull() ? files.size() : files.size() - 1;
    for (Map.Entry<Long, Long> file : files.entrySet()) {
      freed += file.getValue();
      cost += costs.getOrDefault(file.getKey(), 0L);
      if (candidates-- == 0) {
        break;
      }
      if (fits(cost, freed, diskSpace)
          && freed - cost >= requiredGain(cost, diskSpace)
          && freed - 2 * cost > bestScore) {
        best = file.getKey() + 1;
        bestScore = freed - 2 * cost;
      }
    }
    return best;
  }

  private static boolean fits(long cost, long freed, DiskSpaceCheck diskSpace) {
    long needed = cost + spareBytes(diskSpace.segmentBytes());
    return cost == 0
        || needed <= diskSpace.availableBytes()
        || (mayUseReserve(cost, freed, diskSpace) && diskSpace.suffices(needed));
  }

  /** A full server is about to take snapshots, which a large copy would deprive of their space. */
  private static boolean mayUseReserve(long cost, long freed, DiskSpaceCheck diskSpace) {
    return cost <= diskSpace.segmentBytes() && freed >= 4 * cost;
  }

  /**
   * Returns whether the copies for a cut may use the reserve for snapshots; see {@link #choose}.
   */
  static boolean mayUseReserve(
      long cut, Map<Long, Long> files, Map<Long, Long> liveBytes, DiskSpaceCheck diskSpace) {
    return mayUseReserve(
        sum(new TreeMap<>(liveBytes).headMap(cut)),
        sum(new TreeMap<>(files).headMap(cut)),
        diskSpace);
  }

  private static long requiredGain(long cost, DiskSpaceCheck diskSpace) {
    long segment = diskSpace.segmentBytes();
    if (diskSpace.wasFull()) {
      return segment / 8;
    }
    // A copy that waits too long no longer fits on the disk.
    return diskSpace.isShortAfter(cost + cost / 4)
        ? Math.max(segment, cost / 4)
        : cost + 2 * segment;
  }

  /** Returns the space that copies leave for the writes of the groups. */
  static long spareBytes(long segmentBytes) {
    return segmentBytes / 2;
  }
}
