// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.examples.bench.engine.LoadResult;
import io.quorate.examples.bench.engine.Usage;
import io.quorate.examples.bench.servers.ClusterSettings;
import io.quorate.examples.bench.servers.StorageKind;
import io.quorate.examples.bench.servers.Workload;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * The result of one workload: a table for people, or JSON for programs.
 *
 * @param usage resources that all servers together used during the measurement
 * @param syncs number of times that they waited for their disks
 */
record Report(
    ClusterSettings cluster, Workload workload, LoadResult load, Usage usage, long syncs) {
  /** The head of the table that has a {@link #row} for each workload. */
  static final String HEADER = """
      | request    | outstanding | bytes |     ops/s |   p50 ms |   p99 ms | CPU us/op | allocated B/op |
      |---|---|---|---|---|---|---|---|
      """;

  /** Returns one row of a Markdown table. */
  String row() {
    return String.format(
        Locale.ROOT,
        "| %-10s | %11d | %5d | %,9.0f | %8.3f | %8.3f | %9.2f | %,14.0f |%s%n",
        workload.requests(),
        workload.outstanding(),
        workload.commandBytes(),
        load.rate(),
        load.millis(50),
        load.millis(99),
        cpuMicrosPerOperation(),
        allocatedBytesPerOperation(),
        load.failed() == 0 ? "" : " " + load.failed() + " FAILED: " + load.firstFailure());
  }

  /** Returns a description of a single workload. */
  String table() {
    String table = line(
            "servers",
            "%d %s, TCP over loopback, log in %s",
            cluster.nodes(),
            cluster.processes() ? "processes" : "in one JVM",
            isDurable() ? "files, synced" : "memory, nothing durable")
        + line(
            "load",
            "%s, %d outstanding, %d B each, %d s after %d s of warm-up",
            workload.requests(),
            workload.outstanding(),
            workload.commandBytes(),
            workload.duration().toSeconds(),
            workload.warmup().toSeconds())
        + line("throughput", "%,.0f ops/s", load.rate())
        + line(
            "latency",
            "p50 %.3f ms   p99 %.3f ms   p99.9 %.3f ms   max %.3f ms",
            load.millis(50),
            load.millis(99),
            load.millis(99.9),
            load.millis(100))
        + line(
            "CPU",
            "%.2f us per op, %.2f cores, for all servers and the load",
            cpuMicrosPerOperation(),
            cpuSeconds() / load.seconds())
        + line("allocated", "%,.0f B per op", allocatedBytesPerOperation())
        + line("barriers", "%.3f per op, for all servers", barriersPerOperation());
    return load.failed() == 0
        ? table
        : table + line("FAILED", "%d, first failure: %s", load.failed(), load.firstFailure());
  }

  private static String line(String label, String format, Object... values) {
    return String.format(Locale.ROOT, "%-12s", label) + String.format(Locale.ROOT, format, values)
        + "\n";
  }

  String json() {
    StringJoiner fields = new StringJoiner(",", "{", "}");
    fields.add(field("nodes", "%d", cluster.nodes()));
    fields.add(field("processes", "%b", cluster.processes()));
    fields.add(field("storage", "\"%s\"", cluster.storage()));
    fields.add(field("fsync", "%b", isDurable()));
    fields.add(field("requests", "\"%s\"", workload.requests()));
    fields.add(field("outstanding", "%d", workload.outstanding()));
    fields.add(field("size", "%d", workload.commandBytes()));
    fields.add(field("seconds", "%.3f", load.seconds()));
    fields.add(field("ops", "%d", load.latencies().getTotalCount()));
    fields.add(field("opsPerSecond", "%.1f", load.rate()));
    fields.add(field("p50Micros", "%.1f", load.millis(50) * 1e3));
    fields.add(field("p99Micros", "%.1f", load.millis(99) * 1e3));
    fields.add(field("p999Micros", "%.1f", load.millis(99.9) * 1e3));
    fields.add(field("maxMicros", "%.1f", load.millis(100) * 1e3));
    fields.add(field("cpuSeconds", "%.3f", cpuSeconds()));
    fields.add(field("cpuMicrosPerOp", "%.3f", cpuMicrosPerOperation()));
    fields.add(field("allocatedBytesPerOp", "%.1f", allocatedBytesPerOperation()));
    fields.add(field("barriersPerOp", "%.5f", barriersPerOperation()));
    fields.add(field("failed", "%d", load.failed()));
    return fields.toString();
  }

  private static String field(String name, String format, Object value) {
    return '"' + name + "\":" + String.format(Locale.ROOT, format, value);
  }

  private boolean isDurable() {
    return cluster.storage() == StorageKind.FILES;
  }

  private double cpuSeconds() {
    return usage.cpuNanos() / 1e9;
  }

  private double cpuMicrosPerOperation() {
    return perOperation(usage.cpuNanos()) / 1e3;
  }

  private double allocatedBytesPerOperation() {
    return perOperation(usage.allocatedBytes());
  }

  private double barriersPerOperation() {
    return isDurable() ? perOperation(syncs) : 0;
  }

  private double perOperation(long amount) {
    long operations = load.latencies().getTotalCount();
    return operations == 0 ? 0 : (double) amount / operations;
  }
}
