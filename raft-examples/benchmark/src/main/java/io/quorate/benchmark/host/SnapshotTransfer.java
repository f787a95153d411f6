// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.benchmark.results.Metric;
import io.quorate.examples.Directories;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The transfer of a snapshot between two new servers in this process, through a {@link TcpProxy}.
 * It lasts from the first chunk until the leader knows that the learner has the whole snapshot.
 */
final class SnapshotTransfer {
  private static final int MEBIBYTES = 128;

  /** The handshakes and the probes before the first chunk are smaller. */
  private static final int PRELUDE_BYTES = 32 << 10;

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final NodeId LEADER = NodeId.of("leader");
  private static final NodeId LEARNER = NodeId.of("learner");

  private SnapshotTransfer() {}

  static Map<Metric, Double> measure(Path parent, Duration roundTrip)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory(parent, "transfer");
    int leaderPort = LoopbackPorts.reserve();
    int learnerPort = LoopbackPorts.reserve();
    try (TcpProxy toLeader = TcpProxy.to(leaderPort).roundTrip(roundTrip);
        TcpProxy toLearner = TcpProxy.to(learnerPort).roundTrip(roundTrip);
        RaftNode<Bytes, Bytes> leader = node(directory, transport(LEADER, leaderPort, toLeader))
            .bootstrap(Map.of(LEADER, address(toLeader.port())))
            .start();
        RaftNode<Bytes, Bytes> learner = node(
                directory,
                transport(LEARNER, learnerPort, toLearner).peer(LEADER, address(toLeader.port())))
            .join()
            .start()) {
      long index = leader.propose(Bytes.utf8("write")).join().index();
      leader.snapshot().join();
      await(() -> leader.status().firstIndex() > index);
      var added =
          leader.change(change -> change.addLearner(learner.id(), address(toLearner.port())));
      await(() -> toLeader.bytes() + toLearner.bytes() > PRELUDE_BYTES);
      long begin = System.nanoTime();
      await(() -> leader.status().followers().stream().anyMatch(it -> it.matchIndex() >= index));
      double seconds = (System.nanoTime() - begin) / 1e9;
      added.join();
      toLearner.requireCarried((long) MEBIBYTES << 20);
      return Map.of(Metric.MEBIBYTES_PER_SECOND, MEBIBYTES / seconds);
    } finally {
      Directories.delete(directory);
    }
  }

  private static NettyTransportBuilder transport(NodeId id, int port, TcpProxy link) {
    return NettyTransport.builder("transfer", id)
        .listen(address(port))
        .advertise(address(link.port()));
  }

  private static RaftNode.Builder<Bytes, Bytes> node(Path parent, NettyTransportBuilder transport)
      throws IOException {
    SnapshotPolicy policy =
        SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(0).build();
    return RaftNode.builder(new QuorateState(MEBIBYTES), Codec.bytes())
        .transport(transport.build())
        .dataDirectory(Files.createTempDirectory(parent, "server"))
        .config(RaftConfig.builder().snapshots(policy).build());
  }

  private static String address(int port) {
    return HostSettings.LOOPBACK + ":" + port;
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long begin = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - begin > LIMIT.toNanos()) {
        throw new IllegalStateException("the transfer of a snapshot did not end in " + LIMIT);
      }
      Thread.sleep(5);
    }
  }
}
