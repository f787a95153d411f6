// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The status of a cluster in which two servers say that they lead. */
class SplitBrainTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final List<NodeId> ALL = List.of(A, B, C);

  private static ServerReport report(
      NodeId self, NodeId leader, long term, List<NodeId> voters, Finding... findings) {
    RaftRole role = self.equals(leader) ? RaftRole.LEADER : RaftRole.FOLLOWER;
    ClusterConfiguration members = ClusterConfiguration.ofVoters(voters);
    return new ServerReport(
        new RaftStatus(
            self, role, term, leader, 1, 9, 9, 9, members, 0, 0, false, false, false, 0, List.of(),
            null),
        new Health(true, true, "", List.of(findings)));
  }

  @Test
  @DisplayName("two leaders with a quorum each are a problem, which explains their silence")
  void afterForcedConfiguration() {
    Finding silent = new Finding("no-answer", C, "c has not answered.", "Start it.");
    ClusterStatus status = ClusterStatus.of(
        List.of(report(A, B, 2, ALL), report(B, B, 2, ALL, silent), report(C, C, 70, List.of(C))));

    assertThat(status.findings()).extracting(Finding::kind).containsExactly("two-clusters");
    assertThat(status.toString()).contains("c leads [c]", "b leads [a, b]", "Stop the servers");
    assertThat(status.isHealthy()).isFalse();
  }

  @Test
  @DisplayName("a leader that has not heard of its successor or of its removal is no split brain")
  void deposedLeader() {
    List<NodeId> rest = List.of(B, C);
    ClusterStatus status = ClusterStatus.of(
        List.of(report(A, A, 1, ALL), report(B, B, 2, rest), report(C, B, 2, rest)));

    assertThat(status.findings()).isEmpty();
  }
}
