// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static io.quorate.ServersInMemory.leader;
import static io.quorate.ServersInMemory.propose;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Several state machines on the same servers, with real threads. */
@Timeout(120)
@Tag("slow")
class RaftServerTest {
  private static final List<NodeId> IDS = List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"));

  /** Joins words. */
  private static final class Words implements StateMachine<String, String> {
    private final StringBuilder words = new StringBuilder();

    @Override
    public String apply(Entry<String> entry) {
      return words.append(entry.command()).toString();
    }
  }

  private final ServersInMemory servers;

  RaftServerTest() throws IOException {
    servers = new ServersInMemory(IDS);
  }

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  @DisplayName("two state machines of different types run on the same three servers")
  void twoTypes() throws Exception {
    List<RaftNode<Long, Long>> sums = servers.sums(1, IDS);
    List<RaftNode<String, String>> words = new ArrayList<>();
    for (NodeId id : IDS) {
      words.add(
          servers.get(id).node(2, new Words(), Codec.utf8()).bootstrap(IDS).start());
    }

    assertThat(leader(sums).propose(5L).get().result()).isEqualTo(5);
    assertThat(leader(words).propose("x").get().result()).isEqualTo("x");
    assertThat(leader(sums).propose(6L).get().result()).isEqualTo(11);
  }

  @Test
  @DisplayName("a group has one node on each server, until the node is closed")
  void sameGroupTwice() throws Exception {
    RaftServer server = servers.get(IDS.get(0));
    RaftNode<Long, Long> node =
        server.node(1, new ServersInMemory.Sum(), Codec.int64()).bootstrap(IDS).start();
    assertThatThrownBy(() ->
            server.node(1, new ServersInMemory.Sum(), Codec.int64()).restart().start())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("already runs");

    node.close();
    server.node(1, new ServersInMemory.Sum(), Codec.int64()).restart().start();
  }

  @Test
  @DisplayName("G3: a state machine that hangs does not stop the others")
  void hangingStateMachine() throws Exception {
    try (ServersInMemory steady = ServersInMemory.withSteadyLeaders(IDS)) {
      List<RaftNode<Long, Long>> sums = steady.sums(2, IDS);
      propose(sums, 1L);
      CompletableFuture<Long> go = new CompletableFuture<>();
      List<RaftNode<Long, Long>> hanging = new ArrayList<>();
      for (NodeId id : IDS) {
        hanging.add(steady
            .get(id)
            .node(1, entry -> go.join(), Codec.int64())
            .bootstrap(IDS)
            .start());
      }
      try {
        var _ = Steady.elect(hanging).propose(1L);
        assertThat(propose(sums, 5L)).isEqualTo(6);
        assertThat(leader(sums).read(() -> 7).get()).isEqualTo(7);
        leader(sums).snapshot().get();
        leader(sums).transferLeadership(IDS.get(1)).get();
        assertThat(propose(sums, 5L)).isEqualTo(11);
        assertThat(propose(steady.sums(3, IDS), 5L)).isEqualTo(5);
      } finally {
        go.complete(0L);
      }
    }
  }

  @Test
  @DisplayName("silent groups answer at once, and get a new leader when their server ends")
  void silentGroups() throws Exception {
    List<List<RaftNode<Long, Long>>> groups = new ArrayList<>();
    for (int group = 0; group < 100; group++) {
      groups.add(servers.sums(group, IDS));
    }
    for (List<RaftNode<Long, Long>> group : groups) {
      leader(group).propose(1L).get();
    }
    // The leaders stay for several election timeouts, although they send no heartbeats. A stall of
    // the machine causes elections, so the test waits for a time without one.
    List<Long> terms;
    do {
      terms = terms(groups);
      TimeUnit.MILLISECONDS.sleep(1500);
    } while (!terms.equals(terms(groups)));

    servers.get(IDS.get(0)).spreadLeaders();
    servers.await(() -> groups.stream().anyMatch(group -> leads(group.get(0)))
        && groups.stream().anyMatch(group -> leads(group.get(1)))
        && groups.stream().anyMatch(group -> leads(group.get(2))));
    servers.get(IDS.get(0)).close();
    for (List<RaftNode<Long, Long>> group : groups) {
      assertThat(propose(group.subList(1, 3), 1L)).isEqualTo(2);
    }
  }

  private static List<Long> terms(List<List<RaftNode<Long, Long>>> groups)
      throws InterruptedException {
    List<Long> terms = new ArrayList<>();
    for (List<RaftNode<Long, Long>> group : groups) {
      terms.add(leader(group).status().term());
    }
    return terms;
  }

  private static boolean leads(RaftNode<?, ?> node) {
    return node.status().role() == RaftRole.LEADER;
  }
}
