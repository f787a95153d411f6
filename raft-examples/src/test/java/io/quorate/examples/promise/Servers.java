// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Servers in this process, with real sockets and files. */
public final class Servers implements AutoCloseable {
  /** Name of the cluster. The client of the counter expects this one. */
  static final String CLUSTER = "counter";

  /** No pause of a busy machine ends a leadership, or lets the leader give up a change. */
  static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofSeconds(20))
      .maxWriteStall(Duration.ofSeconds(20))
      .requestTimeout(Duration.ofMinutes(1))
      .heartbeatInterval(Duration.ofMillis(20))
      .build();

  /** Settings of a server that soon gives up waiting for a leader. */
  static final RaftConfig HASTY =
      CONFIG.toBuilder().electionTimeout(Duration.ofMillis(200)).build();

  private final Path data;
  private final Supplier<RaftNode.Builder<Long, Long>> application;
  private final Map<String, RaftNode<Long, Long>> nodes = new TreeMap<>();
  private final Map<String, String> addresses = new TreeMap<>();

  /** Creates a cluster without servers, whose data directories will be in {@code data}. */
  public Servers(Path data, Supplier<RaftNode.Builder<Long, Long>> application) {
    this.data = data;
    this.application = application;
  }

  /** Starts a server and returns its address. The first one forms the cluster, and others wait. */
  public String start(String id) throws IOException {
    return start(id, CONFIG);
  }

  String start(String id, RaftConfig config) throws IOException {
    addresses.put(id, LoopbackPorts.reserveAddress());
    var node = builder(id).config(config);
    nodes.put(id, (nodes.isEmpty() ? node.bootstrap(List.of(NodeId.of(id))) : node.join()).start());
    if (nodes.size() == 1) {
      node(id).campaign();
    }
    return address(id);
  }

  /** Restarts the last running server with short timers, so that it soon gives up its majority. */
  void restartAlone(String id) throws IOException {
    node(id).stepDown(); // Otherwise it would wait for a successor.
    node(id).close();

    nodes.put(id, builder(id).config(HASTY).restart().start());
  }

  private RaftNode.Builder<Long, Long> builder(String id) {
    var transport =
        NettyTransport.builder(CLUSTER, NodeId.of(id)).trustedNetwork().listen(address(id));
    addresses.forEach((peer, address) -> transport.peer(NodeId.of(peer), address));
    return application.get().transport(transport.build()).dataDirectory(data.resolve(id));
  }

  RaftNode<Long, Long> node(String id) {
    return requireNonNull(nodes.get(id));
  }

  String address(String id) {
    return requireNonNull(addresses.get(id));
  }

  @Override
  public void close() {
    nodes.values().forEach(RaftNode::close);
  }
}
