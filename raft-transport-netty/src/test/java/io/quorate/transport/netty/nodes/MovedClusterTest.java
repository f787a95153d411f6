// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.MembershipChangeException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MovedClusterTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final NodeId D = NodeId.of("d");

  private final Map<NodeId, MemoryDisk> disks = new TreeMap<>();
  private final Map<NodeId, RaftNode<String, Integer>> nodes = new TreeMap<>();

  @AfterEach
  void close() {
    Steady.close(nodes.values());
    nodes.clear();
  }

  @Test
  @DisplayName("seams 9: after all servers have moved, the configuration names the new addresses")
  void followsAllServers() throws Exception {
    NodeAddress first = FreePorts.next();
    NodeAddress second = FreePorts.next();
    Map<NodeId, NodeAddress> old = Map.of(A, first, B, second, C, FreePorts.next());
    Map<NodeId, String> voters = new TreeMap<>();
    old.forEach((id, address) -> voters.put(id, address.toString()));
    for (NodeId id : old.keySet()) {
      nodes.put(id, builder(id, old).bootstrap(voters).start());
    }
    leader().propose("before").get(LONG.toSeconds(), TimeUnit.SECONDS);
    close();

    // At two of the old addresses there is another server now. At the third one there is none.
    Map<NodeId, NodeAddress> moved = Map.of(A, second, B, first, C, FreePorts.next());
    for (NodeId id : moved.keySet()) {
      nodes.put(id, builder(id, moved).restart().start());
    }
    RaftNode<String, Integer> leader = leader();
    for (RaftNode<String, Integer> node : nodes.values()) {
      Await.until(nodes.values(), () -> moved.equals(addresses(node)));
    }

    NodeId follower = leader.id().equals(A) ? B : A;
    Map<NodeId, NodeAddress> one = Map.of(follower, requireNonNull(moved.get(follower)));
    NodeAddress addressOfD = FreePorts.next();
    RaftNode<String, Integer> joining = builder(D, one, addressOfD).join().start();
    nodes.put(D, joining);
    assertThat(leader.change(change -> change.addVoter(D)))
        .failsWithin(LONG)
        .withThrowableThat()
        .withCauseInstanceOf(MembershipChangeException.class)
        .withMessageContaining("nobody can connect to d without its address");
    assertThat(leader.change(change -> change.addVoter(D, "d.example")))
        .failsWithin(LONG)
        .withThrowableThat()
        .withMessageContaining("is not host:port");
    leader
        .change(change -> change.addVoter(D, addressOfD.toString()))
        .get(LONG.toSeconds(), TimeUnit.SECONDS);
    long index = leader.propose("after").get(LONG.toSeconds(), TimeUnit.SECONDS).index();
    assertThat(joining.read(() -> true, ReadConsistency.atLeast(index), LONG).join())
        .isTrue();
  }

  @Test
  @DisplayName("the others soon reach a server that starts at another address")
  void followsOneServer() throws Exception {
    Map<NodeId, NodeAddress> old = Map.of(A, FreePorts.next(), B, FreePorts.next());
    Map<NodeId, String> voters = new TreeMap<>();
    old.forEach((id, address) -> voters.put(id, address.toString()));
    for (NodeId id : old.keySet()) {
      nodes.put(id, builder(id, old).bootstrap(voters).start());
    }
    leader().propose("before").get(LONG.toSeconds(), TimeUnit.SECONDS);
    Steady.close(List.of(requireNonNull(nodes.remove(B))));

    NodeAddress elsewhere = FreePorts.next();
    RaftNode<String, Integer> moved =
        builder(B, Map.of(), elsewhere).restart().attribute("http", "b:80").start();
    nodes.put(B, moved);
    long index =
        leader().propose("after").get(LONG.toSeconds(), TimeUnit.SECONDS).index();
    assertThat(moved.read(() -> true, ReadConsistency.atLeast(index), LONG).join())
        .isTrue();
    for (RaftNode<String, Integer> node : nodes.values()) {
      Await.until(nodes.values(), () -> elsewhere.equals(addresses(node).get(B)));
      assertThat(node.status().configuration().member(B).attributes())
          .containsExactly(Map.entry("http", "b:80"));
    }
  }

  private RaftNode<String, Integer> leader() {
    return Steady.settle(nodes.values());
  }

  private static Map<NodeId, NodeAddress> addresses(RaftNode<String, Integer> node) {
    ClusterConfiguration configuration = node.status().configuration();
    Map<NodeId, NodeAddress> addresses = new TreeMap<>();
    for (NodeId id : configuration.members()) {
      addresses.put(id, NodeAddress.of(configuration.member(id).address()));
    }
    return addresses;
  }

  private RaftNode.Builder<String, Integer> builder(NodeId self, Map<NodeId, NodeAddress> all)
      throws IOException {
    return builder(self, all, requireNonNull(all.get(self)));
  }

  private RaftNode.Builder<String, Integer> builder(
      NodeId self, Map<NodeId, NodeAddress> peers, NodeAddress listen) throws IOException {
    NettyTransport transport = Untimed.transport("cluster", self)
        .listen(listen)
        .peers(peers)
        .advertise(listen.toString())
        .build();
    return RaftNode.<String, Integer>builder(entry -> entry.command().length(), Codec.utf8())
        .config(Steady.CONFIG)
        .transport(transport)
        .storage(MemoryLogStorage.open(disks.computeIfAbsent(self, _ -> new MemoryDisk())));
  }
}
