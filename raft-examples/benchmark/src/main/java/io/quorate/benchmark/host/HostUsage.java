// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.examples.bench.Usage;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;

/**
 * What one or several processes have done since their start.
 *
 * @param allocatedBytes bytes that the Java threads have allocated on the heap
 * @param compilerMillis time for which the JIT compiler has worked
 * @param snapshots number of snapshots that the servers have written
 */
public record HostUsage(long cpuNanos, long allocatedBytes, long compilerMillis, long snapshots) {
  public static final HostUsage NOTHING = new HostUsage(0, 0, 0, 0);

  static HostUsage ofThisProcess(long snapshots) {
    Usage usage = Usage.ofThisProcess(0);
    long compilerMillis = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
    return new HostUsage(usage.cpuNanos(), usage.allocatedBytes(), compilerMillis, snapshots);
  }

  public HostUsage plus(HostUsage other) {
    return new HostUsage(
        cpuNanos + other.cpuNanos,
        allocatedBytes + other.allocatedBytes,
        compilerMillis + other.compilerMillis,
        snapshots + other.snapshots);
  }

  public HostUsage minus(HostUsage earlier) {
    return new HostUsage(
        cpuNanos - earlier.cpuNanos,
        allocatedBytes - earlier.allocatedBytes,
        compilerMillis - earlier.compilerMillis,
        snapshots - earlier.snapshots);
  }

  String toLine() {
    return cpuNanos + " " + allocatedBytes + " " + compilerMillis + " " + snapshots;
  }

  public static HostUsage parse(String line) {
    long[] numbers = Stream.of(line.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    return new HostUsage(numbers[0], numbers[1], numbers[2], numbers[3]);
  }
}
