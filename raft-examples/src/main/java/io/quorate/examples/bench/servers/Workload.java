// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import java.io.Serializable;
import java.time.Duration;

/**
 * The load that a benchmark puts on a cluster.
 *
 * @param requests kind of the requests
 * @param outstanding number of requests that wait for their results at any time
 * @param commandBytes size of each command
 * @param warmup time for which the load runs before the measurement
 * @param duration time for which the load is measured
 */
public record Workload(
    RequestKind requests, int outstanding, int commandBytes, Duration warmup, Duration duration)
    implements Serializable {
  /** Returns the same load with other times. */
  public Workload withTimes(Duration newWarmup, Duration newDuration) {
    return new Workload(requests, outstanding, commandBytes, newWarmup, newDuration);
  }
}
