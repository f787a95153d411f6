// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cluster that began with the only seed {@code a} and has grown, and whose seed loses its disk.
 */
@Tag("slow")
class GrownClusterTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration QUICK = Duration.ofMillis(300);

  /** Lets the seed listen as long as it can. It stops when it has learned the cluster's secret. */
  private static final Duration LONG_ELECTION_TIMEOUT = Duration.ofSeconds(3);

  private final Map<NodeId, String> addresses = Map.of(
      A,
      FreePorts.next().toString(),
      B,
      FreePorts.next().toString(),
      C,
      FreePorts.next().toString());
  private final Map<NodeId, RaftServer> servers = new TreeMap<>();
  private final Map<NodeId, MemoryDisk> disks = new TreeMap<>();

  /** The nodes of {@code b}, in the order of their groups. */
  private final List<RaftNode<Long, Long>> members = new ArrayList<>();

  /** The nodes of each running server. */
  private final Map<NodeId, List<RaftNode<Long, Long>>> nodes = new TreeMap<>();

  @AfterEach
  void close() {
    // A leader would try for an election timeout to hand its group over to a closed server.
    nodes.values().forEach(ofServer -> ofServer.forEach(RaftNode::stepDown));
    servers.values().parallelStream().forEach(RaftServer::close);
  }

  private String address(NodeId id) {
    return requireNonNull(addresses.get(id));
  }

  private RaftServer start(NodeId id, Duration timeout) throws IOException {
    return start(id, config(timeout));
  }

  private static RaftConfig config(Duration electionTimeout) {
    return RaftConfig.builder()
        .electionTimeout(electionTimeout)
        .heartbeatInterval(Duration.ofMillis(30))
        .requestTimeout(LONG)
        .build();
  }

  private RaftServer start(NodeId id, RaftConfig config) throws IOException {
    RaftServer server = RaftServer.builder()
        .transport(NettyTransport.builder("cluster", id).listen(address(id)).build())
        .storage(MemoryLogStorage.open(disks.computeIfAbsent(id, _ -> new MemoryDisk())))
        .config(config)
        .seeds(Map.of(A, address(A)))
        .start();
    servers.put(id, server);
    return server;
  }

  private RaftNode<Long, Long> group(NodeId id, long group) throws IOException {
    AtomicLong sum = new AtomicLong();
    StateMachine<Long, Long> counter = entry -> sum.addAndGet(entry.command());
    RaftNode<Long, Long> node =
        requireNonNull(servers.get(id)).node(group, counter, Codec.int64()).start();
    nodes.computeIfAbsent(id, _ -> new ArrayList<>()).add(node);
    return node;
  }

  private void stop(NodeId id) {
    nodes.remove(id);
    requireNonNull(servers.remove(id)).close();
  }

  /** Gives each group the sum 100 and three voters, and then takes the seed and its disk away. */
  private void growAndLoseSeed(int groups) throws IOException {
    growAndLoseSeed(groups, config(QUICK));
  }

  private void growAndLoseSeed(int groups, RaftConfig ofOthers) throws IOException {
    start(A, QUICK);
    for (int group = 0; group < groups; group++) {
      group(A, group).propose(100L).join();
    }
    // With a short election timeout, the leader would give up new voters that answer late.
    stop(A);
    start(A, Steady.CONFIG);
    start(B, ofOthers);
    start(C, ofOthers);
    List<RaftNode<Long, Long>> seeds = new ArrayList<>();
    for (int group = 0; group < groups; group++) {
      seeds.add(group(A, group));
      members.add(group(B, group));
      group(C, group);
    }
    for (RaftNode<Long, Long> seed : seeds) {
      Steady.elect(List.of(seed));
      seed.change(change -> change.addVoter(B, address(B)).addVoter(C, address(C)))
          .join();
    }
    if (!ofOthers.electionTimers()) {
      // Otherwise the seed would hand its groups over, and their new leaders would call it.
      for (int group = 0; group < groups; group++) {
        RaftNode<Long, Long> seed = seeds.get(group);
        Steady.awaitSettled(List.of(seed, members.get(group)));
        seed.stepDown();
        Await.until(seed, () -> seed.status().role() != RaftRole.LEADER);
      }
    }
    stop(A);
    disks.remove(A);
  }

  @Test
  @DisplayName("the seed returns to each group, also to one that it starts late")
  void returns() throws IOException {
    growAndLoseSeed(2);
    start(A, LONG_ELECTION_TIMEOUT);
    for (int group = 1; group >= 0; group--) {
      RaftNode<Long, Long> node = group(A, group);
      Await.until(node, () -> node.status().lastApplied() > 0);
      assertThat(node.propose(1L).join().result()).isEqualTo(101);
    }
  }

  @Test
  @DisplayName("the seed forms no group again whose members are connected and send nothing")
  @Tag("thorough")
  void silentMembers() throws IOException {
    growAndLoseSeed(4, Steady.CONFIG);
    // The survivors restart, and do not start the last group.
    members.clear();
    for (NodeId survivor : List.of(B, C)) {
      stop(survivor);
      start(survivor, Steady.CONFIG);
    }
    for (int group = 0; group < 3; group++) {
      members.add(group(B, group));
      group(C, group);
    }
    start(A, LONG_ELECTION_TIMEOUT);
    RaftNode<Long, Long> first = group(A, 0);
    RaftNode<Long, Long> early = group(A, 1);
    Steady.elect(List.of(members.get(0), first));
    RaftNode<Long, Long> late = group(A, 2);
    RaftNode<Long, Long> onlyStored = group(A, 3);

    // A group that is really new forms, after it has listened at least as long as the others.
    assertThat(group(A, 4).propose(1L).join().result()).isOne();
    assertThat(List.of(early, late, onlyStored))
        .allSatisfy(node -> assertThat(node.status().configuration().voters()).isEmpty());
    Steady.elect(List.of(members.get(2), late));
    assertThat(late.propose(1L).join().result()).isEqualTo(101);
  }

  @Test
  @DisplayName("if the members call too late, both clusters run and report each other")
  void twoClusters() throws IOException {
    growAndLoseSeed(1);
    stop(B);
    stop(C);
    start(A, QUICK);
    RaftNode<Long, Long> second = group(A, 0);
    assertThat(second.propose(1L).join().result()).isOne();

    start(B, QUICK);
    RaftNode<Long, Long> member = group(B, 0);
    for (RaftNode<Long, Long> node : List.of(second, member)) {
      Await.until(
          node,
          () -> node.health().findings().stream()
              .map(Finding::kind)
              .anyMatch("two-clusters"::equals));
    }
    assertThat(second.propose(1L).join().result()).isEqualTo(2);
  }
}
