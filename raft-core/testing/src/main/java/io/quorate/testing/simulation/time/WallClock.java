// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

import io.quorate.model.NodeId;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * The wall clock of one server. A right clock is wrong by a fraction of a second. A wrong one is
 * wrong by some seconds or by up to a day, and either keeps its error or jumps again and again.
 */
public final class WallClock {
  /** Largest difference between a right clock and virtual time. */
  static final long MAX_SKEW_MILLIS = 250;

  /** Time at which each run begins. */
  private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

  /** Largest difference between a wrong clock and virtual time. */
  static final long MAX_ERROR_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** A small error is harder to tell from a late message or from a short outage. */
  private static final long SMALL_ERROR_MILLIS = TimeUnit.SECONDS.toMillis(10);

  private static final long JUMP_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Bits of the seed that choose the kind of a wrong clock. */
  private static final long IS_SMALL = 1;

  private static final long IS_STEADY = 2;

  private final VirtualTime time;
  private final long seed;
  private final boolean isRight;
  private long skew;

  private WallClock(VirtualTime time, long seed, boolean isRight, long skew) {
    this.time = time;
    this.seed = seed;
    this.isRight = isRight;
    this.skew = skew;
  }

  /** Creates a clock that shows virtual time. */
  public static WallClock exact(VirtualTime time) {
    return new WallClock(time, 0, true, 0);
  }

  /**
   * Creates the clock that a server has in all runs with this seed. One in four is wrong. In one
   * run of 16, all clocks are wrong and jump together by some seconds.
   */
  public static WallClock drawn(VirtualTime time, long runSeed, NodeId server) {
    SplittableRandom ofRun = new SplittableRandom(runSeed * 43);
    if (ofRun.nextInt(16) == 0) {
      return new WallClock(time, (ofRun.nextLong() | IS_SMALL) & ~IS_STEADY, false, 0);
    }
    SplittableRandom random =
        new SplittableRandom(runSeed * 31 + server.toString().hashCode());
    boolean isRight = random.nextInt(4) > 0;
    return new WallClock(
        time, random.nextLong(), isRight, random.nextLong(-MAX_SKEW_MILLIS, MAX_SKEW_MILLIS + 1));
  }

  /** Returns what an exact clock shows at this virtual time. */
  static long exactMillis(long now) {
    return START + now / 1_000_000;
  }

  /** Returns what this clock shows now. */
  public long millis() {
    return exactMillis(time.now()) + errorMillis();
  }

  /** Moves an {@linkplain #exact exact} clock forward. */
  public void leap(long millis) {
    skew += millis;
  }

  /** Returns by how much this clock is ahead now. */
  long errorMillis() {
    if (isRight) {
      return skew;
    }
    long largest = (seed & IS_SMALL) == 0 ? MAX_ERROR_MILLIS : SMALL_ERROR_MILLIS;
    long jumps = (seed & IS_STEADY) == 0 ? time.now() / JUMP_NANOS : 0;
    return new SplittableRandom(seed + jumps).nextLong(-largest, largest);
  }

  public boolean isRight() {
    return isRight;
  }
}
