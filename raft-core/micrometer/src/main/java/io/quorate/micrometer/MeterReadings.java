// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import io.quorate.RaftMetrics;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last measurement. A registry reads all meters one after the other, and they share one
 * measurement.
 */
final class MeterReadings {
  private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Supplier<RaftMetrics> source;
  private @Nullable RaftMetrics last;
  private long readAt;

  MeterReadings(Supplier<RaftMetrics> source) {
    this.source = source;
  }

  synchronized RaftMetrics get() {
    RaftMetrics current = last;
    if (current == null || System.nanoTime() - readAt > MAX_AGE_NANOS) {
      current = source.get();
      last = current;
      readAt = System.nanoTime();
    }
    return current;
  }
}
