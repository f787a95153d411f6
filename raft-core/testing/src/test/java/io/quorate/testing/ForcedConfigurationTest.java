// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two of five servers continue with a forced configuration. The others may still be running. */
@Tag("slow")
class ForcedConfigurationTest {
  private final TestCluster<Long, Long, Sum> cluster =
      TestCluster.start(5, 11, Sum::correct, Codec.int64());

  private final NodeId first = cluster.leader();
  private final List<NodeId> others =
      cluster.servers().stream().filter(id -> !id.equals(first)).toList();
  private final NodeId survivor = others.get(0);
  private final List<NodeId> lost = others.subList(1, 4);

  @AfterEach
  void close() {
    cluster.close();
  }

  private long add(NodeId node, long amount) {
    return cluster.await(cluster.node(node).propose(amount)).result();
  }

  private void force() {
    cluster.crash(first);
    cluster.forceConfiguration(first, List.of(first, survivor));
    cluster.restart(first);
  }

  @Test
  @DisplayName("a survivor follows the forced configuration, and ignores the servers left out")
  void survivorFollows() {
    cluster.propose(1L);
    cluster.settle();
    lost.forEach(cluster::crash);
    cluster.advance(Duration.ofSeconds(5));
    force();
    cluster.propose(10L);
    NodeId leader = cluster.leader();
    assertThat(cluster.node(leader).status().configuration().voters())
        .containsExactlyInAnyOrder(first, survivor);

    // The lost servers return. They are a majority of the earlier configuration.
    lost.forEach(cluster::restart);
    cluster.advance(Duration.ofSeconds(10));
    assertThat(add(leader, 100)).isEqualTo(111);
    for (NodeId node : List.of(first, survivor)) {
      cluster.crash(node);
      cluster.restart(node);
      cluster.advance(Duration.ofSeconds(10));
      assertThat(cluster.node(node).status().configuration().voters()).hasSize(2);
    }
    for (NodeId node : lost) {
      assertThat(cluster.node(node).status().configuration().voters()).hasSize(5);
      assertThat(cluster.stateMachine(node).state().value()).isEqualTo(1);
    }
  }

  @Test
  @DisplayName("a server that hears the leader of the earlier configuration stays with it")
  void runningMajority() {
    cluster.propose(1L);
    cluster.isolate(first);
    cluster.advance(Duration.ofSeconds(5));
    force();
    cluster.heal();
    cluster.advance(Duration.ofSeconds(20));

    assertThat(cluster.node(first).status().leader()).isNull();
    NodeId leader = requireNonNull(cluster.node(survivor).status().leader());
    assertThat(add(leader, 10)).isEqualTo(11);
    assertThat(cluster.node(survivor).status().configuration().voters()).hasSize(5);
  }
}
