// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.RaftConfig;
import io.quorate.examples.TlsOptions;
import io.quorate.examples.bench.engine.LoadLoop;
import io.quorate.examples.bench.servers.ClusterSettings;
import io.quorate.examples.bench.servers.RequestKind;
import io.quorate.examples.bench.servers.StorageKind;
import io.quorate.examples.bench.servers.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bench load}, which measures a cluster under a closed {@link LoadLoop}. */
@Command(
    name = "load",
    description = {
      "Measures throughput and latency. The leader always has a fixed number of outstanding"
          + " requests. Several values with commas between them give a table."
    })
final class LoadBench extends Bench {
  private static final int MIN_COMMAND_BYTES = Long.BYTES;
  private static final int OVERHEAD_PER_COMMAND = 128;

  @Option(names = "--nodes", description = "Number of servers (default: ${DEFAULT-VALUE}).")
  private int nodes = 3;

  @Option(names = "--processes", description = "Start each server in its own JVM.")
  private boolean processes;

  @Option(
      names = "--requests",
      split = ",",
      defaultValue = "write",
      description = "Kind of the requests: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private List<RequestKind> requests = List.of();

  @Option(
      names = "--outstanding",
      split = ",",
      defaultValue = "256",
      description = "Number of outstanding requests (default: ${DEFAULT-VALUE}).")
  private List<Integer> outstanding = List.of();

  @Option(
      names = "--size",
      split = ",",
      defaultValue = "16",
      description = "Bytes per command (default: ${DEFAULT-VALUE}).")
  private List<Integer> sizes = List.of();

  @Option(
      names = "--seconds",
      description = "Seconds of each measurement (default: ${DEFAULT-VALUE}).")
  private int seconds = 10;

  @Option(
      names = "--warmup",
      description = {
        "Seconds of the same load before the first measurement (default: ${DEFAULT-VALUE}).",
        "A new JVM is several times slower. On two cores, the warm-up takes at least 20 s."
      })
  private int warmup = 20;

  @Option(
      names = "--storage",
      description = "Storage of the logs: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private StorageKind storage = StorageKind.FILES;

  @Mixin
  private final TlsOptions tls = new TlsOptions();

  @Option(names = "--json", description = "Print one line of JSON for each measurement.")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkOptions();
    ClusterSettings settings = new ClusterSettings(
        nodes, processes, storage, requests.contains(RequestKind.LEASE_READ), tls.tls());
    try (LoadRunner runner = new LoadRunner(settings, this)) {
      return runner.run(workloads(), json) ? 0 : 1;
    }
  }

  /** Returns one workload for each combination of the options. */
  private List<Workload> workloads() {
    List<Workload> workloads = new ArrayList<>();
    for (RequestKind kind : requests) {
      for (int size : sizes) {
        for (int count : outstanding) {
          workloads.add(new Workload(
              kind, count, size, Duration.ofSeconds(warmup), Duration.ofSeconds(seconds)));
        }
      }
    }
    return workloads;
  }

  private void checkOptions() {
    requireBetween("--nodes", nodes, 1, 9);
    outstanding.forEach(value -> requireBetween("--outstanding", value, 1, 1_000_000));
    sizes.forEach(value ->
        requireBetween("--size", value, MIN_COMMAND_BYTES, RaftConfig.DEFAULT.maxCommandBytes()));
    requireBetween("--seconds", seconds, 1, 3600);
    requireBetween("--warmup", warmup, 0, 3600);
    int count = Collections.max(outstanding);
    int size = Collections.max(sizes);
    long pending = (long) count * (size + OVERHEAD_PER_COMMAND);
    long limit = RaftConfig.DEFAULT.maxPendingBytes();
    if (pending > limit) {
      throw wrong("--outstanding " + count + " with --size " + size + " needs " + pending
          + " bytes, but a server accepts at most " + limit + " bytes of pending commands");
    }
    if (processes && tls.tls() != null) {
      throw wrong("--tls cannot be combined with --processes");
    }
  }
}
