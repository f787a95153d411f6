// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.engine.LoadResult;
import io.quorate.benchmark.engine.Usage;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.host.Scenario;
import io.quorate.benchmark.results.Metric;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * One turn of a candidate.
 *
 * @param duration measured time
 */
public record Slice(Duration duration) {
  private static final Duration LEAD_IN = Duration.ofMillis(200);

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

    Machine machine = Machine.beside(cluster.pids());
    Usage before = cluster.usage();
    LoadResult outcome = generators.run(load, LEAD_IN, duration);
    Usage all = cluster.usage().minus(before);
    double millis = (System.nanoTime() - machine.nanos()) / 1e6;
    figures.putAll(Machine.beside(cluster.pids()).since(machine));

    Scenario scenario = cluster.candidate().scenario();
    if (scenario.hasProxies()
        && load.kind() != Load.Kind.MOSTLY_READERS
        && outcome.succeeded() > 0) {
      requireLongLink(
          scenario,
          outcome.millis(50),
          cluster.carried() - carriedBefore,
          outcome.succeeded() * load.commandBytes());
    }

    double requests = Math.max(1, outcome.succeeded());

    figures.put(Metric.RATE, outcome.rate());
    figures.put(Metric.P50_MILLIS, outcome.millis(50));
    figures.put(Metric.P99_MILLIS, outcome.millis(99));
    figures.put(Metric.MAX_MILLIS, outcome.millis(100));

    figures.put(Metric.FAILED, (double) outcome.failed());
    figures.put(Metric.CPU_MICROS, all.cpuNanos() / 1e3 / requests);
    figures.put(Metric.COMPILER_CORES, all.compilerMillis() / millis);

    if (syncsBefore > 0) {
      // Both counts include the lead-in, and the rate does not.
      figures.put(Metric.SYNC_RATE, (cluster.syncs() - syncsBefore) / requests * outcome.rate());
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
  static void requireLongLink(
      Scenario scenario, double medianMillis, long carriedBytes, long committedBytes) {
    if (medianMillis < 0.9 * scenario.roundTripMillis() || carriedBytes < committedBytes) {
      throw new IllegalStateException("the run went around a proxy: a commit took " + medianMillis
          + " ms, and the proxies carried " + carriedBytes + " bytes for commands of "
          + committedBytes);
    }
  }
}
