// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;

/** Servers with real threads on a network in memory. Their disks survive a restart. */
final class ServersInMemory implements AutoCloseable {
  private static final RaftConfig CONFIG =
      RaftConfig.builder().electionTimeout(Duration.ofMillis(300)).build();

  /** A state machine that adds numbers. */
  static final class Sum implements StateMachine<Long, Long> {
    private long sum;

    @Override
    public Long apply(Entry<Long> entry) {
      sum += entry.command();
      return sum;
    }

    long value() {
      return sum;
    }

    @Override
    public Capture snapshot() {
      long captured = sum;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = new DataInputStream(in).readLong();
    }
  }

  private record Disks(MemoryDisk log, MemorySnapshotDisk snapshots) {}

  final MemoryNetwork network = new MemoryNetwork();
  private final Map<NodeId, Disks> disks = new TreeMap<>();
  private final Map<NodeId, RaftServer> running = new TreeMap<>();

  private final List<RaftNode<Long, Long>> created = new ArrayList<>();
  private final RaftConfig config;

  ServersInMemory(Collection<NodeId> ids) throws IOException {
    this(ids, CONFIG);
  }

  /**
   * Starts servers whose leaders stay, even on a slow machine. The first member of a group leads
   * it, until the test transfers the leadership.
   */
  static ServersInMemory withSteadyLeaders(Collection<NodeId> ids) throws IOException {
    return new ServersInMemory(ids, Steady.CONFIG);
  }

  private ServersInMemory(Collection<NodeId> ids, RaftConfig config) throws IOException {
    this.config = config;
    for (NodeId id : ids) {
      start(id);
    }
  }

  /** Starts a server with the data that it had when it was closed. */
  void start(NodeId id) throws IOException {
    Disks own =
        disks.computeIfAbsent(id, key -> new Disks(new MemoryDisk(), new MemorySnapshotDisk()));
    running.put(
        id,
        RaftServer.builder()
            .transport(network.transport(id))
            .storage(MemoryLogStorage.open(own.log))
            .snapshots(MemorySnapshotStore.open(own.snapshots))
            .config(config)
            .start());
  }

  RaftServer get(NodeId id) {
    return requireNonNull(running.get(id));
  }

  /** Creates a group that adds numbers, and returns its nodes in the order of the members. */
  List<RaftNode<Long, Long>> sums(long group, List<NodeId> members) throws IOException {
    List<RaftNode<Long, Long>> nodes = new ArrayList<>();
    for (NodeId id : members) {
      nodes.add(get(id).node(group, new Sum(), Codec.int64()).bootstrap(members).start());
    }
    created.addAll(nodes);
    if (config.equals(Steady.CONFIG)) {
      Steady.elect(nodes.subList(0, 1));
    }
    return nodes;
  }

  @Override
  public void close() {
    if (config.equals(Steady.CONFIG)) {
      deleteGroups();
    }
    running.values().forEach(RaftServer::close);
  }

  /** The last leader of a group would otherwise wait for a successor when it is closed. */
  private void deleteGroups() {
    for (RaftServer server : running.values()) {
      for (long group : List.copyOf(server.groups())) {
        try {
          server.delete(group);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  /** Waits for a condition of these servers. */
  void await(Callable<Boolean> condition) {
    Await.until(this::describe, condition);
  }

  private String describe() {
    return running.values().stream()
            .map(server -> server.id() + ": " + server.health() + "\n")
            .collect(joining())
        + Await.describe(created);
  }

  /** Waits until a group has a leader that has committed its whole log. */
  static <C, R> RaftNode<C, R> leader(List<RaftNode<C, R>> nodes) {
    return Await.value(
            nodes,
            () -> nodes.stream().filter(ServersInMemory::hasCommittedAll).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static boolean hasCommittedAll(RaftNode<?, ?> node) {
    RaftStatus status = node.status();
    return status.role() == RaftRole.LEADER && status.commitIndex() == status.lastIndex();
  }

  /**
   * Changes the members. A pause of the machine can make the new voters miss their turn, and only
   * that refusal is followed by another attempt.
   */
  static <C, R> void change(List<RaftNode<C, R>> nodes, UnaryOperator<MembershipChange> change)
      throws InterruptedException {
    while (true) {
      try {
        leader(nodes).change(change).get();
        return;
      } catch (ExecutionException e) {
        assertThat(e).hasMessageContaining("which do not answer");
      }
    }
  }

  /** Proposes a command on the leader, and returns the result. */
  static <C, R> R propose(List<RaftNode<C, R>> nodes, C command) throws Exception {
    return leader(nodes).propose(command).get().result();
  }
}
