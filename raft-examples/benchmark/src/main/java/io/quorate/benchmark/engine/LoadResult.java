// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import java.io.Serializable;
import org.HdrHistogram.Histogram;

/**
 * The result of a {@link LoadLoop}.
 *
 * @param latencies latencies of the measured requests that succeeded, in nanoseconds
 * @param seconds duration of the measurement
 * @param rate number of these requests in each second
 * @param succeeded number of requests that succeeded, including those of the warm-up
 * @param failed number of requests that failed, including those of the warm-up
 * @param firstFailure reason of the first failure, or an empty text if no request failed
 */
public record LoadResult(
    Histogram latencies,
    double seconds,
    double rate,
    long succeeded,
    long failed,
    String firstFailure)
    implements Serializable {
  /** Returns a percentile of the latencies in milliseconds. 100 gives the longest one. */
  public double millis(double percentile) {
    return latencies.getValueAtPercentile(percentile) / 1e6;
  }

  /** Returns the result of two loops that have run at the same time. */
  public LoadResult plus(LoadResult other) {
    Histogram both = latencies.copy();
    both.add(other.latencies);
    return new LoadResult(
        both,
        Math.max(seconds, other.seconds),
        rate + other.rate,
        succeeded + other.succeeded,
        failed + other.failed,
        failed > 0 ? firstFailure : other.firstFailure);
  }
}
