// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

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
    RequestKind requests, int outstanding, int commandBytes, Duration warmup, Duration duration) {
  /** Returns the same load with other times. */
  Workload withTimes(Duration newWarmup, Duration newDuration) {
    return new Workload(requests, outstanding, commandBytes, newWarmup, newDuration);
  }

  /** Returns one line of text that {@link #parse} reads in another process. */
  String toLine() {
    return requests.name() + " " + outstanding + " " + commandBytes + " " + warmup + " " + duration;
  }

  static Workload parse(String line) {
    String[] words = line.split(" ", -1);
    return new Workload(
        RequestKind.valueOf(words[0]),
        Integer.parseInt(words[1]),
        Integer.parseInt(words[2]),
        Duration.parse(words[3]),
        Duration.parse(words[4]));
  }
}
