// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.examples.torture.Report;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The use of the disks and heaps of all machines over time. Thread-safe. */
final class Resources {
  /** The log grows and shrinks by whole segments of 64 MiB. */
  private static final long DISK_TOLERANCE = 96 << 20;

  private static final long HEAP_TOLERANCE = 4 << 20;

  /** The groups may use a third of the heap, and everything else needs much less. */
  private static final long MAX_LIVE_HEAP = 160 << 20;

  private final Map<Machine, Gauge> disks = new LinkedHashMap<>();
  private final Map<Machine, Gauge> heaps = new LinkedHashMap<>();
  private final Report report;

  Resources(List<Machine> machines, Report report) {
    this.report = report;
    for (Machine machine : machines) {
      disks.put(machine, new Gauge("the disk of " + machine, DISK_TOLERANCE));
      heaps.put(machine, new Gauge("the heap of " + machine, HEAP_TOLERANCE));
    }
  }

  /** Measures the files of each machine, which must fit into its disk. */
  void measureDisks(double progress) {
    disks.forEach((machine, gauge) ->
        record(gauge, progress, machine.diskBytes(), Machine.DISK_BYTES, "files of " + machine));
  }

  /** Asks each running server for its live objects, without waiting for the answers. */
  void measureHeaps(double progress) {
    heaps.forEach((machine, gauge) -> {
      CompletableFuture<?> _ = machine
          .send("heap")
          .thenAccept(answer -> Machine.resultOf(answer)
              .map(Long::valueOf)
              .ifPresent(bytes ->
                  record(gauge, progress, bytes, MAX_LIVE_HEAP, "live objects of " + machine)));
    });
  }

  private synchronized void record(
      Gauge gauge, double progress, long bytes, long limit, String what) {
    gauge.add(progress, bytes);
    if (bytes > limit) {
      report.problem("the " + what + " take " + (bytes >> 20) + " MiB, more than " + (limit >> 20));
    }
  }

  /** Reports each resource that grows in the second half. */
  synchronized void requireLevel() {
    gauges().forEach(gauge -> gauge.growth().ifPresent(report::problem));
  }

  synchronized void print(PrintStream out) {
    out.println("MiB in each quarter of the test, median / maximum");
    gauges().forEach(out::println);
  }

  private Stream<Gauge> gauges() {
    return Stream.concat(disks.values().stream(), heaps.values().stream());
  }
}
