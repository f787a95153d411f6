// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import java.util.concurrent.TimeUnit;

/** The bad part of a quantity in a sliding window of half a minute. Safe for use by any thread. */
public final class RecentShare {
  private static final long BUCKET_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Number of buckets: six whole ones, and the present one. */
  private static final int BUCKETS = 7;

  /** Number of buckets that one short incident, such as a failover, can touch. */
  private static final int INCIDENT = 2;

  private final long[] all = new long[BUCKETS];
  private final long[] bad = new long[BUCKETS];

  /** Number of the present bucket, which has the index 0. */
  private long present;

  public synchronized void add(long toAll, long toBad, long now) {
    advance(now);
    all[0] += toAll;
    bad[0] += toBad;
  }

  /**
   * Returns the bad part in percent. It is 0 if there was only one short incident, or none for 10
   * to 15 seconds, or if the whole is less than the minimum.
   *
   * @param noise bad part of five seconds that is not yet an incident
   */
  public synchronized int lastingPercent(long minimum, long noise, long now) {
    advance(now);
    long sumOfAll = 0;
    long sumOfBad = 0;
    int newest = BUCKETS;
    int oldest = 0;
    for (int age = 0; age < BUCKETS; age++) {
      sumOfAll += all[age];
      sumOfBad += bad[age];
      if (bad[age] > noise) {
        newest = Math.min(newest, age);
        oldest = age;
      }
    }
    // A request counts when it begins and again when it fails, which may be in a later window.
    long whole = Math.max(sumOfAll, sumOfBad);
    boolean lasts = newest <= INCIDENT && oldest - newest >= INCIDENT;
    return lasts && whole >= minimum ? (int) (100 * sumOfBad / whole) : 0;
  }

  private void advance(long now) {
    long steps = now / BUCKET_NANOS - present;
    if (steps > 0) {
      present += steps;
      for (int age = BUCKETS - 1; age >= 0; age--) {
        all[age] = age < steps ? 0 : all[age - (int) steps];
        bad[age] = age < steps ? 0 : bad[age - (int) steps];
      }
    }
  }
}
