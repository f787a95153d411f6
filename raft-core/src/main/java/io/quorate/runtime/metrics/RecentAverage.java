// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import java.util.concurrent.TimeUnit;

/**
 * The average of the durations in the last two to four seconds. So one long sync among many is no
 * problem, and a repaired disk soon counts as fast. Safe for use by any thread.
 */
final class RecentAverage {
  private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** The durations that ended in a part of the time. */
  private record Window(long startedAt, long count, long nanos) {
    static final Window EMPTY = new Window(0, 0, 0);
  }

  private Window before = Window.EMPTY;
  private Window present = Window.EMPTY;

  /** Records a duration that ended at this time. */
  synchronized void record(long now, long duration) {
    moveOn(now);
    present = new Window(present.startedAt, present.count + 1, present.nanos + duration);
  }

  /** Returns the average at this time, or 0 if nothing has ended lately. */
  synchronized long at(long now) {
    moveOn(now);
    long count = before.count + present.count;
    return count == 0 ? 0 : (before.nanos + present.nanos) / count;
  }

  private void moveOn(long now) {
    long age = now - present.startedAt;
    if (age >= WINDOW_NANOS) {
      before = age < 2 * WINDOW_NANOS ? present : Window.EMPTY;
      present = new Window(now, 0, 0);
    }
  }
}
