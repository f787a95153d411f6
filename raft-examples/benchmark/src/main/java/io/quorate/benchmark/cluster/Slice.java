// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.host.Scenario;
import io.quorate.benchmark.results.Metric;
import io.quorate.examples.bench.engine.LoadResult;
import io.quorate.examples.bench.engine.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One turn of a candidate.
 *
 * @param duration measured time
 */
public record Slice(Kind kind, Duration duration) {
  private static final Duration LEAD_IN = Duration.ofMillis(200);

  /** What a slice measures. */
  public enum Kind {
    /** Throughput and latency, after a lead-in that fills the pipeline and the caches. */
    TIMES,
    /** Also wake-ups and allocation. */
    COUNTS,
    /** Also the tracepoints of {@link PerfStat}, which slow the servers down. */
    COUNTS_WITH_PERF
  }

  /** Puts the load on the cluster, and returns the figures when the cluster is quiet again. */
  public Map<Metric, Double> measure(Cluster cluster, Load load)
      throws IOException, InterruptedException {
    cluster.beginTurn();
    Generators generators = cluster.awaitReady();
    cluster.requireCarried(0);
    Map<Metric, Double> figures = load.isEvent()
        ? measureEvent(cluster, generators, load)
        : measureRequests(cluster, generators, load);
    cluster.requireCarried(load.isEvent() ? 0 : 1);
    figures.put(Metric.UNSETTLED, cluster.endTurn() ? 0.0 : 1.0);
    return figures;
  }

  /** Starts a cluster, writes one command, and stops the cluster. */
  public static Map<Metric, Double> measureStart(Candidate candidate, Launcher launcher, Load load)
      throws IOException, InterruptedException {
    Machine machine = Machine.beside(List.of());
    Cluster cluster = new Cluster(candidate, launcher);
    Map<Metric, Double> figures = new HashMap<>(cluster.awaitReady().runEvent(load));
    figures.put(Metric.START_CPU_SECONDS, Proc.cpuMillis(cluster.pids()) / 1e3 / Scenario.SERVERS);
    figures.putAll(Machine.beside(cluster.pids()).since(machine));
    cluster.stop();
    return figures;
  }

  private static Map<Metric, Double> measureEvent(Cluster cluster, Generators generators, Load load)
      throws IOException {
    Machine machine = Machine.beside(cluster.pids());
    Map<Metric, Double> figures = new HashMap<>(generators.runEvent(load));
    figures.putAll(Machine.beside(cluster.pids()).since(machine));
    return figures;
  }

  private Map<Metric, Double> measureRequests(Cluster cluster, Generators generators, Load load)
      throws IOException {
    Map<Metric, Double> figures = new EnumMap<>(Metric.class);
    long carriedBefore = cluster.carried();
    long syncsBefore = cluster.syncs();
    long snapshotsBefore = cluster.snapshots();
    Machine machine = Machine.beside(cluster.pids());
    Usage serversBefore = cluster.serverUsage();
    Usage clientsBefore = cluster.clientUsage();
    LoadResult outcome = kind == Kind.TIMES
        ? generators.run(load, LEAD_IN, duration)
        : count(cluster, generators, load, figures);
    Usage servers = cluster.serverUsage().minus(serversBefore);
    Usage clients = cluster.clientUsage().minus(clientsBefore);
    double millis = (System.nanoTime() - machine.nanos()) / 1e6;
    figures.putAll(Machine.beside(cluster.pids()).since(machine));

    if (cluster.candidate().scenario() == Scenario.LONG_LINK && outcome.succeeded() > 0) {
      requireLongLink(
          outcome.millis(50),
          cluster.carried() - carriedBefore,
          outcome.succeeded() * load.commandBytes());
    }

    Usage all = servers.plus(clients);
    double requests = Math.max(1, outcome.succeeded());
    double p99Millis = outcome.millis(99);
    figures.put(Metric.RATE, outcome.rate());
    figures.put(Metric.P50_MILLIS, outcome.millis(50));
    figures.put(Metric.P99_MILLIS, p99Millis);
    figures.put(Metric.MAX_MILLIS, outcome.millis(100));
    if (cluster.candidate().scenario().isReading()) {
      figures.put(Metric.P99_IN_DELAYS, p99Millis / Scenario.HEDGING_MILLIS);
    }
    figures.put(Metric.FAILED, (double) outcome.failed());
    figures.put(Metric.CPU_MICROS, all.cpuNanos() / 1e3 / requests);
    figures.put(Metric.COMPILER_CORES, all.compilerMillis() / millis);
    figures.put(Metric.SNAPSHOTS, (double) (cluster.snapshots() - snapshotsBefore));
    if (syncsBefore > 0) {
      // Both counts include the lead-in, and the rate does not.
      figures.put(Metric.SYNC_RATE, (cluster.syncs() - syncsBefore) / requests * outcome.rate());
    }
    if (kind != Kind.TIMES) {
      figures.put(Metric.BYTES, all.allocatedBytes() / requests);
      figures.put(Metric.SERVER_BYTES, servers.allocatedBytes() / requests);
      figures.put(Metric.CLIENT_BYTES, clients.allocatedBytes() / requests);
    }
    if (load.kind() == Load.Kind.POISSON) {
      figures.put(Metric.OFFERED, (double) load.amount());
    }
    return figures;
  }

  /**
   * Fails a run that went around a proxy. Each command must reach a follower, and its commit takes
   * a round trip. A bypass in one direction saves half of that time.
   */
  static void requireLongLink(double medianMillis, long carriedBytes, long committedBytes) {
    if (medianMillis < 0.9 * Scenario.ROUND_TRIP_MILLIS || carriedBytes < committedBytes) {
      throw new IllegalStateException("the run went around a proxy: a commit took " + medianMillis
          + " ms, and the proxies carried " + carriedBytes + " bytes for commands of "
          + committedBytes);
    }
  }

  private LoadResult count(
      Cluster cluster, Generators generators, Load load, Map<Metric, Double> figures)
      throws IOException {
    PerfStat perf = kind == Kind.COUNTS_WITH_PERF ? new PerfStat(cluster.serverPids()) : null;
    Map<Path, Long> before = Proc.sleeps(cluster.serverPids());
    LoadResult outcome = generators.run(load, Duration.ZERO, duration);
    double requests = Math.max(1, outcome.succeeded());
    figures.put(Metric.WAKE_UPS, Proc.growth(before, Proc.sleeps(cluster.serverPids())) / requests);
    if (perf != null) {
      perf.stop().forEach((metric, count) -> figures.put(metric, count / requests));
    }
    return outcome;
  }
}
