// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.core.api.HealthFacts;
import io.quorate.model.GroupId;
import io.quorate.runtime.SteppedNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnFindingsTest {
  @ParameterizedTest
  @DisplayName("a restart helps only if it can end in another way")
  @ValueSource(
      strings = {
        "closed",
        "the log is damaged: io.quorate.spi.CorruptLogException: entry 7",
        "stopped before entry 7/2: the cluster uses version 2 of the commands, but this release"
            + " supports only version 1: install a later release",
        "the state machine failed at index 7 (why), but that command was applied before: start this"
            + " server with a release that can apply it"
      })
  void needsMoreThanRestart(String stopReason) {
    assertThat(OwnFindings.mayRestartHelp(stopReason)).isFalse();
  }

  @Test
  @DisplayName("a failed command is a problem only if its outcome stays open")
  void failedCommand() {
    OwnFindings own =
        new OwnFindings(GroupId.FIRST, 1, TimeUnit.SECONDS.toNanos(10), server -> "not connected");
    HealthFacts healthFacts =
        new HealthFacts(Long.MAX_VALUE, 7, Map.of(), Map.of(), List.of(), null, 0);
    assertThat(own.isStuck(healthFacts, 7)).isFalse();
    assertThat(own.isStuck(healthFacts, 6 + TimeUnit.SECONDS.toNanos(5))).isFalse();
    assertThat(own.isStuck(healthFacts, 7 + TimeUnit.SECONDS.toNanos(5))).isTrue();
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
}
