// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.MembershipChangeException;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.client.CounterCluster.Counter;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The requests of an operator through a client, with real servers. */
@Timeout(120)
@Tag("slow")
class ClientAdministrationTest {
  private final CounterCluster cluster = new CounterCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  @DisplayName("a client adds and removes members, moves the leadership, and takes snapshots")
  void administers() throws IOException {
    cluster.start();
    // A new cluster soon replaces its connections, and that could lose the message of a transfer.
    Steady.close(cluster.nodes.values());
    cluster.links.clear();
    for (NodeId id : cluster.addresses.keySet()) {
      cluster.nodes.put(id, cluster.builder(id).restart().start());
    }
    Steady.settle(cluster.nodes.values());
    // Without a target, d chooses among the voters that it has heard within three heartbeats.
    cluster.config =
        cluster.config.toBuilder().heartbeatInterval(Duration.ofSeconds(2)).build();
    NodeId a = NodeId.of("a");
    NodeId d = cluster.startWaiting();
    String address = requireNonNull(cluster.addresses.get(d)).toString();
    try (RaftClient<Long, Long> client = cluster.client(a)) {
      client.propose(5L).join();
      assertThat(client.change(change -> change.addVoter(d, address)).join().voters())
          .contains(d);
      Await.until(cluster.nodes.values(), () -> cluster.links.size() == 4 * 3);
      Steady.settle(cluster.nodes.values());
      assertThat(client.transferLeadership(d).join()).isEqualTo(d);
      Steady.elect(cluster.nodes.values());
      assertThat(client.transferLeadership().join()).isNotEqualTo(d);
      Steady.settle(cluster.nodes.values());
      EntryId last = client.snapshot(d).join();

      List<RaftStatus> all = statuses(client, 4);
      assertThat(all)
          .extracting(RaftStatus::self)
          .containsExactlyElementsOf(cluster.nodes.keySet());
      assertThat(all.get(3).snapshotIndex()).isEqualTo(last.index());

      assertThatThrownBy(
              () -> client.change(change -> change.promote(NodeId.of("e"))).join())
          .hasCauseInstanceOf(MembershipChangeException.class)
          .hasMessageContaining("not a member");
      assertThat(client.change(change -> change.remove(d)).join().members()).hasSize(3);
      Steady.close(List.of(requireNonNull(cluster.nodes.get(NodeId.of("b")))));
      assertThat(statuses(client, 2)).extracting(RaftStatus::self).doesNotContain(NodeId.of("b"));
    }
  }

  @Test
  @DisplayName("a client never learns the cluster secret")
  void numberIsSecret() throws IOException {
    cluster.start();
    NodeId a = NodeId.of("a");
    try (RaftClient<Long, Long> client = cluster.client(a)) {
      client.propose(5L).join();
      assertThat(requireNonNull(cluster.nodes.get(a))
              .status()
              .configuration()
              .cluster()
              .isKnown())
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
    cluster.config = cluster.config.toBuilder().requestTimeout(Untimed.NEVER).build();
    cluster.start();
    NodeId removed = cluster.leader().id();
    List<RaftNode<Long, Long>> members = cluster.nodes.values().stream()
        .filter(node -> !node.id().equals(removed))
        .toList();
    NodeId member;
    try (RaftClient<Long, Long> client = cluster.client(cluster.startWaiting(), removed)) {
      assertThat(client.change(change -> change.remove(removed)).join().members())
          .hasSize(2)
          .doesNotContain(removed);
      member = Steady.elect(members).id();
      assertThat(client.propose(5L).join().result()).isEqualTo(5);
    }
    try (RaftClient<Long, Long> client = cluster.client(removed, member)) {
      assertThat(client.change(change -> change.priority(member, 1)).join().members())
          .hasSize(2);
    }
  }

  @Test
  @DisplayName("a change whose server is lost has an unknown outcome, and is not repeated")
  void losesServerOfChange() throws IOException {
    cluster.start();
    RaftNode<Long, Long> leader = cluster.leader();
    NodeId d = NodeId.of("d");
    try (RaftClient<Long, Long> client = cluster.client(leader.id())) {
      CompletableFuture<?> change =
          client.change(request -> request.addVoter(d, FreePorts.next().toString()));
      Await.until(cluster.nodes.values(), () -> leader.status().configuration().isMember(d));
      leader.close();
      assertThatThrownBy(change::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  @DisplayName("without the certificate of an operator, a client cannot administer")
  void needsPermission(@TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    NodeId a = NodeId.of("a");
    String address = cluster.startAlone(a, authority.issue(directory.resolve("a"), "a"));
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
  @DisplayName("without TLS, servers refuse clients unless the application allows them")
  void notServed(@TempDir Path directory) throws IOException {
    NodeId a = NodeId.of("a");
    cluster.addresses.put(a, FreePorts.next());
    cluster.nodes.put(
        a,
        RaftNode.builder(new Counter(), Codec.int64())
            .transport(Untimed.transport("cluster", a)
                .listen(requireNonNull(cluster.addresses.get(a)))
                .build())
            .storage(MemoryLogStorage.create())
            .snapshots(MemorySnapshotStore.create())
            .bootstrap(List.of(a))
            .start());
    try (RaftClient<Long, Long> client = cluster.client(a)) {
      assertThatThrownBy(client.propose(1L)::join)
          .hasMessageContaining("call RaftNode.Builder.clients");
      for (CompletableFuture<?> request : List.of(
          client.change(change -> change.priority(a, 1)),
          client.transferLeadership(),
          client.snapshot(a),
          client.backup(directory.resolve("backup"), a),
          client.spreadLeaders())) {
        assertThatThrownBy(request::join).hasMessageContaining("set openAdministration");
      }
      assertThat(client.reports().join()).hasSize(1);
    }
  }

  /** Waits for a round of reports in which no server is late. */
  private static List<RaftStatus> statuses(RaftClient<?, ?> client, int servers) {
    return Await.value(() -> client.reports().join(), reports -> reports.size() >= servers).stream()
        .map(ServerReport::status)
        .toList();
  }
}
