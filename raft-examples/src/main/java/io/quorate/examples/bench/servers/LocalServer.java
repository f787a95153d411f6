// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.StateMachine;
import io.quorate.examples.bench.engine.Call;
import io.quorate.examples.bench.engine.LoadLoop;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A server in this JVM that has one group. */
public final class LocalServer extends ListeningServer implements LoadServer {
  private static final int BATCH = 10_000;

  private final RaftNode<Bytes, Long> node;
  private @Nullable LoadLoop load;

  /** Gives the builder a transport, and starts its node. */
  public LocalServer(NodeId id, @Nullable Tls tls, RaftNode.Builder<Bytes, Long> builder)
      throws IOException {
    super(id, tls);
    node = builder.transport(transport).start();
  }

  /** Starts a node behind a proxy. The others would bypass a proxy that it does not advertise. */
  public LocalServer(NodeId id, int port, int proxyPort, RaftNode.Builder<Bytes, Long> builder)
      throws IOException {
    super(network -> network.listen("127.0.0.1:" + port).advertise("127.0.0.1:" + proxyPort), id);
    node = builder.transport(transport).start();
  }

  /**
   * Starts a server without snapshots.
   *
   * @param directory directory for the server's log
   * @param isFirst whether the server starts with a new cluster, and not with stored data
   */
  public static LocalServer start(
      ClusterSettings settings, NodeId id, Path directory, boolean isFirst) throws IOException {
    RaftConfig config = RaftConfig.builder()
        .requestTimeout(Duration.ofMinutes(1))
        .leaseReads(settings.leases())
        .build();
    var builder = RaftNode.builder(new Sum(), Codec.bytes())
        .config(config)
        .storage(settings.storage().open(directory));
    return new LocalServer(
        id, settings.tls(), isFirst ? builder.bootstrap(settings.ids()) : builder.restart());
  }

  /** Starts three servers with their data inside the parent. */
  public static BenchCluster<LocalServer> startCluster(Path parent) throws IOException {
    ClusterSettings settings = ClusterSettings.DEFAULT;
    return BenchCluster.start(
        parent,
        settings.ids(),
        (id, directory, isFirst) -> start(settings, id, directory, isFirst));
  }

  public RaftNode<Bytes, Long> node() {
    return node;
  }

  @Override
  public boolean isLeader() {
    return node.status().role() == RaftRole.LEADER;
  }

  @Override
  public long lastApplied() {
    return node.status().lastApplied();
  }

  @Override
  public <T> T call(Call<LocalServer, T> call) {
    try {
      return call.on(this);
    } catch (Exception e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /** Returns how often the server has waited for its disk. */
  public long syncs() {
    return node.metrics().syncs().total().count();
  }

  /** Proposes a command, and returns whether the command was acknowledged. */
  public boolean write() {
    try {
      node.propose(Bytes.wrap(new byte[Long.BYTES])).join();
      return true;
    } catch (CompletionException e) {
      return false;
    }
  }

  /** Proposes this number of equal commands, and waits until all are applied. */
  public void propose(int count, Bytes command) {
    for (int left = count; left > 0; left -= BATCH) {
      List<CompletableFuture<?>> batch = new ArrayList<>();
      for (int i = 0; i < Math.min(left, BATCH); i++) {
        batch.add(node.propose(command));
      }
      batch.forEach(CompletableFuture::join);
    }
  }

  /** Returns a new load on this server, which must be the leader. */
  public LoadLoop newLoad(Workload workload) {
    LoadLoop.Target target = switch (workload.requests()) {
      case WRITE -> command -> node.propose(Bytes.wrap(command));
      case READ -> command -> node.read(() -> 0L);
      case LEASE_READ -> command -> node.read(() -> 0L, ReadConsistency.LEASE);
    };
    load = LoadLoop.closed(target, workload.outstanding(), workload.commandBytes());
    return load;
  }

  public LoadLoop load() {
    return Objects.requireNonNull(load);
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
  }
}
