// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.model.RaftRole;
import io.quorate.testing.simulation.load.CrowdedCluster.Host;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ManyLeadersTest {
  private static final long SETTLE_NANOS = Duration.ofSeconds(5).toNanos();

  private final CrowdedCluster cluster =
      new CrowdedCluster("leaders", 1, new CrowdedCluster.Shape(3, 12, 1, Duration.ZERO));

  ManyLeadersTest() {
    cluster.start(RaftConfig.DEFAULT);
    cluster.elect(3);
    cluster.runFor(SETTLE_NANOS);
  }

  private List<Long> spreadByPriority() {
    cluster.runFor(SETTLE_NANOS);
    cluster.hosts().get(0).runtime().spreadLeadersByPriority();
    cluster.runFor(SETTLE_NANOS);
    return cluster.hosts().stream()
        .map(host -> host.nodes().stream()
            .filter(node -> node.status().role() == RaftRole.LEADER)
            .count())
        .toList();
  }

  @Test
  @DisplayName(
      "the voters with the next priority share the leaders while the preferred one is down")
  void preferredIsDown() {
    Host preferred = cluster.hosts().get(2);
    for (var node : preferred.nodes()) {
      var _ = node.change(change -> change.priority(preferred.id(), 5));
    }
    assertThat(spreadByPriority()).containsExactly(0L, 0L, 12L);
    cluster.kill(preferred);
    assertThat(spreadByPriority()).containsExactly(6L, 6L);
  }
}
