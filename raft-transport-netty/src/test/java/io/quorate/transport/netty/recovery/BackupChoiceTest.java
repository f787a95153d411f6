// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The client's choice of the server for a backup. Only the leader a knows of differences. */
class BackupChoiceTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  private static ServerReport report(NodeId self, NodeId... differing) {
    RaftRole role = self.equals(A) ? RaftRole.LEADER : RaftRole.FOLLOWER;
    ClusterConfiguration all = ClusterConfiguration.ofVoters(List.of(A, B, C));
    List<Finding> findings = Stream.of(differing)
        .map(server -> new Finding("state-differs", server, "", ""))
        .toList();
    return new ServerReport(
        new RaftStatus(
            self, role, 1, A, 1, 9, 9, 9, all, 0, 0, false, false, false, 0, List.of(), null),
        new Health(true, true, "", findings));
  }

  /** Returns the report of a server that stores no further commands, for this reason. */
  private static ServerReport storesNothing(NodeId self, long applied, String kind) {
    RaftRole role = self.equals(A) ? RaftRole.LEADER : RaftRole.FOLLOWER;
    ClusterConfiguration all = ClusterConfiguration.ofVoters(List.of(A, B, C));
    return new ServerReport(
        new RaftStatus(
            self, role, 1, A, 1, 9, 9, applied, all, 0, 0, false, false, true, 0, List.of(), null),
        new Health(true, false, "", List.of(new Finding(kind, self, "", ""))));
  }

  @Test
  @DisplayName("if all servers have lost their files, asks them in the usual order")
  void allFilesGone() {
    assertThat(BackupDownload.choose(List.of(
            storesNothing(A, 9, "files-gone"),
            storesNothing(B, 7, "files-gone"),
            storesNothing(C, 8, "files-gone"))))
        .containsExactly(C, B, A);
  }

  @Test
  @DisplayName("asks a server without its files or with a full disk last")
  void someFilesGone() {
    assertThat(BackupDownload.choose(List.of(
            report(A), storesNothing(B, 9, "files-gone"), storesNothing(C, 9, "disk-full"))))
        .containsExactly(A, B, C);
  }

  @Test
  @DisplayName("leaves out a server that differs from the majority, although it does not know that")
  void outvoted() {
    assertThat(BackupDownload.choose(List.of(report(A, B), report(B), report(C))))
        .containsExactly(C, A);
  }

  @Test
  @DisplayName("does not trust a leader from which the majority differs")
  void noMajorityWithLeader() {
    assertThat(BackupDownload.choose(List.of(report(A, B, C), report(B), report(C))))
        .containsExactly(B, C, A);
  }
}
