// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.LeaderService;
import io.quorate.Leadership;
import io.quorate.LeadershipEndedException;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Services that run only on the leader. */
class LeaderServiceTest {
  /** Collects the commands and the terms in which they were proposed. */
  static final class Words implements StateMachine<String, Integer> {
    private final Map<String, Long> terms = new LinkedHashMap<>();

    @Override
    public Integer apply(Entry<String> entry) {
      terms.put(entry.command(), entry.term());
      return terms.size();
    }
  }

  private final Map<NodeId, Leadership<String, Integer>> running = new LinkedHashMap<>();
  private final List<Long> fences = new ArrayList<>();

  private TestCluster<String, Integer, Words> start(int size) {
    return TestCluster.start(size, 3, Words::new, Codec.utf8());
  }

  private LeaderService.Registration register(
      TestCluster<String, Integer, Words> cluster, NodeId id) {
    return cluster.node(id).whileLeader(leadership -> {
      running.put(id, leadership);
      fences.add(leadership.fence());
      return () -> running.remove(id);
    });
  }

  @Test
  @DisplayName("the service runs on the leader, and moves with the leadership")
  void moves() {
    try (TestCluster<String, Integer, Words> cluster = start(3)) {
      cluster.servers().forEach(id -> register(cluster, id));
      NodeId first = cluster.leader();
      cluster.runUntil(() -> !running.isEmpty());
      assertThat(running).containsOnlyKeys(first);

      NodeId second = cluster.node(first).transferLeadership().join();
      cluster.runUntil(() -> running.containsKey(second) && running.size() == 1);
      assertThat(fences).hasSize(2).isSorted().doesNotHaveDuplicates();
    }
    assertThat(running).as("services after the end of the cluster").isEmpty();
  }

  @Test
  @DisplayName(
      "the service runs on while a bulk load delays all answers for many election timeouts")
  void outlastsBulkLoad() {
    try (TestCluster<String, Integer, Words> cluster = start(3)) {
      NodeId leader = startServices(cluster);
      cluster.servers().forEach(to -> cluster.network().throttle(leader, to, 100_000));
      var large = cluster.node(leader).propose("x".repeat(800_000), Duration.ofMinutes(1));
      cluster.advance(Duration.ofMillis(100));
      var needsAnswers = cluster.node(leader).read(() -> true);

      cluster.advance(Duration.ofSeconds(6));
      assertThat(needsAnswers).isNotDone();
      assertThat(running).containsOnlyKeys(leader);
      cluster.await(large);
      assertThat(fences).hasSize(1);
    }
  }

  @Test
  @DisplayName("a service that outlasts its term behind a congested link is fenced, and then ends")
  void isFencedBehindCongestedLink() {
    try (TestCluster<String, Integer, Words> cluster = start(3)) {
      NodeId old = startServices(cluster);
      List<NodeId> followers =
          cluster.servers().stream().filter(id -> !id.equals(old)).toList();
      followers.forEach(from -> cluster.network().throttle(from, old, 8000));
      for (int i = 0; i < 100 && running.size() < 2; i++) {
        for (NodeId follower : followers) {
          var _ = cluster.node(follower).propose("x".repeat(8000));
        }
        cluster.advance(Duration.ofMillis(200));
      }
      assertThat(running).hasSize(2);

      var stale = Objects.requireNonNull(running.get(old)).propose("stale");
      cluster.runUntil(() -> stale.isDone() && !running.containsKey(old));
      assertThat(stale).isCompletedExceptionally();
      cluster.heal();
      cluster.settle();
      assertThat(cluster.stateMachine(old).terms).doesNotContainKey("stale");
      assertThat(fences).isSorted().doesNotHaveDuplicates();
    }
  }

  private NodeId startServices(TestCluster<String, Integer, Words> cluster) {
    cluster.servers().forEach(id -> register(cluster, id));
    cluster.runUntil(() -> !running.isEmpty());
    return cluster.leader();
  }

