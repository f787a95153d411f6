// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import static io.quorate.benchmark.cluster.Steps.tell;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.host.Host;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.results.Metric;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The time from a signal to the leader until another server has applied a new command as leader.
 * Each survivor proposes in its own process, so no client's search for the leader counts.
 *
 * @param leadIn least time for which the whole cluster has committed commands before the signal
 */
public record Failover(Cluster cluster, Duration leadIn) {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int ATTEMPTS = 5;

  /** Returns the figures, after it has started the former leader again. */
  public Map<Metric, Double> measure(Load load) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      ChildJvm<Host> leader = cluster.awaitReady().first();
      // The CPU time of the killed leader moves to this process, so no server is set apart.
      Machine machine = Machine.beside(List.of());
      long nanos = pauseNanos(leader, load);
      Map<Metric, Double> figures = new HashMap<>(Machine.beside(List.of()).since(machine));
      figures.remove(Metric.IDLE_CORES);
      cluster.restart(leader);
      cluster.awaitReady();
      figures.put(Metric.UNSETTLED, cluster.endTurn() ? 0.0 : 1.0);
      if (nanos > 0) {
        figures.put(Metric.PAUSE_SECONDS, nanos / 1e9);
        return figures;
      }
      System.err.println(name() + " changed its leader before the signal, so it repeats its turn");
    }
    throw new IllegalStateException(name() + " keeps changing its leader");
  }

  private long pauseNanos(ChildJvm<Host> leader, Load load)
      throws IOException, InterruptedException {
    List<ChildJvm<Host>> others =
        cluster.servers().stream().filter(server -> !server.equals(leader)).toList();
    long applied = leader.call(Host::applied);
    tell(leader, host -> host.background().startWrites());
    others.forEach(server -> tell(server, host -> host.background().writeOnceLeading()));
    Steps.await(
        "the followers of " + name(),
        LIMIT,
        () -> others.stream().allMatch(server -> server.call(Host::applied) > applied));
    // The signal must not always meet the periodic timers in the same phase.
    Thread.sleep(Math.round(leadIn.toMillis() * ThreadLocalRandom.current().nextDouble(1, 2)));

    Pause pause =
        load.kind() == Load.Kind.LEADER_VANISHES ? new Pause(List.of(leader.pid())) : null;
    long signal = System.nanoTime();
    try (pause) {
      if (pause == null) {
        leader.kill();
      }
      Steps.await(
          "a new leader of " + name(),
          LIMIT,
          () -> others.stream()
              .anyMatch(server -> server.call(host -> host.background().hasWritten())));
      leader.kill();
    }
    long firstWrite = others.stream()
        .mapToLong(server -> server.call(host -> host.background().firstWriteNanos()))
        .min()
        .orElseThrow();
    return firstWrite - signal;
  }

  private String name() {
    return cluster.candidate().name();
  }
}
