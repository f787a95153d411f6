// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import java.util.concurrent.TimeUnit;

/**
 * The buckets of a histogram of durations. Each power of two has eight, so a duration read from the
 * histogram is at most 12.5 % too long. Durations below 8 µs are rounded up to a microsecond.
 */
final class Buckets {
  private static final int BITS = 3;
  private static final int PER_POWER = 1 << BITS;

  /** Largest number of microseconds: more than an hour. */
  private static final long MAX = (1L << 32) - 1;

  /** Number of buckets. */
  static final int COUNT = (32 - BITS + 1) * PER_POWER;

  private Buckets() {}

  /** Returns the bucket for a duration in nanoseconds. */
  static int of(long nanos) {
    long micros = Math.min(Math.max(0, nanos) / 1_000, MAX);
    if (micros < PER_POWER) {
      return (int) micros;
    }
    int shift = 63 - Long.numberOfLeadingZeros(micros) - BITS;
    return shift * PER_POWER + (int) (micros >>> shift);
  }

  /** Returns the end of a bucket in nanoseconds. All its durations are shorter. */
  static long end(int bucket) {
    int shift = Math.max(0, bucket / PER_POWER - 1);
    long first = bucket - (long) shift * PER_POWER;
    return TimeUnit.MICROSECONDS.toNanos((first + 1) << shift);
  }

  /**
   * Returns the duration in nanoseconds that this part of the durations does not exceed, or 0 if
   * the histogram is empty.
   *
   * @param part part between 0 and 1
   */
  static long percentile(long[] histogram, double part) {
    long all = 0;
    for (long count : histogram) {
      all += count;
    }
    long left = Math.max(1, (long) Math.ceil(all * part));
    for (int bucket = 0; bucket < histogram.length; bucket++) {
      left -= histogram[bucket];
      if (left <= 0) {
        return end(bucket);
      }
    }
    return 0;
  }
}