  @Test
  @DisplayName("a new leader starts the service after it has applied all earlier commands")
  void seesEarlierCommands() {
    try (TestCluster<String, Integer, Words> cluster = start(3)) {
      NodeId first = cluster.leader();
      List<Integer> seen = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        cluster.propose("x" + i);
      }
      for (NodeId id : cluster.servers()) {
        Words words = cluster.stateMachine(id);
        cluster.node(id).whileLeader(leadership -> {
          seen.add(words.terms.size());
          return null;
        });
      }
      cluster.runUntil(() -> seen.size() == 1);
      cluster.crash(first);
      cluster.runUntil(() -> seen.size() == 2);
      assertThat(seen).containsExactly(100, 100);
    }
  }

  @Test
  @DisplayName("a service that always blocks is explained in the log, and in a wait that fails")
  void blocks() {
    try (TestCluster<String, Integer, Words> cluster = start(1)) {
      cluster.node(cluster.leader()).whileLeader(leadership -> {
        leadership.propose("hello").join();
        return null;
      });
      List<String> lines = new ArrayList<>();
      SafeLogger.redirect(lines::add, () -> cluster.advance(Duration.ofMillis(50)));
      assertThat(lines).anyMatch(line -> line.contains("Use ApplicationCluster"));
      cluster.advance(Duration.ofSeconds(5));
      assertThatThrownBy(() -> cluster.runUntil(() -> false))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("Use ApplicationCluster");
    }
  }

  @Test
  @DisplayName("a service that waits only for a missing command starts at its second attempt")
  void blocksOnce() {
    try (TestCluster<String, Integer, Words> cluster = start(1)) {
      Words words = cluster.stateMachine(cluster.leader());
      cluster.node(cluster.leader()).whileLeader(leadership -> {
        if (words.terms.isEmpty()) {
          leadership.propose("hello").join();
        }
        fences.add(leadership.fence());
        return null;
      });
      cluster.advance(Duration.ofSeconds(1));
      assertThat(fences).hasSize(1);
    }
  }

  @Test
  @DisplayName("a closed registration ends the service, although the server still leads")
  void unregisters() {
    try (TestCluster<String, Integer, Words> cluster = start(1)) {
      NodeId leader = cluster.leader();
      cluster.propose("x");
      LeaderService.Registration registration = register(cluster, leader);
      cluster.runUntil(() -> running.containsKey(leader));
      registration.close();
      cluster.runUntil(running::isEmpty);
      cluster.node(leader).stepDown();
      cluster.advance(Duration.ofSeconds(10));
      assertThat(fences).hasSize(1);
    }
  }

  @Test
  @DisplayName("a command of an old leadership has no effect, but other commands are repeated")
  void fencesCommands() {
    try (TestCluster<String, Integer, Words> cluster = start(3)) {
      cluster.servers().forEach(id -> register(cluster, id));
      NodeId old = cluster.leader();
      cluster.runUntil(() -> running.containsKey(old));
      Leadership<String, Integer> leadership = requireNonNull(running.get(old));
      assertThat(leadership.propose("in time").join().term()).isEqualTo(leadership.fence());

      cluster.isolate(old);
      CompletableFuture<Applied<Integer>> fenced = leadership.propose("fenced");
      CompletableFuture<Applied<Integer>> free = cluster.node(old).propose("free");
      cluster.runUntil(() -> running.size() == 2); // Only the token tells the two services apart.
      cluster.heal();

      assertThatThrownBy(() -> cluster.await(fenced)).isInstanceOf(LeadershipEndedException.class);
      assertThat(cluster.await(free).term()).isGreaterThan(leadership.fence());
      assertThatThrownBy(() -> cluster.await(leadership.propose("too late")))
          .isInstanceOf(LeadershipEndedException.class)
          .hasMessageContaining("was not applied");
      cluster.settle();
      assertThat(cluster.servers())
          .allSatisfy(
              id -> assertThat(cluster.stateMachine(id).terms).containsOnlyKeys("in time", "free"));
    }
  }
}
