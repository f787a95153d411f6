// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.results.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The CPU time that has gone to others than the measured candidate.
 *
 * @param idle time of this process and of the candidates that wait for their turn
 * @param foreign time of all other programs
 */
public record Machine(
    long nanos, long stolenMillis, Map<Long, Long> idle, Map<Long, Long> foreign) {
  static Machine beside(List<Long> measured) throws IOException {
    Set<Long> own = new HashSet<>(Set.of(ProcessHandle.current().pid()));
    ProcessHandle.current().descendants().forEach(child -> own.add(child.pid()));
    Map<Long, Long> idle = new HashMap<>();
    Map<Long, Long> foreign = new HashMap<>();
    ProcessHandle.allProcesses()
        .map(ProcessHandle::pid)
        .filter(pid -> !measured.contains(pid))
        .forEach(pid -> (own.contains(pid) ? idle : foreign).put(pid, Proc.cpuMillis(pid)));
    return new Machine(System.nanoTime(), Proc.stolenMillis(), idle, foreign);
  }

  /** Returns the cores that others have taken since the earlier observation. */
  Map<Metric, Double> since(Machine earlier) {
    double millis = (nanos - earlier.nanos) / 1e6;
    return Map.of(
        Metric.STOLEN_CORES, (stolenMillis - earlier.stolenMillis) / millis,
        Metric.IDLE_CORES, Proc.growth(earlier.idle, idle) / millis,
        Metric.FOREIGN_CORES, Proc.growth(earlier.foreign, foreign) / millis);
  }

  /** Describes the hardware and the software, with the file system of this directory. */
  public static String describe(Path directory) throws IOException {
    return String.format(
        Locale.ROOT,
        "%d cores (%s), %s of memory, %s, Linux %s, JDK %s",
        Runtime.getRuntime().availableProcessors(),
        Proc.value(Path.of("/proc/cpuinfo"), "model name"),
        Proc.value(Path.of("/proc/meminfo"), "MemTotal"),
        Files.getFileStore(directory).type(),
        System.getProperty("os.version"),
        Runtime.version());
  }
}
