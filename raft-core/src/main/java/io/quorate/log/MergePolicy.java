// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.index.GroupLog.Tail;
import io.quorate.log.index.LogIndex;
import io.quorate.model.GroupId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The decision which logs the {@link LogCleaner} copies so that the index shrinks. A group has a
 * position in each segment with its entries, so the index of many groups that take no snapshots
 * would grow with each segment. A merge copies only the scattered end of a log, and so leaves alone
 * what earlier merges have copied.
 */
final class MergePolicy {
  /** Number of positions that are worth the copy of a segment: one is worth 256 KiB of 64 MiB. */
  private static final int POSITIONS_PER_COPIED_SEGMENT = 256;

  private MergePolicy() {}

  /**
   * Returns the ends to copy, the most scattered first. There are none while the index is small.
   */
  static Map<GroupId, Tail> choose(LogIndex index, long segmentBytes) {
    long limit = index.maxPositions();
    long left = index.positions();
    Map<GroupId, Tail> chosen = new LinkedHashMap<>();
    if (left <= limit) {
      return chosen;
    }
    Comparator<Tail> longestFirst = Comparator.comparingInt(Tail::runs).reversed();
    for (Map.Entry<GroupId, Tail> each :
        index.scatteredTails(segmentBytes / POSITIONS_PER_COPIED_SEGMENT).entrySet().stream()
            .sorted(Map.Entry.comparingByValue(longestFirst))
            .toList()) {
      // A cycle that frees files must wait for this one, so it stays short.
      if (left > limit - limit / 8) {
        chosen.put(each.getKey(), each.getValue());
        left -= each.getValue().runs();
      }
    }
    return chosen;
  }
}
