// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.Diagnosis;
import io.quorate.cli.status.GroupsStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.overview.Overview;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The status of a cluster in which two servers say that they lead. */
class SplitBrainTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final List<NodeId> ALL = List.of(A, B, C);

  private static ServerReport report(
      NodeId self, @Nullable NodeId leader, long term, List<NodeId> voters, Finding... findings) {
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
        List.of(report(A, B, 2, ALL), report(B, B, 2, ALL, silent), report(C, C, 70, List.of(C))),
        Map.of());

    assertThat(status.findings()).extracting(Finding::kind).containsExactly("two-clusters");
    assertThat(status.text().toString())
        .contains("c leads [c]", "b leads [a, b]", "Stop the servers");
    assertThat(status.isHealthy()).isFalse();
  }

  @Test
  @DisplayName("a leader that has not heard of its successor or of its removal is no split brain")
  void deposedLeader() {
    List<NodeId> rest = List.of(B, C);
    ClusterStatus status = ClusterStatus.of(
        List.of(report(A, A, 1, ALL), report(B, B, 2, rest), report(C, B, 2, rest)), Map.of());

    assertThat(status.findings()).isEmpty();
  }

  @Test
  @DisplayName(
      "a finding of two clusters comes first, and nobody is told to start a running server")
  void oldClusterBesideRestored() {
    Finding silent = new Finding("no-answer", A, "a has not answered.", "Start it.");
    Finding clock = new Finding("clock", B, "The clock is wrong.", "Set it.");
    Finding two = new Finding("two-clusters", A, "There are two.", "Stop one.");
    ClusterStatus status = ClusterStatus.of(
        List.of(
            report(A, A, 70, List.of(A)),
            report(B, B, 2, ALL, silent, clock, two),
            report(C, B, 2, ALL)),
        Map.of());

    assertThat(status.findings()).containsExactly(two, clock);
  }

  @Test
  @DisplayName("one cut link is one finding")
  void cutLink() {
    Finding cut = new Finding("unreachable", C, "a cannot connect to c.", "Check the network.");
    Finding none = new Finding("no-leader", C, "c knows no leader.", "Start the missing servers.");
    List<ServerReport> others = List.of(report(B, A, 2, ALL), report(C, null, 2, ALL, none));

    assertThat(Diagnosis.of(with(report(A, A, 2, ALL, cut), others), Map.of()))
        .containsExactly(cut);
    assertThat(Diagnosis.of(with(report(A, A, 2, ALL), others), Map.of()))
        .extracting(Finding::advice)
        .containsExactly("a leads a quorum. Check the network between it and c.");
  }

  @Test
  @DisplayName("a member that does not answer is a problem, even if the leader sees none")
  void silentMember() {
    ClusterStatus status = ClusterStatus.of(
        List.of(report(A, A, 2, ALL), report(B, A, 2, ALL)),
        Map.of(C, Unreachable.of("c:1 does not answer")));

    assertThat(status.isHealthy()).isFalse();
    assertThat(status.text().toString())
        .contains("c does not answer this command (c:1 does not answer)");
  }

  @Test
  @DisplayName("a server that one group has removed may still vote in another")
  void removedFromOneGroup() {
    Finding none = new Finding("no-leader", C, "c knows no leader.", "Start the missing servers.");
    List<ServerReport> reports =
        List.of(report(A, A, 2, List.of(A)), report(C, null, 2, ALL, none));

    assertThat(Diagnosis.of(reports, Map.of()))
        .singleElement()
        .asString()
        .contains("no other group");
  }

  @Test
  @DisplayName("the summary counts a degraded group, which changes no exit code")
  void degradedGroup() {
    Finding degraded = new Finding("degraded", A, "a was paused.", "Look at it.");
    Overview overview = new Overview(
        new TreeMap<>(Map.of(GroupId.FIRST, List.of(report(A, A, 2, List.of(A), degraded)))),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeSet<>());
    GroupsStatus status = new GroupsStatus(overview, false);

    assertThat(status.text().toString()).contains("1 with problems").doesNotContain("No problems");
    assertThat(status.isHealthy()).isTrue();
  }

  private static List<ServerReport> with(ServerReport first, List<ServerReport> others) {
    return Stream.concat(Stream.of(first), others.stream()).toList();
  }
}
