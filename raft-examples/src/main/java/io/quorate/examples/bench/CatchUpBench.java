// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.examples.bench.servers.BenchCluster;
import io.quorate.examples.bench.servers.LocalServer;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code bench catch-up}. */
@Command(
    name = "catch-up",
    description = {
      "Measures the time that a stopped follower needs to catch up with commands of 100 bytes that"
          + " it has missed. Then restarts the follower, which applies its whole log again."
    })
final class CatchUpBench extends Bench {
  private static final Bytes COMMAND = Bytes.wrap(new byte[100]);
  private static final int COMMANDS_BEFORE = 20_000;

  @Option(
      names = "--commands",
      description = "Number of missed commands (default: ${DEFAULT-VALUE}).")
  private int commands = 1_000_000;

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireBetween("--commands", commands, 1, 100_000_000);
    try (BenchCluster<LocalServer> cluster = LocalServer.startCluster(directory())) {
      cluster.leader().propose(COMMANDS_BEFORE, COMMAND);
      NodeId follower = cluster.follower().id();
      cluster.stop(follower);
      cluster.leader().propose(commands, COMMAND);
      print("catch up with %,d commands: %.2f s", commands, restart(cluster, follower));
      cluster.stop(follower);
      print("restart with %,d commands: %.2f s", commands, restart(cluster, follower));
      return 0;
    }
  }

  /** Returns the seconds until a stopped server has applied all commands. */
  private static double restart(BenchCluster<LocalServer> cluster, NodeId id)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    cluster.restart(id);
    cluster.awaitCaughtUp(id);
    return (System.nanoTime() - start) / 1e9;
  }
}
