// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.SnapshotPolicy;
import io.quorate.examples.bench.engine.ChildJvm;
import io.quorate.examples.bench.engine.Figures;
import io.quorate.examples.bench.servers.BenchCluster;
import io.quorate.examples.bench.servers.BigState;
import io.quorate.examples.bench.servers.ClusterSettings;
import io.quorate.examples.bench.servers.LocalServer;
import io.quorate.examples.bench.servers.PlannedCuts;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.DoubleStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code bench snapshot}. */
@Command(
    name = "snapshot",
    description = {
      "Sends a large snapshot to a new server, and measures the commit latency meanwhile. The new"
          + " server has a heap of 256 MiB. A proxy cuts its connection several times."
    })
final class SnapshotBench extends Bench {
  private static final long MIB = 1 << 20;
  private static final long PAUSE_MILLIS = 2;
  private static final Bytes COMMAND = Bytes.wrap(new byte[Long.BYTES]);
  private static final NodeId JOINER = NodeId.of("n4");

  @Option(
      names = "--mebibytes",
      description = "Size of the state in MiB (default: ${DEFAULT-VALUE}).")
  private int mebibytes = 2048;

  @Option(names = "--cuts", description = "Number of cut connections (default: ${DEFAULT-VALUE}).")
  private int cuts = 5;

  @Option(
      names = "--quiet",
      description = "Seconds without a transfer, for comparison (default: ${DEFAULT-VALUE}).")
  private int quietSeconds = 10;

  @Override
  public Integer call() throws Exception {
    requireBetween("--mebibytes", mebibytes, 1, 1 << 20);
    requireBetween("--cuts", cuts, 0, 1000);
    requireBetween("--quiet", quietSeconds, 1, 3600);
    List<NodeId> founders = ClusterSettings.DEFAULT.ids();
    try (BenchCluster<LocalServer> cluster =
        BenchCluster.start(directory(), founders, (id, directory, isFirst) -> {
          // Only the first server starts elections, because the benchmark needs its snapshot.
          var node = node(directory, new BigState(bytes()), id.equals(founders.get(0)));
          return new LocalServer(id, null, node.bootstrap(founders));
        })) {
      run(cluster);
      return 0;
    }
  }

  /** Returns a node that takes snapshots on demand, and then deletes its whole log. */
  private static RaftNode.Builder<Bytes, Long> node(
      Path directory, BigState state, boolean elects) {
    SnapshotPolicy policy =
        SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(0).build();
    return RaftNode.builder(state, Codec.bytes())
        .dataDirectory(directory)
        .config(RaftConfig.builder().snapshots(policy).electionTimers(elects).build());
  }

  private long bytes() {
    return mebibytes * MIB;
  }

  private void run(BenchCluster<LocalServer> cluster) throws Exception {
    RaftNode<Bytes, Long> leader = cluster.leader().node();
    for (int i = 0; i < 100; i++) {
      leader.propose(COMMAND).get();
    }
    leader.snapshot().get();
    print(
        "commit latency before the transfer: %s",
        latencies(leader, () -> false, Duration.ofSeconds(quietSeconds)));
    int port = LoopbackPorts.reserve();
    PlannedCuts planned = new PlannedCuts(cuts, bytes());
    try (TcpProxy proxy = TcpProxy.to(port).tap(planned);
        ChildJvm<BigState> joiner = startJoiner(cluster, port, proxy.port())) {
      sendSnapshot(leader, proxy, planned);
      proxy.requireCarried(bytes());
      while (!joiner.call(BigState::isRestored)) {
        Thread.sleep(100);
      }
      print("the new server has restored and verified the state");
    }
  }

  /** Starts the new server in a process of its own. */
  private static ChildJvm<BigState> startJoiner(
      BenchCluster<LocalServer> cluster, int port, int proxyPort) throws IOException {
    String directory = cluster.directory(JOINER).toString();
    String members = cluster.addresses();
    return new ChildJvm<>("the new server", List.of("-Xmx256m"), ChildJvm.CLASS_PATH, () -> {
      BigState state = new BigState(0);
      var node = node(Path.of(directory), state, /* elects= */ true);
      LocalServer server = new LocalServer(JOINER, port, proxyPort, node.join());
      server.connect(members); // A member tells the server which cluster this is.
      return state;
    });
  }

  /** Proposes one command after the other until the condition is true or the time is over. */
  private static String latencies(
      RaftNode<Bytes, Long> leader, BooleanSupplier isDone, Duration atMost)
      throws InterruptedException {
    long end = System.nanoTime() + atMost.toNanos();
    DoubleStream.Builder millis = DoubleStream.builder();
    do {
      long began = System.nanoTime();
      leader.propose(COMMAND).join();
      millis.add((System.nanoTime() - began) / 1e6);
      Thread.sleep(PAUSE_MILLIS);
    } while (!isDone.getAsBoolean() && System.nanoTime() - end < 0);
    Figures all = new Figures(millis.build().toArray());
    return String.format(
        Locale.ROOT,
        "p50 %.2f ms, p99 %.2f ms, max %.1f ms, %d commands",
        all.median(),
        all.quantile(0.99),
        all.max(),
        all.count());
  }

  private void sendSnapshot(RaftNode<Bytes, Long> leader, TcpProxy proxy, PlannedCuts planned)
      throws Exception {
    long start = System.nanoTime();
    CompletableFuture<?> added =
        leader.change(change -> change.addLearner(JOINER, "127.0.0.1:" + proxy.port()));
    added.get();
    long snapshotIndex = leader.status().snapshotIndex();
    String busy =
        latencies(leader, () -> joinerMatchIndex(leader) >= snapshotIndex, Duration.ofHours(1));
    double seconds = (System.nanoTime() - start) / 1e9;
    print("commit latency during the transfer: %s", busy);
    print(
        "the transfer took %.1f s, %.0f MiB/s; the proxy cut the connection %d times",
        seconds, mebibytes / seconds, planned.made());
    print(
        "the new server received %,d bytes for a state of %,d bytes, which is %,d more",
        proxy.bytesToTargets(), bytes(), proxy.bytesToTargets() - bytes());
  }

  private static long joinerMatchIndex(RaftNode<Bytes, Long> leader) {
    return leader.status().followers().stream()
        .filter(follower -> follower.id().equals(JOINER))
        .mapToLong(RaftStatus.Follower::matchIndex)
        .findFirst()
        .orElse(0);
  }
}
