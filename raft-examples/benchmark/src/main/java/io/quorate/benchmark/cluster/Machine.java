// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.results.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The CPU time that has gone to others than the measured candidate. The time of an ended process
 * moves to its parent, so the sums include short-lived programs.
 *
 * @param idleMillis time of this process and of the candidates that wait for their turn
 * @param foreignMillis time of all other programs
 */
public record Machine(long nanos, long stolenMillis, long idleMillis, long foreignMillis) {
  static Machine beside(List<Long> measured) throws IOException {
    Set<Long> own = new HashSet<>(Set.of(ProcessHandle.current().pid()));
    ProcessHandle.current().descendants().forEach(child -> own.add(child.pid()));
    Map<Boolean, Long> millis = ProcessHandle.allProcesses()
        .map(ProcessHandle::pid)
        .filter(pid -> !measured.contains(pid))
        .collect(Collectors.partitioningBy(own::contains, Collectors.summingLong(Proc::cpuMillis)));
    return new Machine(
        System.nanoTime(),
        Proc.stolenMillis(),
        millis.getOrDefault(true, 0L),
        millis.getOrDefault(false, 0L));
  }

  /** Returns the cores that others have taken since the earlier observation. */
  Map<Metric, Double> since(Machine earlier) {
    double millis = (nanos - earlier.nanos) / 1e6;
    // A sum shrinks if a process ends whose parent does not wait for it.
    return Map.of(
        Metric.STOLEN_CORES, (stolenMillis - earlier.stolenMillis) / millis,
        Metric.IDLE_CORES, Math.max(0, idleMillis - earlier.idleMillis) / millis,
        Metric.FOREIGN_CORES, Math.max(0, foreignMillis - earlier.foreignMillis) / millis);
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
