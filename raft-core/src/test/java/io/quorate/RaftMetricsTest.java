// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static io.quorate.ServersInMemory.leader;
import static io.quorate.ServersInMemory.propose;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The measurements of three servers with real threads. */
@Timeout(120)
class RaftMetricsTest {
  private static final List<NodeId> IDS = List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"));

  @Test
  @DisplayName("each server measures its own work, and all its state machines together")
  void threeServers() throws Exception {
    try (ServersInMemory servers = ServersInMemory.withSteadyLeaders(IDS)) {
      List<RaftNode<Long, Long>> first = servers.sums(1, IDS);
      List<RaftNode<Long, Long>> second = servers.sums(2, IDS);
      propose(second, 1L);
      propose(first, 1L);
      RaftNode<Long, Long> leader = leader(first);
      RaftMetrics before = leader.metrics();
      for (int i = 0; i < 100; i++) {
        leader.propose(1L).get();
      }

      RaftMetrics after = leader.metrics();
      assertThat(after.leading()).isEqualTo(1);
      assertThat(after.leaderless()).isZero();
      assertThat(after.elections().count()).isPositive();
      assertThat(after.commands().total().count() - before.commands().total().count())
          .isEqualTo(100);
      assertThat(after.commands().median())
          .isPositive()
          .isLessThanOrEqualTo(after.commands().p99());
      assertThat(after.syncs().total().count()).isPositive();

      // The log can still grow: a leader appends entries of its own.
      long entries = leader.status().lastIndex();
      for (RaftNode<Long, Long> node : first) {
        servers.await(() -> node.metrics().applied().count() == leader.status().lastIndex());
        servers.await(() -> node.metrics().logEntries() == leader.status().lastIndex());
      }
      servers.await(() -> leader.metrics().followerLag() == 0);

      RaftServer server = servers.get(leader.id());
      RaftMetrics sum = server.metrics();
      assertThat(sum.applied().count()).isGreaterThan(entries);
      assertThat(sum.logEntries()).isGreaterThan(entries);
      assertThat(sum.snapshotAge()).isGreaterThan(Duration.ZERO);
      leader.close();
      assertThat(server.metrics().commands().total().count())
          .isGreaterThanOrEqualTo(sum.commands().total().count());
    }
  }
}
