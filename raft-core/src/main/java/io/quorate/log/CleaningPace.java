// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.index.LogIndex;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The decision how many bytes a cycle of the {@link LogCleaner} copies for each written one. The
 * slow pace spares the groups, but a cycle may free nothing before its end. So it hurries:
 *
 * <ul>
 *   <li>if the disk lacks space for the copies, and as much for the writes meanwhile;
 *   <li>if it should have ended, because the slow pace would never reach the end of a log that
 *       grows as fast as its copy;
 *   <li>if the files would exceed their bound at its end. That bound falls with the live bytes when
 *       one group after the other takes a snapshot, so the forecast lets them fall on.
 * </ul>
 *
 * <p>A busy group usually compacts its log before long, and then a copy was in vain. So such logs
 * {@linkplain #canWait wait} as long as a cycle at the fast pace would still keep the bound.
 */
final class CleaningPace {
  private static final int SLOW = 1;
  private static final int FAST = 4;

  /** Size that the files may have for each live byte. */
  private static final int BOUND_FACTOR = 4;

  /** Further needed segments within the bound. The rest of its 700 MiB is for unneeded files. */
  private static final int BOUND_SEGMENTS = 6;

  /** Number of forecasts while the groups write one segment. Each looks at the whole index. */
  private static final int FORECASTS = 8;

  private final LogIndex index;
  private final Segments segments;

  /** Live bytes at the beginning of the last segments, for as long as a fast cycle would take. */
  private final Deque<Long> recentLive = new ArrayDeque<>();

  private long sampledSegment;

  // The cost of the copies and the live bytes, at the beginning of the cycle.
  private long plannedCost;
  private long liveBefore;

  /** Number of bytes that the groups have written during the cycle. */
  private long writtenBytes;

  /** Value of {@link #writtenBytes} from which the next forecast is due. */
  private long forecastAt;

  private boolean wouldExceedBound;

  CleaningPace(LogIndex index, Segments segments) {
    this.index = index;
    this.segments = segments;
  }

  /** Notes the live bytes once in each segment. */
  void sampleLiveBytes() {
    if (sampledSegment == segments.newest()) {
      return;
    }
    sampledSegment = segments.newest();
    long live = index.liveBytes();
    recentLive.add(live);
    while (recentLive.size() > 2 + live / FAST / segments.capacity()) {
      recentLive.removeFirst();
    }
  }

  /** Returns whether the disk and the bound would allow a copy of all logs a segment later. */
  boolean canWait(long costOfAll) {
    long live = index.liveBytes();
    // The fall may have only begun, and any group may take a snapshot at any time.
    long recentFall = recentLive.stream().reduce(live, Math::max) - live;
    long fall = Math.max(2 * recentFall, index.largestLogBytes());
    long peak = peakOfFastCycle() + segments.capacity() + (costOfAll - live) / FAST;
    return peak <= bound(live - fall) && !segments.room().isShortAfter(3 * costOfAll);
  }

  /** Returns the largest size of the files while a cycle frees one segment after the other. */
  private long peakOfFastCycle() {
    Map<Long, Long> logs = index.liveBytesByFirstSegment(0);
    long bytes = segments.neededBytes();
    long peak = bytes;
    for (Map.Entry<Long, Long> file : segments.neededFiles().entrySet()) {
      long copies = logs.getOrDefault(file.getKey(), 0L);
      bytes += copies + copies / FAST;
      peak = Math.max(peak, bytes);
      bytes -= file.getValue();
    }
    return peak;
  }

  private long bound(long live) {
    return BOUND_FACTOR * Math.max(0, live) + BOUND_SEGMENTS * segments.capacity();
  }

  void onCycleBegun(long cost) {
    plannedCost = cost;
    liveBefore = index.liveBytes();
    writtenBytes = 0;
    forecastAt = 0;
  }

  void onWritten(long bytes, LongSupplier remainingCost) {
    writtenBytes += bytes;
    if (writtenBytes >= forecastAt) {
      forecastAt = writtenBytes + segments.capacity() / FORECASTS;
      wouldExceedBound = exceedsBoundAfter(remainingCost.getAsLong());
    }
  }

  private boolean exceedsBoundAfter(long cost) {
    long live = index.liveBytes();
    long fallen = Math.max(0, liveBefore - live);
    double fall = (double) fallen / Math.max(writtenBytes, segments.capacity());
    return segments.neededBytes() + 2 * cost > bound(live - (long) (fall * cost));
  }

  boolean isSlow() {
    return !wouldExceedBound && writtenBytes <= plannedCost && !isSpaceShort();
  }

  boolean isSpaceShort() {
    return segments.room().isShortAfter(2 * plannedCost);
  }

  /** Returns the number of bytes to copy for each written one. */
  int factor() {
    return isSlow() ? SLOW : FAST;
  }
}
