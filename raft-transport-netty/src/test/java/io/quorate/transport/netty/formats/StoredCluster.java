// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cluster whose data directories are stored for each release: three servers, and a learner that
 * has not started yet. {@link FormatsWriter} creates the data, and {@link UpgradeTest} continues
 * with them.
 */
final class StoredCluster implements AutoCloseable {
  static final List<NodeId> VOTERS = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
  static final NodeId LEARNER = NodeId.of("n4");

  /** State after the commands in the data of each release. */
  static final long STORED_TOTAL = 17;

  private static final String NAME = "formats";
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(500))
      .restartWait(Duration.ZERO) // Two servers continue the cluster before the third starts.
      .requestTimeout(LONG)
      .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
      .build();

  /** A state machine that adds numbers, and from version 2 on twice. Negative numbers fail. */
  private static final class Total implements StateMachine<Long, Long> {
    private final int version;
    private long value;

    Total(int version) {
      this.version = version;
    }

    @Override
    public int version() {
      return version;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      if (entry.command() < 0) {
        throw new IllegalArgumentException("a negative number");
      }
      return value += entry.version() * entry.command();
    }

    @Override
    public Capture snapshot() {
      long captured = value;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      value = new DataInputStream(in).readLong();
    }
  }

  private final Path data;
  private final Map<NodeId, String> addresses = new TreeMap<>();
  private final Map<NodeId, RaftNode<Long, Long>> nodes = new TreeMap<>();
  private final Map<NodeId, Total> totals = new TreeMap<>();
  private int version = 2;

  /** Creates a cluster without running servers. Each server has a directory in this one. */
  StoredCluster(Path data) {
    this.data = data;
    VOTERS.forEach(id -> addresses.put(id, FreePorts.next().toString()));
    addresses.put(LEARNER, FreePorts.next().toString());
  }

  String address(NodeId id) {
    return requireNonNull(addresses.get(id));
  }

  /** Sets the version of the commands that servers support from their next start on. */
  void install(int other) {
    version = other;
  }

  /** Starts a server with the data that it has. */
  RaftNode<Long, Long> start(NodeId id) throws IOException {
    Total total = new Total(version);
    Map<NodeId, String> seeds = new TreeMap<>(addresses);
    seeds.remove(LEARNER);
    RaftNode<Long, Long> node = RaftNode.builder(total, Codec.int64())
        .config(CONFIG)
        .transport(NettyTransport.builder(NAME, id).listen(address(id)).build())
        .dataDirectory(data.resolve(id.value()))
        .seeds(seeds)
        .attribute("name", "server " + id)
        .clients(Codec.int64())
        .start();
    nodes.put(id, node);
    totals.put(id, total);
    return node;
  }

  RaftNode<Long, Long> node(NodeId id) {
    return requireNonNull(nodes.get(id));
  }

  /** Returns the state of a server. It contains every command that had completed. */
  long total(NodeId id) {
    Total total = requireNonNull(totals.get(id));
    return node(id).read(() -> total.value).join();
  }

  /** Sends the bytes of a remote client's request to the first server. Returns the response. */
  Bytes request(Bytes request) {
    NodeAddress first = NodeAddress.of(address(VOTERS.get(0)));
    try (RawEnd client = RawEnd.connect(new InetSocketAddress(first.host(), first.port()))) {
      return client.askAsClient(NAME, request);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    nodes.values().forEach(RaftNode::close);
  }
}
