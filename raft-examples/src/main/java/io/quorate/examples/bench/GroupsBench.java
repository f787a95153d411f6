// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.RaftNode;
import io.quorate.examples.bench.engine.Usage;
import io.quorate.examples.bench.servers.BenchCluster;
import io.quorate.examples.bench.servers.ClusterSettings;
import io.quorate.examples.bench.servers.GroupServer;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code bench groups}. */
@Command(
    name = "groups",
    description = {
      "Measures many groups on three servers in this JVM: their memory and CPU time while they are"
          + " idle, the syncs of one and of many busy groups, and the time until all groups have a"
          + " leader again after a server was closed or has died."
    })
final class GroupsBench extends Bench {
  private static final Bytes COMMAND = Bytes.wrap(new byte[100]);

  private static final int WARMUP_SECONDS = 1;

  @Option(names = "--groups", description = "Number of groups (default: ${DEFAULT-VALUE}).")
  private int groups = 1000;

  @Option(
      names = "--busy",
      description = "Number of busy groups in the second load (default: ${DEFAULT-VALUE}).")
  private int busy = 100;

  @Option(
      names = "--seconds",
      description = "Seconds of each measurement (default: ${DEFAULT-VALUE}).")
  private int seconds = 5;

  private final LongAdder commands = new LongAdder();
  private volatile boolean isLoaded;

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireBetween("--groups", groups, 1, 100_000);
    requireBetween("--busy", busy, 1, groups);
    requireBetween("--seconds", seconds, 1, 3600);
    List<NodeId> ids = ClusterSettings.DEFAULT.ids();
    long heap = heapBytes();
    int threads = threads();
    long start = System.nanoTime();
    try (BenchCluster<GroupServer> cluster = BenchCluster.start(
        directory(),
        ids,
        (id, directory, isFirst) -> new GroupServer(groups, id, directory, isFirst))) {
      awaitLeaders(cluster.servers());
      print("%,d groups on %d servers started in %.1f s", groups, ids.size(), secondsSince(start));
      spreadLeaders(cluster);
      print("threads: %d per server", (threads() - threads) / ids.size());
      print("heap: %,d bytes per replica", (heapBytes() - heap) / ids.size() / groups);
      measureIdle();
      measureBusy(cluster, 1);
      measureBusy(cluster, busy);
      measureEnd(cluster, ids.get(0), "closed", GroupServer::close);
      cluster.restart(ids.get(0));
      spreadLeaders(cluster);
      measureEnd(cluster, ids.get(1), "died", GroupServer::disconnect);
      return 0;
    }
  }

  private void measureIdle() throws InterruptedException {
    long before = Usage.ofThisProcess().cpuNanos();
    TimeUnit.SECONDS.sleep(seconds);
    double cpuSeconds = (Usage.ofThisProcess().cpuNanos() - before) / 1e9;
    print("idle: %.1f%% of a core for all servers", 100 * cpuSeconds / seconds);
  }

  /** Measures a load on some groups. Each of them has one command under way. */
  private void measureBusy(BenchCluster<GroupServer> cluster, int count)
      throws InterruptedException {
    isLoaded = true;
    for (int group = 0; group < count; group++) {
      for (GroupServer server : cluster.servers()) {
        if (server.leads(group)) {
          proposeAgainAndAgain(server.node(group));
        }
      }
    }
    TimeUnit.SECONDS.sleep(WARMUP_SECONDS);
    long commandsBefore = commands.sum();
    long syncsBefore = syncs(cluster);
    TimeUnit.SECONDS.sleep(seconds);
    print(
        "busy groups: %,d, commands/s: %,d, syncs/s of each server: %,d",
        count,
        (commands.sum() - commandsBefore) / seconds,
        (syncs(cluster) - syncsBefore) / cluster.servers().size() / seconds);
    isLoaded = false;
  }

  private void proposeAgainAndAgain(RaftNode<Bytes, Long> leader) {
    CompletableFuture<?> unused = leader.propose(COMMAND).thenRun(() -> {
      commands.increment();
      if (isLoaded) {
        proposeAgainAndAgain(leader);
      }
    });
  }

  /** Ends a server, and measures the time until the others lead all groups. */
  private void measureEnd(
      BenchCluster<GroupServer> cluster, NodeId id, String manner, Consumer<GroupServer> end)
      throws InterruptedException {
    GroupServer server = cluster.server(id);
    List<GroupServer> others =
        cluster.servers().stream().filter(other -> other != server).toList();
    long led = IntStream.range(0, groups).filter(server::leads).count();
    long start = System.nanoTime();
    CompletableFuture<Void> ended = CompletableFuture.runAsync(() -> end.accept(server));
    awaitLeaders(others);
    print("server %s: new leaders for %,d groups after %.2f s", manner, led, secondsSince(start));
    ended.join();
    cluster.stop(id);
  }

  /** Waits until these servers lead all groups. */
  private void awaitLeaders(Collection<GroupServer> servers) throws InterruptedException {
    for (int group = 0; group < groups; group++) {
      int next = group;
      while (servers.stream().noneMatch(server -> server.leads(next))) {
        TimeUnit.MILLISECONDS.sleep(1);
      }
    }
  }

  /** Spreads the leaders, and gives the groups time to become quiescent. */
  private void spreadLeaders(BenchCluster<GroupServer> cluster) throws InterruptedException {
    TimeUnit.SECONDS.sleep(WARMUP_SECONDS);
    cluster.servers().iterator().next().spreadLeaders();
    TimeUnit.SECONDS.sleep(seconds);
  }

  private static long syncs(BenchCluster<GroupServer> cluster) {
    return cluster.servers().stream().mapToLong(GroupServer::syncs).sum();
  }

  private static long heapBytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static int threads() {
    return ManagementFactory.getThreadMXBean().getThreadCount();
  }

  private static double secondsSince(long start) {
    return (System.nanoTime() - start) / 1e9;
  }
}
