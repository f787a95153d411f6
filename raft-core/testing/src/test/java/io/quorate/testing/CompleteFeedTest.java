// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every command that the cluster has applied can be read from the change feed. */
@Tag("slow")
class CompleteFeedTest {
  private static TestCluster<String, Integer, StateMachine<String, Integer>> start(
      RaftConfig config) {
    return TestCluster.start(
        1,
        1,
        config,
        () -> entry -> {
          if (entry.command().isEmpty()) {
            throw new IllegalArgumentException("empty");
          }
          return entry.command().length();
        },
        Codec.utf8());
  }

  @Test
  @DisplayName("failed commands hide no earlier ones")
  void afterFailures() {
    try (var cluster = start(RaftConfig.DEFAULT)) {
      RaftNode<String, Integer> node = cluster.node(cluster.leader());
      for (int i = 0; i < 520; i++) {
        cluster.propose("good");
        cluster.await(node.propose("").handle((applied, failure) -> 0));
      }
      assertThat(cluster.await(node.changes(1)).entries())
          .extracting(Entry::command)
          .hasSize(520)
          .containsOnly("good");
    }
  }

  @Test
  @DisplayName("an answer may be larger than the memory for waiting requests")
  void largeAnswers() {
    RaftConfig config =
        RaftConfig.builder().maxCommandBytes(4000).maxPendingBytes(4096).build();
    try (var cluster = start(config)) {
      RaftNode<String, Integer> node = cluster.node(cluster.leader());
      for (int commands = 1; commands <= 3; commands++) {
        cluster.propose("x".repeat(3900));
        assertThat(cluster.await(node.changes(1)).entries()).hasSize(commands);
      }
    }
  }
}
