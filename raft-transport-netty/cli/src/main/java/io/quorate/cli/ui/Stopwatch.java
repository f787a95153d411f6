// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A monotonic clock that also counts a standby, during which only the wall clock goes on. */
final class Stopwatch {
  private final LongSupplier nanos;
  private final LongSupplier wallMillis;
  private long origin;

  /** The lead of the wall clock at the last reading. */
  private long lead;

  Stopwatch(LongSupplier nanos, LongSupplier wallMillis) {
    this.nanos = nanos;
    this.wallMillis = wallMillis;
    origin = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    lead = wallMillis.getAsLong() - origin;
  }

  synchronized long millis() {
    long steady = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    long jump = wallMillis.getAsLong() - steady - lead;
    lead += jump;
    if (jump > 1_000) {
      origin -= jump;
    }
    return steady - origin;
  }
}
