// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.examples.bench.engine.Usage;
import io.quorate.examples.bench.servers.BenchCluster;
import io.quorate.examples.bench.servers.ClusterSettings;
import io.quorate.examples.bench.servers.LoadServer;
import io.quorate.examples.bench.servers.LocalServer;
import io.quorate.examples.bench.servers.ServerProcess;
import io.quorate.examples.bench.servers.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.ToLongFunction;

/** Puts loads on the leader of a cluster, and prints the results. */
final class LoadRunner implements AutoCloseable {
  /** Time for which each load of a table runs before its measurement. */
  private static final Duration SETTLING = Duration.ofSeconds(1);

  private static final Duration STEP = Duration.ofSeconds(1);

  private final ClusterSettings settings;
  private final PrintWriter out;
  private final PrintWriter err;
  private final BenchCluster<LoadServer> cluster;

  /** Starts the cluster. */
  LoadRunner(ClusterSettings settings, Bench bench) throws IOException {
    this.settings = settings;
    this.out = bench.out();
    this.err = bench.err();
    this.cluster = BenchCluster.start(
        bench.directory(),
        settings.ids(),
        (id, directory, isFirst) -> settings.processes()
            ? ServerProcess.start(settings, id, directory, isFirst)
            : LocalServer.start(settings, id, directory, isFirst));
  }

  /**
   * Measures these workloads, and returns whether all requests succeeded. Several workloads share
   * the warm-up, because the JVM compiles the code for each load in a different way.
   */
  boolean run(List<Workload> workloads, boolean json) throws InterruptedException {
    boolean isTable = workloads.size() > 1;
    if (isTable) {
      for (Workload workload : workloads) {
        Duration share = workload.warmup().dividedBy(workloads.size());
        measure(workload.withTimes(share, Duration.ZERO));
      }
    }
    if (isTable && !json) {
      out.print(Report.HEADER);
    }
    boolean succeeded = true;
    for (Workload workload : workloads) {
      Report report =
          measure(isTable ? workload.withTimes(SETTLING, workload.duration()) : workload);
      out.print(json ? report.json() + "\n" : isTable ? report.row() : report.table());
      out.flush();
      succeeded &= report.load().failed() == 0;
    }
    return succeeded;
  }

  private Report measure(Workload workload) throws InterruptedException {
    ProgressLine progress = new ProgressLine(err, workload);
    LoadServer leader = cluster.leader();
    leader.call(server -> server.newLoad(workload).run(Duration.ZERO));
    inSteps(
        workload.warmup(), progress, step -> leader.call(server -> server.load().run(step)));
    long syncsBefore = syncs();
    Usage before = usage();
    inSteps(
        workload.duration(),
        progress,
        step -> leader.call(server -> server.load().measure(step)));
    Usage used = usage().minus(before);
    long syncs = syncs() - syncsBefore;
    progress.end();
    return new Report(
        settings, workload, leader.call(server -> server.load().finish()), used, syncs);
  }

  /** Runs a load in steps, and reports its successful requests after each whole one. */
  private static void inSteps(Duration time, ProgressLine progress, ToLongFunction<Duration> load) {
    long steps = time.dividedBy(STEP);
    for (long i = 0; i < steps; i++) {
      progress.report(load.applyAsLong(STEP));
    }
    Duration rest = time.minus(STEP.multipliedBy(steps));
    if (!rest.isZero()) {
      var unused = load.applyAsLong(rest);
    }
  }

  private Usage usage() {
    return !settings.processes()
        ? Usage.ofThisProcess()
        : cluster.servers().stream()
            .map(server -> server.call(any -> Usage.ofThisProcess()))
            .reduce(Usage.NOTHING, Usage::plus);
  }

  private long syncs() {
    return cluster.servers().stream()
        .mapToLong(server -> server.call(LocalServer::syncs))
        .sum();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
