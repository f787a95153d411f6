// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.examples.bench.engine.Figures;
import io.quorate.examples.bench.servers.BenchCluster;
import io.quorate.examples.bench.servers.ClusterSettings;
import io.quorate.examples.bench.servers.LocalServer;
import io.quorate.examples.bench.servers.ServerProcess;
import io.quorate.model.NodeId;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code bench failover}. */
@Command(
    name = "failover",
    description = {
      "Kills the process of the leader with kill -9, and measures the time until another server"
          + " acknowledges a command. A client tries again every millisecond."
    })
final class FailoverBench extends Bench {
  private static final int WRITES_BEFORE = 200;

  @Option(names = "--rounds", description = "Number of failovers (default: ${DEFAULT-VALUE}).")
  private int rounds = 5;

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireBetween("--rounds", rounds, 1, 1000);
    ClusterSettings settings = ClusterSettings.DEFAULT;
    try (BenchCluster<ServerProcess> cluster = BenchCluster.start(
        directory(),
        settings.ids(),
        (id, directory, isFirst) -> ServerProcess.start(settings, id, directory, isFirst))) {
      double[] millis = new double[rounds];
      for (int round = 0; round < rounds; round++) {
        millis[round] = failOver(cluster);
        print("failover %d: %.0f ms", round + 1, millis[round]);
      }
      print("time without a leader: %s", new Figures(millis).summary("ms"));
      return 0;
    }
  }

  private static double failOver(BenchCluster<ServerProcess> cluster)
      throws IOException, InterruptedException {
    ServerProcess leader = cluster.leader();
    NodeId id = leader.id();
    for (int i = 0; i < WRITES_BEFORE; i++) {
      leader.call(LocalServer::write);
    }
    long start = System.nanoTime();
    leader.jvm().kill();
    cluster.stop(id); // closes the pipes to the dead process
    while (cluster.servers().stream().noneMatch(server -> server.call(LocalServer::write))) {
      Thread.sleep(1);
    }
    double millis = (System.nanoTime() - start) / 1e6;
    cluster.restart(id);
    cluster.awaitCaughtUp(id);
    return millis;
  }
}
