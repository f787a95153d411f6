// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.CompactedException;
import io.quorate.Entry;
import io.quorate.MembershipChangeException;
import io.quorate.OutcomeUnknownException;
import io.quorate.Query;
import io.quorate.RaftConfig;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ReadConsistency;
import io.quorate.ServerReport;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.TransportListener;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Patient;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class RaftClientTest {
  private static final Query<Void, Long> VALUE = Query.of("value", Codec.int64());
  private static final Query<Long, Long> TIMES = new Query<>("times", Codec.int64(), Codec.int64());

  private static final class Counter implements StateMachine<Long, Long> {
    private long value;

    @Override
    @SuppressWarnings("NullAway") // A state machine may return null.
    public Long apply(Entry<Long> entry) {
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

  private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
  private final Map<NodeId, MemoryDisk> disks = new TreeMap<>();
  private final Map<NodeId, MemorySnapshotDisk> snapshots = new TreeMap<>();
  private final Map<NodeId, RaftNode<Long, Long>> nodes = new TreeMap<>();

  private final Set<List<NodeId>> links = ConcurrentHashMap.newKeySet();
  private RaftConfig config = Steady.CONFIG;

  /** Starts a cluster that replaces a lost leader by itself. */
  private void startWithTimers() throws IOException {
    config = RaftConfig.DEFAULT;
    startCluster();
  }

  private void startCluster() throws IOException {
    for (String name : List.of("a", "b", "c")) {
      NodeId id = NodeId.of(name);
      addresses.put(id, FreePorts.next());
      disks.put(id, new MemoryDisk());
      snapshots.put(id, new MemorySnapshotDisk());
    }
    Map<NodeId, String> voters = new TreeMap<>();
    addresses.forEach((id, address) -> voters.put(id, address.toString()));
    for (NodeId id : addresses.keySet()) {
      nodes.put(id, builder(id).bootstrap(voters).start());
    }
    Steady.settle(nodes.values());
  }

  /** Starts a server that waits to be added to the cluster. */
  private NodeId startWaiting() throws IOException {
    NodeId a = NodeId.of("a");
    NodeId d = NodeId.of("d");
    addresses.put(d, FreePorts.next());
    disks.put(d, new MemoryDisk());
    snapshots.put(d, new MemorySnapshotDisk());
    nodes.put(
        d,
        builder(d).seeds(Map.of(a, requireNonNull(addresses.get(a)).toString())).start());
    return d;
  }

  private RaftNode.Builder<Long, Long> builder(NodeId self) throws IOException {
    Counter counter = new Counter();
    return RaftNode.builder(counter, Codec.int64())
        .transport(Patient.transport("cluster", self)
            .listen(requireNonNull(addresses.get(self)))
            .listener(new TransportListener() {
              @Override
              public void connected(NodeId node, NodeAddress address) {
                links.add(List.of(self, node));
              }
            })
            .build())
        .config(config)
        .storage(MemoryLogStorage.open(requireNonNull(disks.get(self))))
        .snapshots(MemorySnapshotStore.open(requireNonNull(snapshots.get(self))))
        .clients(Codec.int64())
        .changes()
        .query(VALUE, () -> counter.value)
        .query(TIMES, factor -> factor * counter.value);
  }

  private RaftClient<Long, Long> client(NodeId... servers) {
    return client(Await.LIMIT, servers);
  }

  private RaftClient<Long, Long> client(Duration timeout, NodeId... servers) {
    return RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(List.of(servers).stream()
            .map(server -> requireNonNull(addresses.get(server)).toString())
            .toList())
        .timeout(timeout)
        .build();
  }

  private RaftNode<Long, Long> leader() {
    return Await.value(
            nodes.values(),
            () -> nodes.values().stream()
                .filter(node -> node.status().role() == RaftRole.LEADER)
                .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  @AfterEach
  void stop() {
    Steady.close(nodes.values());
  }

  @Test
  @DisplayName("a client proposes commands, asks queries, and gets the failures of the application")
  void uses() throws IOException {
    startCluster();
    try (RaftClient<Long, Long> client = client(NodeId.of("b"))) {
      Applied<Long> applied = client.propose(5L).join();
      assertThat(applied.result()).isEqualTo(5);
      assertThat(client.propose(0L).join().result()).isNull();
      assertThat(client.query(VALUE).join()).isEqualTo(5);
      assertThat(client
              .query(TIMES, 3L, ReadConsistency.after(applied), Await.LIMIT)
              .join())
          .isEqualTo(15);
      assertThatThrownBy(() -> client.propose(-1L).join())
          .hasCauseInstanceOf(CommandFailedException.class)
          .hasMessageEndingWith("the state machine could not apply the command: "
              + "java.lang.IllegalArgumentException: negative");
      assertThatThrownBy(() -> client.propose(1001L).join())
          .hasCauseInstanceOf(CommandFailedException.class)
          .hasMessageEndingWith(
              "the command was refused: java.lang.IllegalArgumentException: too much");
      assertThatThrownBy(() -> client.query(Query.of("unknown", Codec.int64())).join())
          .hasMessageContaining("no query \"unknown\"");
    }
  }

  @Test
  @DisplayName("a command that the client cannot encode fails like one that a server refuses")
  void encodesNothing() {
    Codec<Long> broken = Codec.of(
        command -> {
          throw new IllegalStateException("broken codec");
        },
        bytes -> 0L);
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", broken, Codec.int64())
        .servers("127.0.0.1:1")
        .build()) {
      assertThat(client.propose(5L))
          .failsWithin(Duration.ofSeconds(5))
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(CommandFailedException.class)
          .withMessageContaining("broken codec")
          .withRootCauseInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  @DisplayName("commands under way are applied once while one leader after the other is restarted")
  void survivesRestarts() throws IOException {
    startWithTimers();
    try (RaftClient<Long, Long> first = client(NodeId.of("a"));
        RaftClient<Long, Long> second = client(NodeId.of("b"), NodeId.of("c"))) {
      List<CompletableFuture<Applied<Long>>> commands = new ArrayList<>();
      for (int round = 0; round < 4; round++) {
        for (int i = 0; i < 300; i++) {
          commands.add((i % 2 == 0 ? first : second).propose(1L));
        }
        NodeId id = leader().id();
        requireNonNull(nodes.get(id)).close();
        commands.add(first.propose(1L));
        nodes.put(id, builder(id).restart().start());
      }
      commands.forEach(CompletableFuture::join);

      assertThat(second.query(VALUE).join()).isEqualTo(commands.size());
      assertThat(commands.stream().map(command -> command.join().result()).distinct())
          .hasSize(commands.size());
    }
  }

  @Test
  @DisplayName("a client reads the changes, also after its server has ended")
  void readsChanges() throws IOException {
    startWithTimers();
    try (RaftClient<Long, Long> client = client(NodeId.of("a"), NodeId.of("b"))) {
      CompletableFuture<Changes<Long>> first = someChanges(client, 1);
      Applied<Long> applied = client.propose(5L).join();
      assertThat(first.join().entries())
          .singleElement()
          .satisfies(entry -> assertThat(entry.command()).isEqualTo(5))
          .satisfies(entry -> assertThat(entry.index()).isEqualTo(applied.index()))
          .satisfies(entry -> assertThat(entry.term()).isEqualTo(applied.term()));

      assertThatThrownBy(() -> client.propose(-1L).join()).hasMessageContaining("negative");
      leader().close();
      client.propose(7L).join();
      Changes<Long> next = someChanges(client, first.join().next()).join();
      assertThat(next.entries()).extracting(Entry::command).containsExactly(7L);
      assertThat(client.changes(next.next()).join().entries()).isEmpty();
    }
  }

  /** Asks until there is a command. A server answers with none after some seconds. */
  private static CompletableFuture<Changes<Long>> someChanges(
      RaftClient<Long, Long> client, long from) {
    return client
        .changes(from)
        .thenCompose(changes -> changes.entries().isEmpty()
            ? someChanges(client, changes.next())
            : CompletableFuture.completedFuture(changes));
  }

  @Test
  @DisplayName("a client learns that a snapshot has replaced the changes")
  void compactedChanges() throws IOException {
    NodeId a = NodeId.of("a");
    addresses.put(a, FreePorts.next());
    disks.put(a, new MemoryDisk());
    snapshots.put(a, new MemorySnapshotDisk());
    SnapshotPolicy policy = SnapshotPolicy.builder().trailingEntries(0).build();
    nodes.put(
        a,
        builder(a)
            .config(Steady.ALONE.toBuilder().snapshots(policy).build())
            .bootstrap(List.of(a))
            .start());
    try (RaftClient<Long, Long> client = client(a)) {
      client.propose(5L).join();
      long last = client.snapshot(a).join().index();
      Await.until(nodes.values(), () -> leader().status().firstIndex() > last);
      assertThatThrownBy(() -> client.changes(1).join())
          .cause()
          .isInstanceOfSatisfying(
              CompactedException.class, late -> assertThat(late.firstIndex()).isEqualTo(last + 1));
      assertThatThrownBy(() -> client.changes(0).join()).hasMessageContaining("no index 0");
    }
  }

  /** Waits for a round of reports in which no server is late. */
  private static List<RaftStatus> statuses(RaftClient<?, ?> client, int servers) {
    return Await.value(() -> client.reports().join(), reports -> reports.size() >= servers).stream()
        .map(ServerReport::status)
        .toList();
  }

  @Test
  @DisplayName("a client adds and removes members, moves the leadership, and takes snapshots")
  void administers() throws IOException {
    startCluster();
    // A new cluster soon replaces its connections, and that could lose the message of a transfer.
    Steady.close(nodes.values());
    links.clear();
    for (NodeId id : addresses.keySet()) {
      nodes.put(id, builder(id).restart().start());
    }
    Steady.settle(nodes.values());
    // Without a target, d chooses among the voters that it has heard within three heartbeats.
    config = config.toBuilder().heartbeatInterval(Duration.ofSeconds(2)).build();
    NodeId a = NodeId.of("a");
    NodeId d = startWaiting();
    String address = requireNonNull(addresses.get(d)).toString();
    try (RaftClient<Long, Long> client = client(a)) {
      client.propose(5L).join();
      assertThat(client.change(change -> change.addVoter(d, address)).join().voters())
          .contains(d);
      Await.until(nodes.values(), () -> links.size() == 4 * 3);
      Steady.settle(nodes.values());
      assertThat(client.transferLeadership(d).join()).isEqualTo(d);
      Steady.elect(nodes.values());
      assertThat(client.transferLeadership().join()).isNotEqualTo(d);
      Steady.settle(nodes.values());
      EntryId last = client.snapshot(d).join();

      List<RaftStatus> all = statuses(client, 4);
      assertThat(all).extracting(RaftStatus::self).containsExactlyElementsOf(nodes.keySet());
      assertThat(all.get(3).snapshotIndex()).isEqualTo(last.index());

      assertThatThrownBy(
              () -> client.change(change -> change.promote(NodeId.of("e"))).join())
          .hasCauseInstanceOf(MembershipChangeException.class)
          .hasMessageContaining("not a member");
      assertThat(client.change(change -> change.remove(d)).join().members()).hasSize(3);
      Steady.close(List.of(requireNonNull(nodes.get(NodeId.of("b")))));
      assertThat(statuses(client, 2)).extracting(RaftStatus::self).doesNotContain(NodeId.of("b"));
    }
  }

  @Test
  @DisplayName("a client never learns the number of the cluster, which is a secret")
  void numberIsSecret() throws IOException {
    startCluster();
    NodeId a = NodeId.of("a");
    try (RaftClient<Long, Long> client = client(a)) {
      client.propose(5L).join();
      assertThat(requireNonNull(nodes.get(a)).status().configuration().cluster().isKnown())
          .isTrue();
      assertThat(statuses(client, 3))
          .extracting(status -> status.configuration().cluster())
          .containsOnly(ClusterNumber.UNKNOWN);
      assertThat(client.change(change -> change.priority(a, 1)).join().cluster())
          .isEqualTo(ClusterNumber.UNKNOWN);
    }
  }

  @Test
  @DisplayName("a client soon leaves a server that waits to be added, and one that was removed")
  void leavesServersWithoutCluster() throws IOException {
    // A server that kept a request until its own timeout would keep it for ever.
    config = config.toBuilder().requestTimeout(Patient.NEVER).build();
    startCluster();
    NodeId removed = leader().id();
    List<RaftNode<Long, Long>> members =
        nodes.values().stream().filter(node -> !node.id().equals(removed)).toList();
    NodeId member;
    try (RaftClient<Long, Long> client = client(startWaiting(), removed)) {
      assertThat(client.change(change -> change.remove(removed)).join().members())
          .hasSize(2)
          .doesNotContain(removed);
      member = Steady.elect(members).id();
      assertThat(client.propose(5L).join().result()).isEqualTo(5);
    }
    try (RaftClient<Long, Long> client = client(removed, member)) {
      assertThat(client.change(change -> change.priority(member, 1)).join().members())
          .hasSize(2);
    }
  }

  @Test
  @DisplayName("a change whose server is lost has an unknown outcome, and is not repeated")
  void losesServerOfChange() throws IOException {
    startCluster();
    RaftNode<Long, Long> leader = leader();
    NodeId d = NodeId.of("d");
    try (RaftClient<Long, Long> client = client(leader.id())) {
      CompletableFuture<?> change =
          client.change(request -> request.addVoter(d, FreePorts.next().toString()));
      Await.until(nodes.values(), () -> leader.status().configuration().isMember(d));
      leader.close();
      assertThatThrownBy(change::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  @DisplayName("without the certificate of an operator, a client cannot administer")
  void needsPermission(@TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    NodeId a = NodeId.of("a");
    String address = FreePorts.next().toString();
    nodes.put(
        a,
        RaftNode.builder(new Counter(), Codec.int64())
            .transport(Patient.transport("cluster", a)
                .listen(address)
                .tls(authority.issue(directory.resolve("a"), "a"))
                .build())
            .storage(MemoryLogStorage.create())
            .config(Steady.ALONE)
            .clients(Codec.int64())
            .seeds(Map.of(a, address))
            .start());
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(address)
        .timeout(Await.LIMIT)
        .tls(authority.issue(directory.resolve("client"), "quorate:client"))
        .build()) {
      assertThat(client.propose(5L).join().result()).isEqualTo(5);
      assertThat(client.reports().join()).hasSize(1);
      for (CompletableFuture<?> request : List.of(
          client.change(change -> change.priority(a, 1)),
          client.transferLeadership(),
          client.snapshot(a))) {
        assertThatThrownBy(request::join).hasMessageContaining("may not administer");
      }
      assertThatThrownBy(() -> client.changes(1).join())
          .hasMessageContaining("do not let clients read the changes");
    }
  }

  @Test
  @DisplayName("without retries, a command fails after the first attempt")
  @Tag("thorough")
  void withoutRetries() throws IOException {
    startWithTimers();
    NodeId a = NodeId.of("a");
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(requireNonNull(addresses.get(a)).toString())
        .timeout(Duration.ofHours(1))
        .retries(false)
        .build()) {
      client.propose(1L).join();
      requireNonNull(nodes.get(NodeId.of("b"))).close();
      requireNonNull(nodes.get(NodeId.of("c"))).close();
      assertThatThrownBy(() -> client.propose(1L).join())
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(RaftException.class);
    }
  }

  @Test
  @DisplayName(
      "without a server, a request ends at its deadline, and names each server that it has tried")
  void unavailable() {
    NodeId a = NodeId.of("a");
    NodeId b = NodeId.of("b");
    addresses.put(a, FreePorts.next());
    addresses.put(b, FreePorts.next());
    try (RaftClient<Long, Long> client = client(Duration.ofMillis(500), a, b)) {
      // Two requests at the same time could share the servers, and try one each.
      List<Supplier<CompletableFuture<?>>> requests =
          List.of(() -> client.propose(1L), () -> client.query(VALUE));
      for (Supplier<CompletableFuture<?>> request : requests) {
        // A pause of the machine can use up the time of a request before it has tried both servers.
        Throwable failure = Await.value(
            nodes.values(),
            () -> catchThrowable(() -> request.get().join()),
            thrown -> String.valueOf(thrown).split("refuses connections", -1).length > 2);
        assertThat(failure)
            .isInstanceOf(CompletionException.class)
            .hasCauseInstanceOf(UnavailableException.class)
            .hasMessageContainingAll(
                "tried 2 servers",
                addresses.get(a) + " refuses connections",
                addresses.get(b) + " refuses connections",
                "Check these addresses");
      }
    }
  }

  @Test
  @DisplayName("a callback that waits for another request fails at once, and delays nothing")
  void waitingCallback() {
    NodeId missing = NodeId.of("missing");
    addresses.put(missing, FreePorts.next());
    CompletableFuture<Long> waits;
    try (RaftClient<Long, Long> client = client(missing)) {
      // Closing the client ends the first request, on the thread of the client.
      waits = client
          .propose(1L)
          .handle((applied, failure) -> client.propose(2L).join().result());
    }

    assertThat(waits)
        .failsWithin(Await.LIMIT)
        .withThrowableThat()
        .withMessageContaining("use thenCompose instead");
  }

  @Test
  @DisplayName("without TLS, servers refuse clients unless the application allows them")
  void notServed(@TempDir Path directory) throws IOException {
    NodeId a = NodeId.of("a");
    addresses.put(a, FreePorts.next());
    nodes.put(
        a,
        RaftNode.builder(new Counter(), Codec.int64())
            .transport(Patient.transport("cluster", a)
                .listen(requireNonNull(addresses.get(a)))
                .build())
            .storage(MemoryLogStorage.create())
            .snapshots(MemorySnapshotStore.create())
            .bootstrap(List.of(a))
            .start());
    try (RaftClient<Long, Long> client = client(a)) {
      for (CompletableFuture<?> request : List.of(
          client.propose(1L),
          client.change(change -> change.priority(a, 1)),
          client.transferLeadership(),
          client.snapshot(a),
          client.backup(directory.resolve("backup"), a),
          client.spreadLeaders())) {
        assertThatThrownBy(request::join).hasMessageContaining("call RaftNode.Builder.clients");
      }
      assertThat(client.reports().join()).hasSize(1);
    }
  }
}
