// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.results.Metric;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts tracepoints in running processes with {@code perf stat}. */
public final class PerfStat {
  private static final Map<String, Metric> EVENTS = Map.of(
      "raw_syscalls:sys_enter", Metric.SYSTEM_CALLS,
      "syscalls:sys_enter_futex", Metric.FUTEX_CALLS,
      "syscalls:sys_enter_fdatasync", Metric.SYNCS,
      "sched:sched_waking", Metric.WAKINGS);

  private final Process perf;

  /** Returns when perf counts. It counts while its {@code cat} runs, which ends with this JVM. */
  PerfStat(List<Long> pids) throws IOException {
    String processes = pids.stream().map(String::valueOf).collect(Collectors.joining(","));
    String events = String.join(",", EVENTS.keySet());
    perf = new ProcessBuilder("perf", "stat", "-x,", "-e", events, "-p", processes, "--", "cat")
        .start();
    perf.getOutputStream().write('\n');
    perf.getOutputStream().flush();
    if (perf.getInputStream().read() < 0) {
      throw new IOException("perf stat failed: " + output());
    }
  }

  /** Returns whether perf is installed, and this user may read tracepoints. */
  public static boolean isAvailable() {
    try {
      return new PerfStat(List.of(ProcessHandle.current().pid())).stop().size() == EVENTS.size();
    } catch (IOException e) {
      return false;
    }
  }

  Map<Metric, Long> stop() throws IOException {
    perf.getOutputStream().close();
    Map<Metric, Long> counts = new EnumMap<>(Metric.class);
    output().lines().map(line -> line.split(",", -1)).forEach(fields -> {
      Metric metric = fields.length > 2 ? EVENTS.get(fields[2]) : null;
      if (metric != null && fields[0].matches("\\d+")) {
        counts.put(metric, Long.parseLong(fields[0]));
      }
    });
    return counts;
  }

  private String output() throws IOException {
    return new String(perf.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
