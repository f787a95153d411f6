// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import java.util.concurrent.TimeUnit;

/**
 * Consecutive failures to send a snapshot to one follower. The pause before the next attempt
 * doubles each time, up to half a minute. {@link SnapshotSender} ends it early if the quorum is
 * short, and uses a fixed pause for the first snapshot of a member.
 *
 * @param count number of failed attempts
 * @param retryAt time of the next attempt
 */
record SendFailures(int count, long retryAt) {
  static final SendFailures NONE = new SendFailures(0, 0);
  private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int MAX_DOUBLINGS = 8;

  SendFailures another(long now) {
    return new SendFailures(count + 1, now + (FIRST_PAUSE << Math.min(count, MAX_DOUBLINGS)));
  }
}
