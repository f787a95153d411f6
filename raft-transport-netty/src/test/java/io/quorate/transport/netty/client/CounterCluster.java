// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Query;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.TransportListener;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Servers with a counter as their state machine, for the tests of clients. */
final class CounterCluster implements AutoCloseable {
  static final Query<Void, Long> VALUE = Query.of("value", Codec.int64());
  static final Query<Long, Long> TIMES = new Query<>("times", Codec.int64(), Codec.int64());
  /** Adds its argument to the counter while it runs on an executor, and returns the new value. */
  static final Query<Long, Long> BESIDE = new Query<>("beside", Codec.int64(), Codec.int64());

  static final Query<Long, Long> REACHED = new Query<>("reached", Codec.int64(), Codec.int64());

  static final class Counter implements StateMachine<Long, Long> {
    volatile Runnable beforeApply = () -> {};

    private long value;

    @Override
    @SuppressWarnings("NullAway") // A state machine may return null.
    public Long apply(Entry<Long> entry) {
      beforeApply.run();
      if (entry.command() == 0) {
        return null;
      }
      if (entry.command() < 0) {
        throw new IllegalArgumentException("negative");
      }
      value += entry.command();
      return value;
    }

    @Override
    public void validate(Long command) {
      if (command > 1000) {
        throw new IllegalArgumentException("too much");
      }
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

  final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
  private final Map<NodeId, MemoryDisk> disks = new TreeMap<>();
  private final Map<NodeId, MemorySnapshotDisk> snapshots = new TreeMap<>();
  final Map<NodeId, RaftNode<Long, Long>> nodes = new TreeMap<>();
  final Map<NodeId, Counter> counters = new TreeMap<>();
  final Map<NodeId, FaultyStorage> storages = new TreeMap<>();

  final Set<List<NodeId>> links = ConcurrentHashMap.newKeySet();
  RaftConfig config = Steady.CONFIG;

  /** Number of idempotency keys, or 0 for none. */
  int maxKeys;

  /** Starts a cluster that replaces a lost leader by itself. */
  void startWithTimers() throws IOException {
    config = RaftConfig.DEFAULT;
    start();
  }

  void start() throws IOException {
    for (String name : List.of("a", "b", "c")) {
      NodeId id = NodeId.of(name);
      prepare(id);
    }
    Map<NodeId, String> voters = new TreeMap<>();
    addresses.forEach((id, address) -> voters.put(id, address.toString()));
    for (NodeId id : addresses.keySet()) {
      nodes.put(id, builder(id).bootstrap(voters).start());
    }
    Steady.settle(nodes.values());
  }

  /** Starts a server that waits to be added to the cluster. */
  NodeId startWaiting() throws IOException {
    NodeId a = NodeId.of("a");
    NodeId d = NodeId.of("d");
    prepare(d);
    nodes.put(
        d,
        builder(d).seeds(Map.of(a, requireNonNull(addresses.get(a)).toString())).start());
    return d;
  }

  /** Starts a cluster of one server with TLS, and returns its address. */
  String startAlone(NodeId id, Tls tls) throws IOException {
    String address = FreePorts.next().toString();
    nodes.put(
        id,
        RaftNode.builder(new Counter(), Codec.int64())
            .transport(Untimed.transport("cluster", id).listen(address).tls(tls).build())
            .storage(MemoryLogStorage.create())
            .config(Steady.ALONE)
            .clients(Codec.int64())
            .seeds(Map.of(id, address))
            .start());
    return address;
  }

  /** Gives a server an address and empty disks. */
  void prepare(NodeId id) {
    addresses.put(id, FreePorts.next());
    disks.put(id, new MemoryDisk());
    snapshots.put(id, new MemorySnapshotDisk());
  }

  RaftNode.Builder<Long, Long> builder(NodeId self) throws IOException {
    Counter counter = new Counter();
    counters.put(self, counter);
    FaultyStorage storage =
        FaultyStorage.over(MemoryLogStorage.open(requireNonNull(disks.get(self))));
    storages.put(self, storage);
    RaftNode.Builder<Long, Long> builder = RaftNode.builder(counter, Codec.int64());
    if (maxKeys > 0) {
      builder.keys(Codec.int64(), Duration.ofHours(1), maxKeys);
    }
    return builder
        .transport(Untimed.transport("cluster", self)
            .listen(requireNonNull(addresses.get(self)))
            .listener(new TransportListener() {
              @Override
              public void connected(NodeId node, NodeAddress address) {
                links.add(List.of(self, node));
              }
            })
            .build())
        .config(config)
        .storage(storage)
        .snapshots(MemorySnapshotStore.open(requireNonNull(snapshots.get(self))))
        .clients(Codec.int64())
        .changes()
        .watch(REACHED, least -> Optional.of(counter.value).filter(value -> value >= least))
        .queryOn(task -> new Thread(task).start(), BESIDE, more -> {
          requireNonNull(nodes.get(self)).propose(more).join();
          return counter.value;
        })
        .query(VALUE, () -> counter.value)
        .query(TIMES, factor -> factor * counter.value);
  }

  RaftClient<Long, Long> client(NodeId... servers) {
    return client(Await.LIMIT, servers);
  }

  RaftClient<Long, Long> client(Duration timeout, NodeId... servers) {
    return RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(List.of(servers).stream()
            .map(server -> requireNonNull(addresses.get(server)).toString())
            .toList())
        .timeout(timeout)
        .build();
  }

  RaftNode<Long, Long> leader() {
    return Await.value(
            nodes.values(),
            () -> nodes.values().stream()
                .filter(node -> node.status().role() == RaftRole.LEADER)
                .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  @Override
  public void close() {
    Steady.close(nodes.values());
  }
}
