// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static io.quorate.ServersInMemory.change;
import static io.quorate.ServersInMemory.leader;
import static io.quorate.ServersInMemory.propose;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Groups that are deleted, and new groups and replicas with their numbers. */
@Timeout(60)
@Tag("slow")
class DeletedGroupTest {
  private static final long GROUP = 7;
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final List<NodeId> IDS = List.of(A, B, C);

  private final ServersInMemory servers;

  DeletedGroupTest() throws IOException {
    servers = new ServersInMemory(IDS);
  }

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  @DisplayName("after a group was deleted on all servers, its number belongs to a new group")
  void sameNumberAgain() throws Exception {
    for (long round = 1; round <= 3; round++) {
      List<RaftNode<Long, Long>> nodes = servers.sums(GROUP, IDS);
      assertThat(propose(nodes, round)).isEqualTo(round);
      leader(nodes).snapshot().get();
      for (NodeId id : IDS) {
        servers.get(id).delete(GROUP);
        assertThat(servers.get(id).groups()).isEmpty();
      }
    }
  }

  @Test
  @DisplayName("G6: a new group does not mix with an old one that other servers still have")
  void oldGroupElsewhere() throws Exception {
    List<RaftNode<Long, Long>> old = servers.sums(GROUP, IDS);
    propose(old, 5L);
    servers.await(() ->
        old.stream().allMatch(node -> node.status().configuration().member(A).isDiskKnown()));
    servers.get(A).delete(GROUP);

    List<RaftNode<Long, Long>> fresh = servers.sums(GROUP, List.of(A));
    List<RaftNode<Long, Long>> others = old.subList(1, 3);
    for (long i = 1; i <= 10; i++) {
      assertThat(propose(fresh, 1L)).isEqualTo(i);
      assertThat(propose(others, 1L)).isEqualTo(5 + i);
    }
  }

  @Test
  @DisplayName("a replica leaves a busy group, is deleted, and returns with an empty log")
  void replicaMoves() throws Exception {
    List<RaftNode<Long, Long>> nodes = servers.sums(GROUP, IDS);
    List<RaftNode<Long, Long>> others = nodes.subList(1, 3);
    for (int round = 0; round < 5; round++) {
      change(nodes, change -> change.remove(A));
      for (int i = 0; i < 100; i++) {
        var _ = leader(others).propose(1L);
      }
      servers.get(A).delete(GROUP);
      assertThat(servers.get(A).groups()).isEmpty();

      ServersInMemory.Sum sum = new ServersInMemory.Sum();
      RaftNode<Long, Long> joining =
          servers.get(A).node(GROUP, sum, Codec.int64()).join().start();
      nodes = List.of(joining, others.get(0), others.get(1));
      change(nodes, change -> change.addVoter(A));
      long expected = propose(nodes, 0L);
      assertThat(expected).isPositive();
      assertThat(joining.read(sum::value).get()).isEqualTo(expected);
    }
  }
}
