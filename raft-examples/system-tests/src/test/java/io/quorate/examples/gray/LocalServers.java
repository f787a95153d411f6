// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/** Servers in this process, with real sockets and logs in memory. They end with the process. */
final class LocalServers {
  static final Bytes SMALL = costing(0);

  final List<RaftNode<Bytes, Long>> nodes = new CopyOnWriteArrayList<>();
  private final Map<NodeId, String> members = new TreeMap<>();
  private final List<Integer> ports = new ArrayList<>();
  private final LongAdder slowCalls = new LongAdder();
  private final LongAdder slowNanos = new LongAdder();

  /** Reserves the addresses, and starts no server yet. */
  LocalServers(int count) {
    for (int i = 0; i < count; i++) {
      ports.add(LoopbackPorts.reserve());
      members.put(id(i), "127.0.0.1:" + port(i));
    }
    Recorder.repeat(1_000, this::logStatus);
  }

  /** Logs the leader and the term, and the applied, the committed and the last index. */
  private void logStatus() {
    System.err.println(System.currentTimeMillis() + " "
        + nodes.stream()
            .map(RaftNode::status)
            .map(status -> status.leader() + "@" + status.term() + " " + status.lastApplied() + "/"
                + status.commitIndex() + "/" + status.lastIndex())
            .toList());
  }

  /** Returns a command for which each state machine needs this time. */
  static Bytes costing(int millis) {
    return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(millis).array());
  }

  static NodeId id(int server) {
    return NodeId.of("n" + (server + 1));
  }

  int port(int server) {
    return ports.get(server);
  }

  /** Puts a proxy in front of each server. Call it before any starts. */
  void separateBy(Duration roundTrip) throws IOException {
    for (int i = 0; i < ports.size(); i++) {
      members.put(id(i), TcpProxy.to(port(i)).roundTrip(roundTrip).address());
    }
  }

  /** Returns the builder of a server for several groups. */
  RaftServer.Builder server(int server) {
    return RaftServer.builder()
        .transport(transport(server))
        .storage(MemoryLogStorage.create())
        .seeds(members);
  }

  /** Starts so many further servers for one group. */
  LocalServers start(int count, UnaryOperator<RaftNode.Builder<Bytes, Long>> settings)
      throws IOException {
    for (int i = 0; i < count; i++) {
      nodes.add(settings
          .apply(RaftNode.builder(machine(), Codec.bytes())
              .transport(transport(nodes.size()))
              .storage(MemoryLogStorage.create())
              .clients(Codec.int64())
              .bootstrap(members))
          .start());
    }
    return this;
  }

  private NettyTransport transport(int server) {
    return NettyTransport.builder(Cluster.NAME, id(server))
        .listen("127.0.0.1:" + port(server))
        .advertise(members.get(id(server)))
        .build();
  }

  /** Waits until the first server leads, and all serve commands. */
  LocalServers awaitService() {
    nodes.forEach(node -> node.propose(SMALL, Await.LIMIT).join());
    Await.until(() ->
        nodes.get(0).transferLeadership(id(0)).handle((leader, e) -> e == null).join());
    return this;
  }

  StateMachine<Bytes, Long> machine() {
    return entry -> {
      int millis = entry.command().asByteBuffer().getInt();
      if (millis > 0) {
        long start = System.nanoTime();
        pauseUntil(start + TimeUnit.MILLISECONDS.toNanos(millis));
        slowNanos.add(System.nanoTime() - start);
        slowCalls.increment();
      }
      return entry.index();
    };
  }

  /** Returns how many of the slow commands a state machine can really apply in a second. */
  double capacity() {
    return 1e9 * slowCalls.sum() / slowNanos.sum();
  }

  /** Returns the largest number of entries that a server has appended and not applied. */
  long backlog() {
    return nodes.stream()
        .map(RaftNode::status)
        .mapToLong(status -> status.lastIndex() - status.lastApplied())
        .max()
        .orElseThrow();
  }

  /** Returns a client that has a session. */
  static RaftClient<Bytes, Long> client(int port) {
    RaftClient<Bytes, Long> client = RaftClient.builder(Cluster.NAME, Codec.bytes(), Codec.int64())
        .servers("127.0.0.1:" + port)
        .build();
    client.propose(SMALL, Await.LIMIT).join();
    return client;
  }

  static void pauseUntil(long nanoTime) {
    while (nanoTime - System.nanoTime() > 0) {
      LockSupport.parkNanos(nanoTime - System.nanoTime());
    }
  }
}
