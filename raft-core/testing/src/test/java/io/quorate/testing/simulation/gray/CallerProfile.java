// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static io.quorate.testing.simulation.gray.GrayPlan.between;
import static io.quorate.testing.simulation.gray.GrayPlan.pick;

import io.quorate.RaftConfig;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What differs between correct applications.
 *
 * @param roundTrip distance of a remote client from its server
 * @param sync longest write of a healthy disk
 * @param burst largest number of requests that a caller makes at once
 * @param keyedPercent share of the commands that have idempotency keys
 * @param threads number of threads between which one sender changes, as a coroutine does
 */
record CallerProfile(
    Duration timeout, Duration roundTrip, Duration sync, int burst, int keyedPercent, int threads) {
  static final CallerProfile DEFAULT = new CallerProfile(
      RaftConfig.DEFAULT.requestTimeout(), Duration.ofMillis(1), Duration.ofMillis(2), 1, 0, 1);

  private static final int MIN_TIMEOUT_MILLIS = 300;

  /** Draws a profile. One in three has a timeout of only a few times its latency. */
  static CallerProfile draw(SplittableRandom random) {
    CallerProfile any = new CallerProfile(
        Duration.ofMillis(between(random, MIN_TIMEOUT_MILLIS, 60_000)),
        Duration.ofMillis(random.nextInt(random.nextInt(3) == 0 ? 3 : 201)),
        Duration.ofMillis(between(random, 1, 30)),
        random.nextInt(4) == 0 ? 1 : between(random, 2, 20),
        pick(random, List.of(0, 10, 50, 100)),
        pick(random, List.of(1, 2, 4)));
    long tight = (long) (any.latency().toMillis() * random.nextDouble(3, 6));
    return random.nextInt(3) == 0
        ? any.withTimeout(Duration.ofMillis(Math.max(MIN_TIMEOUT_MILLIS, tight)))
        : any;
  }

  CallerProfile withTimeout(Duration other) {
    return new CallerProfile(other, roundTrip, sync, burst, keyedPercent, threads);
  }

  /** Returns about the longest time for a command, which may wait for the write before its own. */
  Duration latency() {
    return roundTrip.plus(sync.multipliedBy(2)).plusMillis(10);
  }
}
