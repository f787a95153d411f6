// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histograms of durations. */
class DurationMeterTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final DurationMeter meter = new DurationMeter();

  private long recentPercentile(long now, double part) {
    long[] histogram = new long[Buckets.COUNT];
    meter.addRecent(now, histogram);
    return Buckets.percentile(histogram, part);
  }

  @ParameterizedTest
  @ValueSource(
      longs = {8_000, 9_999, 16_000, 123_456, 7_654_321, 2_100_000_000, 3_600_000_000_000L})
  @DisplayName("a bucket is at most 12.5 % longer than its shortest duration")
  void precision(long nanos) {
    assertThat(Buckets.end(Buckets.of(nanos)))
        .isGreaterThan(nanos)
        .isLessThanOrEqualTo((long) (nanos * 1.125) + 1_000);
  }

  @Test
  @DisplayName("each bucket ends where the next one begins")
  void noGaps() {
    for (int bucket = 0; bucket + 1 < Buckets.COUNT; bucket++) {
      long end = Buckets.end(bucket);
      assertThat(Buckets.of(end - 1)).isEqualTo(bucket);
      assertThat(Buckets.of(end)).isEqualTo(bucket + 1);
    }
    assertThat(Buckets.of(-1)).isZero();
    assertThat(Buckets.of(Long.MAX_VALUE)).isEqualTo(Buckets.COUNT - 1);
  }

  @Test
  @DisplayName("percentiles count the durations of the last one to two minutes")
  void percentiles() {
    assertThat(recentPercentile(0, 0.5)).isZero();
    meter.moveTo(SECOND);
    for (int i = 0; i < 99; i++) {
      meter.record(1_000_000);
    }
    meter.moveTo(70 * SECOND);
    meter.record(1_000_000_000);

    assertThat(recentPercentile(70 * SECOND, 0.5)).isBetween(1_000_000L, 1_125_000L);
    assertThat(recentPercentile(70 * SECOND, 0.99)).isBetween(1_000_000L, 1_125_000L);
    assertThat(recentPercentile(70 * SECOND, 1)).isBetween(1_000_000_000L, 1_125_000_000L);
    assertThat(recentPercentile(121 * SECOND, 0)).isGreaterThan(1_000_000_000L);
    assertThat(recentPercentile(181 * SECOND, 1)).isZero();
    assertThat(meter.work().count()).isEqualTo(100);
    assertThat(meter.work().nanos()).isEqualTo(99 * 1_000_000 + 1_000_000_000);
  }
}
