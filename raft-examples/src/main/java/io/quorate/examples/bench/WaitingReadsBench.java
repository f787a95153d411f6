// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.examples.bench.engine.Figures;
import io.quorate.examples.bench.servers.BenchCluster;
import io.quorate.examples.bench.servers.LocalServer;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code bench waiting-reads}. */
@Command(
    name = "waiting-reads",
    description = {
      "Measures the cost of 100,000 reads that wait on a follower. Each round measures the latency"
          + " of commands on the leader, and the time that the follower needs to catch up after a"
          + " stop. It does so first without and then with the waiting reads."
    })
final class WaitingReadsBench extends Bench {
  private static final int READS = 100_000;
  private static final int COMMANDS = 1_000;
  private static final int BACKLOG = 50_000;
  private static final Bytes COMMAND = Bytes.wrap(new byte[1000]);

  @Option(names = "--rounds", description = "Number of rounds (default: ${DEFAULT-VALUE}).")
  private int rounds = 5;

  /** The figures of half a round. */
  private record Times(double latencyMicros, double catchUpMillis) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireBetween("--rounds", rounds, 1, 1000);
    try (BenchCluster<LocalServer> cluster = LocalServer.startCluster(directory())) {
      run(cluster);
      return 0;
    }
  }

  private void run(BenchCluster<LocalServer> cluster) throws IOException, InterruptedException {
    for (int warmup = 0; warmup < 2; warmup++) {
      latencyMicros(cluster, 0);
    }
    List<Times> without = new ArrayList<>();
    List<Times> with = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      without.add(measure(cluster, 0));
      with.add(measure(cluster, READS));
    }
    printMedians("median latency on the leader, us", without, with, Times::latencyMicros);
    printMedians("time to catch up, ms", without, with, Times::catchUpMillis);
  }

  private Times measure(BenchCluster<LocalServer> cluster, int reads)
      throws IOException, InterruptedException {
    Times figures = new Times(latencyMicros(cluster, reads), catchUpMillis(cluster, reads));
    print(
        "%,d waiting reads: median latency %.0f us, time to catch up %.0f ms",
        reads, figures.latencyMicros, figures.catchUpMillis);
    return figures;
  }

  private void printMedians(
      String label, List<Times> without, List<Times> with, ToDoubleFunction<Times> figure) {
    double medianWithout = Figures.of(without, figure).median();
    double medianWith = Figures.of(with, figure).median();
    print(
        "%s: %.0f without and %.0f with %,d waiting reads, ratio %.2f",
        label, medianWithout, medianWith, READS, medianWith / medianWithout);
  }

  /** Starts reads that wait until the server has applied the entry at this index. */
  private static List<CompletableFuture<Integer>> startReads(
      LocalServer server, int count, long index) {
    List<CompletableFuture<Integer>> reads = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      reads.add(server.node().read(() -> 1, ReadConsistency.atLeast(index)));
    }
    return reads;
  }

  /** Returns the median latency of single commands while this many reads wait on a follower. */
  private static double latencyMicros(BenchCluster<LocalServer> cluster, int reads)
      throws InterruptedException {
    RaftNode<Bytes, Long> leader = cluster.leader().node();
    long lastIndex = leader.status().lastIndex();
    List<CompletableFuture<Integer>> waiting =
        startReads(cluster.follower(), reads, lastIndex + COMMANDS + 1);
    double[] latencies = new double[COMMANDS];
    for (int i = 0; i < COMMANDS; i++) {
      long start = System.nanoTime();
      leader.propose(COMMAND).join();
      latencies[i] = (System.nanoTime() - start) / 1000.0;
    }
    leader.propose(COMMAND).join();
    waiting.forEach(CompletableFuture::join);
    return new Figures(latencies).median();
  }

  /** Returns the time from the start of a follower until it has applied a backlog of commands. */
  private static double catchUpMillis(BenchCluster<LocalServer> cluster, int reads)
      throws IOException, InterruptedException {
    NodeId follower = cluster.follower().id();
    cluster.stop(follower);
    LocalServer leader = cluster.leader();
    leader.propose(BACKLOG, COMMAND);
    long lastIndex = leader.node().status().lastIndex();

    cluster.restart(follower);
    long start = System.nanoTime();
    List<CompletableFuture<Integer>> waiting =
        startReads(cluster.server(follower), reads, lastIndex);
    cluster.awaitCaughtUp(follower);
    double millis = (System.nanoTime() - start) / 1e6;
    waiting.forEach(CompletableFuture::join);
    return millis;
  }
}
