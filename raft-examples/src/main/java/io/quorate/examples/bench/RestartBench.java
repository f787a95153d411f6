// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.examples.bench.engine.Figures;
import io.quorate.examples.bench.servers.BenchCluster;
import io.quorate.examples.bench.servers.ClusterSettings;
import io.quorate.examples.bench.servers.LocalServer;
import io.quorate.examples.bench.servers.SteadyClients;
import io.quorate.model.NodeId;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code bench restart}. */
@Command(
    name = "restart",
    description = {
      "Restarts three servers one after the other under load, and measures the longest time without"
          + " an acknowledged command."
    })
final class RestartBench extends Bench {
  private static final int WARMUP_MILLIS = 5_000;

  @Option(
      names = "--rounds",
      description = "Number of rolling restarts (default: ${DEFAULT-VALUE}).")
  private int rounds = 10;

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireBetween("--rounds", rounds, 1, 1000);
    try (BenchCluster<LocalServer> cluster = LocalServer.startCluster(directory());
        SteadyClients clients = new SteadyClients(cluster)) {
      Thread.sleep(WARMUP_MILLIS);
      run(cluster, clients);
      return 0;
    }
  }

  private void run(BenchCluster<LocalServer> cluster, SteadyClients clients)
      throws IOException, InterruptedException {
    double[] gaps = new double[rounds];
    long start = System.nanoTime();
    for (int round = 0; round < rounds; round++) {
      clients.resetLongestGap();
      for (NodeId id : ClusterSettings.DEFAULT.ids()) {
        cluster.stop(id);
        cluster.restart(id);
        cluster.awaitCaughtUp(id);
      }
      gaps[round] = clients.longestGapMillis();
      print("rolling restart %d: %.0f ms", round + 1, gaps[round]);
    }
    long duration = (System.nanoTime() - start) / 1_000_000;
    clients.resetLongestGap();
    Thread.sleep(duration);
    print("longest time without an acknowledged command: %s", new Figures(gaps).summary("ms"));
    print("same time without restarts: %d ms", clients.longestGapMillis());
  }
}
