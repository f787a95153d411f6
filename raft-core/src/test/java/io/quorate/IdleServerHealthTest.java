// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static io.quorate.ServersInMemory.change;
import static io.quorate.ServersInMemory.leader;
import static io.quorate.ServersInMemory.propose;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Health of servers with several groups, which are idle and send no heartbeats. */
@Timeout(60)
@Tag("slow")
class IdleServerHealthTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  @Test
  @DisplayName("reports a stopped server once, although several idle groups miss it")
  void stoppedServer() throws Exception {
    try (ServersInMemory servers = new ServersInMemory(List.of(A, B, C))) {
      for (int group = 1; group <= 3; group++) {
        leader(servers.sums(group, List.of(A, B, C)));
      }
      servers.await(() -> List.of(A, B, C).stream()
          .allMatch(id -> servers.get(id).health().toString().equals("live, ready, no findings")));

      servers.get(C).close();
      servers.await(() -> findings(servers).stream()
          .map(Finding::toString)
          .collect(joining("\n"))
          .matches("c has not answered for .*No further server may fail\\."));
      assertThat(servers.get(C).health().ready()).isFalse();

      servers.start(C);
      for (int group = 1; group <= 3; group++) {
        servers
            .get(C)
            .node(group, new ServersInMemory.Sum(), Codec.int64())
            .restart()
            .start();
      }
      servers.await(() -> findings(servers).isEmpty() && servers.get(C).health().ready());
    }
  }

  @Test
  @DisplayName("a witness is ready when it has the log, and has no backlog")
  void witness() throws Exception {
    List<NodeId> ids = List.of(A, B, C);
    try (ServersInMemory servers = new ServersInMemory(ids)) {
      List<RaftNode<Long, Long>> nodes = new ArrayList<>();
      for (NodeId id : List.of(A, B)) {
        nodes.add(servers
            .get(id)
            .node(1, new ServersInMemory.Sum(), Codec.int64())
            .bootstrap(ids)
            .start());
      }
      propose(nodes, 1L);
      long committed = leader(nodes).status().commitIndex();
      RaftNode<Void, Void> witness = servers.get(C).witness(1).bootstrap(ids).start();
      Await.until(witness, () -> witness.health().ready());
      assertThat(witness.status().lastIndex()).isGreaterThanOrEqualTo(committed);
      Await.until(witness, () -> witness.status().commitIndex() >= committed);
      assertThat(witness.metrics().unappliedEntries()).isZero();
      assertThat(witness.metrics().snapshotAge()).isZero();
    }
  }

  @Test
  @DisplayName("a server stays ready if one of its groups removes it")
  void removedGroup() throws Exception {
    List<NodeId> ids = List.of(A, B, C);
    try (ServersInMemory servers = new ServersInMemory(ids)) {
      List<RaftNode<Long, Long>> removing = servers.sums(1, ids);
      leader(servers.sums(2, ids));
      change(removing, change -> change.remove(C));
      servers.await(() -> servers.get(C).health().findings().stream()
          .anyMatch(finding ->
              finding.kind().equals("removed") && finding.advice().contains("no other group")));
      servers.await(() -> servers.get(C).health().ready());
      assertThat(removing.get(2).health().ready()).isFalse();
    }
  }

  private static List<Finding> findings(ServersInMemory servers) {
    return Health.findings(List.of(servers.get(A).health(), servers.get(B).health()));
  }
}
