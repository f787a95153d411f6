// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transfers of large snapshots with a limited speed. */
@Tag("slow")
class SnapshotStreamsTest {
  private static final int HUNDRED_KB = 100_000;

  /** A state machine that appends each command to a text. */
  private static final class Text implements StateMachine<String, Integer> {
    private StringBuilder text = new StringBuilder();

    @Override
    public Integer apply(Entry<String> entry) {
      return text.append(entry.command()).length();
    }

    @Override
    public Capture snapshot() {
      byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
      return out -> out.write(bytes);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      text = new StringBuilder(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private static TestCluster<String, Integer, Text> start(
      int chunkBytes, long bytesPerSecond, List<NodeId> designated) {
    SnapshotPolicy policy = SnapshotPolicy.ON_DEMAND.toBuilder()
        .trailingEntries(0)
        .chunkBytes(chunkBytes)
        .maxBytesPerSecond(bytesPerSecond)
        .designated(designated)
        .build();
    RaftConfig config = RaftConfig.builder()
        .electionTimeout(Duration.ofMillis(200))
        .snapshots(policy)
        .build();
    return TestCluster.start(3, 7, config, Text::new, Codec.utf8());
  }

  /** Proposes commands of 100 kB, and takes a snapshot on the leader. */
  private static void fill(TestCluster<String, Integer, Text> cluster, int commands) {
    for (int i = 0; i < commands; i++) {
      cluster.propose("x".repeat(HUNDRED_KB));
    }
    cluster.await(cluster.node(cluster.leader()).snapshot());
  }

  @Test
  @DisplayName("S8: the snapshot of the designated server gives way to one that a follower needs")
  void sharedAndNeeded() {
    NodeId designated = NodeId.of("n1");
    try (TestCluster<String, Integer, Text> cluster =
        start(HUNDRED_KB / 10, HUNDRED_KB, List.of(designated))) {
      while (cluster.leader().equals(designated)) {
        cluster.await(cluster.node(designated).transferLeadership());
      }
      NodeId leader = cluster.leader();
      NodeId follower = cluster.servers().stream()
          .filter(id -> !id.equals(designated) && !id.equals(leader))
          .findAny()
          .orElseThrow();
      for (int i = 0; i < 30; i++) {
        cluster.propose("x".repeat(HUNDRED_KB / 10));
      }
      cluster.settle();
      cluster.await(cluster.node(designated).snapshot());
      cluster.advance(Duration.ofMillis(300));
      cluster.cut(leader, follower);
      for (int i = 0; i < 5; i++) {
        cluster.propose("y".repeat(HUNDRED_KB / 10));
      }
      cluster.await(cluster.node(leader).snapshot());
      cluster.heal();
      cluster.advance(Duration.ofSeconds(20));

      assertThat(cluster.stateMachine(follower).text).hasSize(35 * HUNDRED_KB / 10);
    }
  }

  @Test
  @DisplayName("M16: a new voter that receives a slow snapshot does not count as dead")
  void slowSnapshot() {
    try (TestCluster<String, Integer, Text> cluster =
        start(20 * HUNDRED_KB, 2 * HUNDRED_KB, List.of())) {
      fill(cluster, 20);
      NodeId fourth = cluster.join();

      assertThat(cluster.change(change -> change.addVoter(fourth)).voters()).contains(fourth);
    }
  }

  @Test
  @DisplayName("S7: a new voter continues a snapshot that it has partly received")
  void resumed() {
    try (TestCluster<String, Integer, Text> cluster =
        start(20 * HUNDRED_KB, 2 * HUNDRED_KB, List.of())) {
      fill(cluster, 20);
      NodeId fourth = cluster.join();
      CompletableFuture<ClusterConfiguration> cutOff =
          cluster.node(cluster.leader()).change(change -> change.addVoter(fourth));
      cluster.advance(Duration.ofSeconds(6));
      cluster.isolate(fourth);
      cluster.advance(Duration.ofSeconds(4));
      assertThat(cutOff).isCompletedExceptionally();
      cluster.heal();

      assertThat(cluster.change(change -> change.addVoter(fourth)).voters()).contains(fourth);
    }
  }

  @Test
  @DisplayName("M18: a change does not rely on a disk that is lost while a new voter catches up")
  void diskLostWhileCatchingUp() {
    try (TestCluster<String, Integer, Text> cluster = start(HUNDRED_KB, HUNDRED_KB, List.of())) {
      fill(cluster, 10);
      NodeId leader = cluster.leader();
      List<NodeId> followers =
          cluster.servers().stream().filter(id -> !id.equals(leader)).toList();
      NodeId fourth = cluster.join();
      CompletableFuture<ClusterConfiguration> replaced = cluster
          .node(leader)
          .change(change -> change.addVoter(fourth).remove(leader).remove(followers.get(0)));
      cluster.advance(Duration.ofSeconds(3));
      cluster.crash(followers.get(1));
      cluster.restartWiped(followers.get(1));
      cluster.advance(Duration.ofSeconds(30));

      assertThat(replaced).isCompletedExceptionally();
      assertThat(cluster.node(cluster.leader()).status().configuration().voters())
          .doesNotContain(fourth);
    }
  }
}
