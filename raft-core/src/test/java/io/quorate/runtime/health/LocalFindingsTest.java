// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.core.api.HealthFacts;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.spi.Unreachable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LocalFindingsTest {
  @Test
  @DisplayName("a server stays live if its log is damaged or it was closed: no restart helps")
  void needsMoreThanRestart() {
    SteppedNode damaged = new SteppedNode(SteppedNode.A).leading();
    damaged.storage.reportDamage(new IOException("entry 7"));
    damaged.workers.runAll();
    assertThat(damaged.node.health().live()).isTrue();
    assertThat(damaged.node.health().findings()).asString().contains("A restart alone does not");

    SteppedNode closed = new SteppedNode(SteppedNode.A);
    closed.node.close();
    assertThat(closed.node.health().live()).isTrue();
    assertThat(closed.node.health().findings()).isEmpty();
  }

  @Test
  @DisplayName("the words of an exception do not decide whether a restart helps")
  void wordsOfAnException() {
    SteppedNode node = new SteppedNode(SteppedNode.A).leading();
    node.storage.failWritesWith(new IOException("install a later release of the driver"));
    node.propose("any");
    node.workers.runAll();
    assertThat(node.node.health().live()).isFalse();
  }

  @Test
  @DisplayName("a failure keeps the remedy of the failure that has caused it")
  void nestedFailure() {
    NodeFailure failure = new NodeFailure("outer", new NodeFailure("inner", Remedy.SAVE_STATE));
    assertThat(NodeFailure.reasonOf(failure).remedy()).isEqualTo(Remedy.SAVE_STATE);
  }

  @Test
  @DisplayName("a failed command is a problem only if its outcome stays open")
  void failedCommand() {
    LocalFindings localFindings = new LocalFindings(
        GroupId.FIRST, 1, TimeUnit.SECONDS.toNanos(10), server -> Unreachable.of("not connected"));
    HealthFacts healthFacts =
        new HealthFacts(Long.MAX_VALUE, 7, Map.of(), Map.of(), List.of(), null, 0, null);
    assertThat(localFindings.isStuck(healthFacts, 7)).isFalse();
    assertThat(localFindings.isStuck(healthFacts, 6 + TimeUnit.SECONDS.toNanos(5)))
        .isFalse();
    assertThat(localFindings.isStuck(healthFacts, 7 + TimeUnit.SECONDS.toNanos(5)))
        .isTrue();
  }

  @Test
  @DisplayName("a finding that quotes an exception ends with one period")
  void quotedException() {
    var findings = new LocalFindings(GroupId.FIRST, 1, 1, _ -> Unreachable.of("not connected"));
    var status = MemberFindingsTest.leader(1);
    for (String reason : List.of("Add it again", "Add it again.")) {
      assertThat(List.of(
              findings.timerFailing(status, reason),
              findings.serviceFailed(status, reason),
              findings.snapshotFailed(status, reason)))
          .allSatisfy(each -> assertThat(each.problem()).endsWith(": Add it again."));
    }
  }

  @Test
  @DisplayName("a server whose disk has failed is not live, and says why")
  void failedDisk() {
    SteppedNode node = new SteppedNode(SteppedNode.A).leading();
    assertThat(node.node.health().live()).isTrue();
    node.storage.failWritesWith(new IOException("no such device"));
    node.propose("any");
    node.workers.runAll();
    Health health = node.node.health();
    assertThat(health.live()).isFalse();
    assertThat(health.findings()).hasSize(1);
    assertThat(health.findings().get(0).toString())
        .startsWith("a has stopped: writing the log failed: java.io.IOException: no such device.")
        .contains("Restart the process.");
  }

  @Test
  @DisplayName("a server that reaches a quorum does not suspect the loss of the majority")
  void connectedQuorum() {
    assertThat(adviceWithout(List.of(C), List.of())).startsWith("A quorum is connected");
    assertThat(adviceWithout(List.of(B, C), List.of())).contains("The majority is lost");
    assertThat(adviceWithout(List.of(C), List.of(B))).contains("The majority is lost");
  }

  private static String adviceWithout(List<NodeId> down, List<NodeId> wiped) {
    var findings = new LocalFindings(
        GroupId.FIRST, 1, 1, id -> down.contains(id) ? Unreachable.of("not connected") : null);
    var facts =
        new HealthFacts(Long.MAX_VALUE, Long.MAX_VALUE, Map.of(), Map.of(), wiped, null, 0, null);
    var status = MemberFindingsTest.leader(ClusterConfiguration.ofVoters(List.of(A, B, C)), 1);
    return requireNonNull(findings.find(status, facts, null, 1, 0, 0)).advice();
  }
}
