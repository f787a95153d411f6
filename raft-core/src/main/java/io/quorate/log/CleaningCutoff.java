// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.DiskSpaceCheck;
import java.util.Map;

/**
 * The decision up to which segment the {@link LogCleaner} frees the log. A cut frees the segments
 * before it, and costs a copy of each log that begins there.
 *
 * <p>With enough space, a cut must free twice its cost and two segments. So the needed segments are
 * not much more than twice the live entries, and the cleaner copies no more than the groups write.
 * The less space there is, the less a cut must gain.
 */
final class CleaningCutoff {
  /** No cut is worth its cost. */
  static final long NONE = 0;

  private CleaningCutoff() {}

  /**
   * Returns the first segment that should stay, or {@link #NONE}.
   *
   * @param files size of each needed segment by its number, in order
   * @param liveBytes size of the logs that begin in each segment
   */
  static long choose(Map<Long, Long> files, Map<Long, Long> liveBytes, DiskSpaceCheck room) {
    long best = NONE;
    long bestScore = Long.MIN_VALUE;
    long freed = 0;
    long cost = 0;
    // The newest segment is still in use, so only a full disk gives it up.
    int candidates = room.wasFull() ? files.size() : files.size() - 1;
    for (Map.Entry<Long, Long> file : files.entrySet()) {
      freed += file.getValue();
      cost += liveBytes.getOrDefault(file.getKey(), 0L);
      if (candidates-- == 0 || cost + spareBytes(room.segmentBytes()) > room.availableBytes()) {
        break;
      }
      if (freed - cost >= requiredGain(cost, room) && freed - 2 * cost > bestScore) {
        best = file.getKey() + 1;
        bestScore = freed - 2 * cost;
      }
    }
    return best;
  }

  private static long requiredGain(long cost, DiskSpaceCheck room) {
    long segment = room.segmentBytes();
    if (room.wasFull()) {
      return segment / 8;
    }
    // A copy that waits too long no longer fits on the disk.
    return room.isShortAfter(cost + cost / 4) ? Math.max(segment, cost / 4) : cost + 2 * segment;
  }

  /** Returns the space that copies leave for the writes of the groups. */
  static long spareBytes(long segmentBytes) {
    return segmentBytes / 2;
  }
}
