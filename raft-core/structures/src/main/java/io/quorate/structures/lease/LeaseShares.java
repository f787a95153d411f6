// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

/**
 * How a holder and the servers divide a lease, so that a lock never has two holders.
 *
 * <p>A holder counts from the moment at which it <i>sent</i> its last confirmed renewal. It trusts
 * the lease for 85 %, and once a renewal is due, its timer looks at every 5 %, so it is told of a
 * loss by 90 %. A server counts from the moment at which it <i>applied</i> that renewal, which is
 * later. It waits for the whole lease, and for at least 90 % / (1 - maxClockDrift) of it. The
 * holder's clock runs at least (1 - maxClockDrift) times as fast as the server's, so it has passed
 * 90 % before any server ends the lease. A holder whose timer is late reads the clock itself before
 * it counts a lock as held.
 *
 * <p>Holders and servers of different releases work together, so the 90 % can never change.
 */
public final class LeaseShares {
  /** The shortest lease that a process can keep by renewals. */
  public static final long MIN_RENEWED_MILLIS = 100;

  private static final int TICKS = 20;

  /** Age up to which a holder counts its lock as held: 85 % of the lease. */
  private static final int TRUSTED_TICKS = 17;

  private static final int TICKS_TO_RENEWAL = 5;

  private LeaseShares() {}

  /** Returns the time between two looks of the holder's timer. */
  static long tickNanos(long leaseMillis) {
    return MILLISECONDS.toNanos(leaseMillis) / TICKS;
  }

  /** Returns the age up to which a holder counts its lock as held. */
  static long trustedNanos(long leaseMillis) {
    return TRUSTED_TICKS * tickNanos(leaseMillis);
  }

  /** Returns the age by which a holder renews its lease. */
  static long renewAfterNanos(long leaseMillis) {
    return TICKS_TO_RENEWAL * tickNanos(leaseMillis);
  }

  /**
   * Returns the pause after a renewal without an answer. It ends just before the last tick for the
   * next one.
   */
  static long repeatAfterNanos(long leaseMillis) {
    return renewAfterNanos(leaseMillis) - tickNanos(leaseMillis) + 1;
  }

  /** Returns the time that a renewal has for its answer. A slower grant is of no use either. */
  static long answerNanos(long leaseMillis) {
    return trustedNanos(leaseMillis) - renewAfterNanos(leaseMillis);
  }

  /** Returns the factor by which a server prolongs each lease. */
  static double serverStretch(double maxClockDrift) {
    return Math.max(1, (TRUSTED_TICKS + 1.0) / TICKS / (1 - maxClockDrift));
  }
}
