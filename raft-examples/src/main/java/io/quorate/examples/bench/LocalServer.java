// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** A server in this JVM. It listens on a free port. */
final class LocalServer implements LoadServer {
  private static final int BATCH = 10_000;

  private final AtomicLong barriers = new AtomicLong();
  private final Sum sum = new Sum();
  private final NettyTransport transport;
  private final RaftNode<Bytes, Long> node;

  /**
   * Starts a server.
   *
   * @param directory directory for the server's log
   * @param isFirst whether the server starts with a new cluster, and not with stored data
   */
  LocalServer(ClusterSettings settings, NodeId id, Path directory, boolean isFirst)
      throws IOException {
    RaftConfig config = RaftConfig.builder()
        .requestTimeout(Duration.ofMinutes(1))
        .leaseReads(settings.leases())
        .build();
    NettyTransportBuilder network = NettyTransport.builder("bench", id).listen("127.0.0.1:0");
    transport =
        settings.tls() == null ? network.build() : network.tls(settings.tls()).build();
    var builder = RaftNode.builder(sum, Codec.bytes())
        .config(config)
        .transport(transport)
        .storage(new CountingStorage(settings.storage().open(directory), barriers));
    node = (isFirst ? builder.bootstrap(settings.ids()) : builder.restart()).start();
  }

  /** Starts three servers with their data inside the parent. */
  static BenchCluster<LocalServer> startCluster(Path parent) throws IOException {
    ClusterSettings settings = ClusterSettings.DEFAULT;
    return BenchCluster.start(
        parent,
        settings.ids(),
        (id, directory, isFirst) -> new LocalServer(settings, id, directory, isFirst));
  }

  @Override
  public NodeId id() {
    return node.id();
  }

  RaftNode<Bytes, Long> node() {
    return node;
  }

  @Override
  public NodeAddress address() {
    return new NodeAddress("127.0.0.1", transport.localAddress().getPort());
  }

  @Override
  public void connect(Map<NodeId, NodeAddress> servers) {
    transport.setPeers(servers);
  }

  @Override
  public boolean isLeader() {
    return node.status().role() == RaftRole.LEADER;
  }

  @Override
  public long lastApplied() {
    return node.status().lastApplied();
  }

  /** Returns only the barriers, because the leader runs in this process too. */
  @Override
  public Usage usageOutsideLeader() {
    return new Usage(0, 0, barriers.get());
  }

  /** Returns the usage of this process. */
  Usage usage() {
    return Usage.ofThisProcess(barriers.get());
  }

  /** Proposes a command, and returns whether the command was acknowledged. */
  boolean write() {
    try {
      node.propose(Bytes.wrap(new byte[Long.BYTES])).join();
      return true;
    } catch (CompletionException e) {
      return false;
    }
  }

  /** Proposes this number of equal commands, and waits until all are applied. */
  void propose(int count, Bytes command) {
    for (int left = count; left > 0; left -= BATCH) {
      List<CompletableFuture<?>> batch = new ArrayList<>();
      for (int i = 0; i < Math.min(left, BATCH); i++) {
        batch.add(node.propose(command));
      }
      batch.forEach(CompletableFuture::join);
    }
  }

  private CompletableFuture<?> request(RequestKind kind, Bytes command) {
    return switch (kind) {
      case WRITE -> node.propose(command);
      case READ -> node.read(sum::value);
      case LEASE_READ -> node.read(sum::value, ReadConsistency.LEASE);
    };
  }

  @Override
  public Measurement run(Workload workload, LongConsumer progress, OtherServers others)
      throws InterruptedException {
    ClosedLoop loop =
        new ClosedLoop(command -> request(workload.requests(), Bytes.wrap(command)), workload);
    Ticker ticker = Ticker.start(() -> progress.accept(loop.succeeded()));
    try {
      loop.warmUp();
      Usage before = usage().plus(others.usage());
      loop.measure();
      Usage after = usage().plus(others.usage());
      return new Measurement(loop.finish(), after.minus(before));
    } finally {
      ticker.end();
    }
  }

  @Override
  public void close() {
    node.close();
  }

  /** Adds up the first eight bytes of all commands. */
  private static final class Sum implements StateMachine<Bytes, Long> {
    private long sum;

    @Override
    public Long apply(Entry<Bytes> entry) {
      sum += entry.command().asByteBuffer().getLong();
      return sum;
    }

    long value() {
      return sum;
    }
  }
}
