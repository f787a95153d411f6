// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import java.time.Duration;

/** Converts durations for the clock of the workers. */
public final class Durations {
  private static final Duration FOREVER = Duration.ofDays(36_500);

  private Durations() {}

  /**
   * Returns the duration in nanoseconds, but at most a hundred years. Otherwise sums of times could
   * overflow.
   */
  public static long nanos(Duration duration) {
    return duration.compareTo(FOREVER) < 0 ? duration.toNanos() : FOREVER.toNanos();
  }
}
