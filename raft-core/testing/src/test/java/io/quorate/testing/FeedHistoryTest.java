// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The change feed of a database while its members change. */
@Tag("slow")
class FeedHistoryTest {
  private static final int COMMANDS = 30;

  private final SnapshotPolicy.Builder policy =
      SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(5);
  private final Path home;

  FeedHistoryTest(@TempDir Path home) {
    this.home = home;
  }

  @ParameterizedTest(name = "the copy is stored: {0}")
  @ValueSource(booleans = {true, false})
  void additionsLeaveTheOtherFeedsWholeAlsoAfterARestart(boolean isStored) {
    try (var cluster = start(policy)) {
      List<NodeId> founders = List.copyOf(cluster.servers());
      founders.forEach(id -> cluster.stateMachine(id).wrapsCaptures = isStored);
      assertThat(cluster.stateMachine(add(cluster)).restores).isOne();
      assertThat(cluster.stateMachine(add(cluster)).restores).isOne();
      assertWholeFeeds(cluster, founders);

      founders.forEach(cluster::crash);
      founders.forEach(cluster::restart);
      cluster.settle();
      assertWholeFeeds(cluster, founders);
    }
  }

  @Test
  void aDesignatedLeaderDoesNotCompactTheLogsOfTheOthers() {
    try (var cluster =
        start(policy.designated(List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"))))) {
      List<NodeId> founders = List.copyOf(cluster.servers());
      assertThat(policy.build().designated()).isEqualTo(founders);
      add(cluster);
      assertWholeFeeds(cluster, founders);
    }
  }

  @Test
  void additionsPostponeLogCompactionByOneIntervalAtMost() {
    try (var cluster = start(policy.everyEntries(100))) {
      for (int round = 0; round < 2; round++) {
        long first = firstIndex(cluster);
        add(cluster);
        propose(cluster, 50);
        add(cluster);
        assertThat(firstIndex(cluster)).isEqualTo(first);

        propose(cluster, 60);
        assertThat(firstIndex(cluster)).isGreaterThan(first);
      }
      assertThat(cluster.stateMachine(cluster.leader()).captures)
          .as("a kept capture for each member")
          .isEqualTo(4);
    }
  }

  @Test
  void anIdleGroupStillCompactsWhenItsTimeHasCome() {
    try (var cluster = start(policy.every(Duration.ofMinutes(1)))) {
      cluster.advance(Duration.ofMinutes(1));
      long first = firstIndex(cluster);
      propose(cluster, COMMANDS);
      for (int i = 0; i < 2; i++) {
        NodeId added = cluster.join();
        cluster.await(
            cluster.node(cluster.leader()).changeUnchecked(change -> change.addLearner(added)));
        cluster.advance(Duration.ofSeconds(10));
      }
      assertThat(firstIndex(cluster)).isEqualTo(first);

      cluster.advance(Duration.ofMinutes(1));
      assertThat(firstIndex(cluster)).isGreaterThan(first);
    }
  }

  @Test
  void aRequestedSnapshotStillCompacts() {
    try (var cluster = start(policy)) {
      add(cluster);
      cluster.await(cluster.node(cluster.leader()).snapshot());
      cluster.advance(Duration.ofSeconds(1));
      assertThat(firstIndex(cluster)).isGreaterThan(1);
    }
  }

  @Test
  void membersThatJoinByTheLogKeepTheFeedThroughARollingReplacement() {
    try (var cluster = start(policy.joinBySnapshot(false))) {
      for (NodeId old : List.copyOf(cluster.servers())) {
        NodeId added = add(cluster);
        cluster.change(change -> change.remove(old));
        cluster.crash(old);
        assertWholeFeeds(cluster, List.of(added));
      }
    }
  }

  private TestCluster<Long, Long, FileCounter> start(SnapshotPolicy.Builder snapshots) {
    RaftConfig config = RaftConfig.builder().snapshots(snapshots.build()).build();
    var cluster = TestCluster.startOnDisk(3, 1, config, home, FileCounter::new, Codec.int64());
    propose(cluster, COMMANDS);
    return cluster;
  }

  private static void propose(TestCluster<Long, ?, ?> cluster, int commands) {
    for (int i = 0; i < commands; i++) {
      cluster.propose(1L);
    }
    cluster.advance(Duration.ofSeconds(3));
  }

  private static NodeId add(TestCluster<?, ?, ?> cluster) {
    NodeId added = cluster.join();
    cluster.change(change -> change.addVoter(added));
    cluster.advance(Duration.ofSeconds(15));
    return added;
  }

  private static long firstIndex(TestCluster<?, ?, ?> cluster) {
    return cluster.node(cluster.leader()).status().firstIndex();
  }

  private static void assertWholeFeeds(TestCluster<Long, ?, ?> cluster, List<NodeId> servers) {
    for (NodeId id : servers) {
      assertThat(cluster.await(cluster.node(id).changes(1)).entries()).hasSize(COMMANDS);
    }
  }
}
