// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Durations of one kind of work: their number and sum since the start, and a histogram of the last
 * one to two minutes. Only one thread at a time may record. Any thread may read, and may see only a
 * part of the newest batch.
 */
final class DurationMeter {
  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * Durations of one minute and of the minute before.
   *
   * @param number number of the minute since the origin of the clock
   */
  private record Window(long number, AtomicIntegerArray counts, AtomicIntegerArray before) {}

  private static final AtomicIntegerArray NOTHING = new AtomicIntegerArray(0);

  private final WorkMeter work = new WorkMeter();
  private volatile Window window = new Window(-2, NOTHING, NOTHING);

  /** Prepares the histogram for durations that end about this time. */
  void moveTo(long now) {
    long number = now / WINDOW_NANOS;
    Window current = window;
    if (current.number != number) {
      AtomicIntegerArray before = current.number == number - 1 ? current.counts : NOTHING;
      window = new Window(number, new AtomicIntegerArray(Buckets.COUNT), before);
    }
  }

  /**
   * Records a duration. Needs no memory, because a caller that waits for a result must get it even
   * if memory is exhausted. Without an earlier call of {@link #moveTo}, the histogram lacks the
   * duration.
   */
  void record(long duration) {
    AtomicIntegerArray counts = window.counts;
    int bucket = Buckets.of(duration);
    if (bucket < counts.length()) {
      counts.setOpaque(bucket, counts.getPlain(bucket) + 1);
    }
    work.add(1, duration);
  }

  /** Returns the number and the sum of all durations since the start. */
  WorkMeter work() {
    return work;
  }

  /** Adds the durations of this minute and of the one before to a histogram. */
  void addRecent(long now, long[] histogram) {
    Window current = window;
    long age = now / WINDOW_NANOS - current.number;
    if (age <= 1) {
      add(current.counts, histogram);
    }
    if (age == 0) {
      add(current.before, histogram);
    }
  }

  private static void add(AtomicIntegerArray counts, long[] histogram) {
    for (int i = 0; i < counts.length(); i++) {
      histogram[i] += counts.get(i);
    }
  }
}
