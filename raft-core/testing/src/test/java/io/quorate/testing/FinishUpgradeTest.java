// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.CoreObserver;
import io.quorate.session.LogRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The end of an upgrade")
class FinishUpgradeTest {
  private static final String FINDING = "upgrade-unfinished";

  /** The state takes many entries, and snapshots fall between them. */
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .maxBatchBytes(128)
      .maxInflightBytes(128)
      .snapshots(SnapshotPolicy.builder().everyEntries(7).trailingEntries(3).build())
      .build();

  /** Indexes at which an attempt begins in the committed log. */
  private final Set<Long> attempts = new TreeSet<>();

  private final CoreObserver firstParts = new CoreObserver() {
    @Override
    public void flushed(long now, List<Effect> effects, RaftCore core) {
      for (Effect effect : effects) {
        if (effect instanceof Effect.Apply apply) {
          apply.entries().stream()
              .filter(
                  entry -> LogRules.isPart(entry) && LogRules.describe(entry).contains(" 1 of"))
              .forEach(entry -> attempts.add(entry.index()));
        }
      }
    }
  };

  /**
   * Returns a cluster whose followers have this release, and have restored different snapshots of
   * preview 9's entries. Its leader gets this release at its next start.
   */
  private TestCluster<String, String, RuledNames> upgraded(long seed) {
    var cluster =
        TestCluster.start(3, seed, CONFIG, RuledNames::ofPreview9, Codec.utf8(), id -> firstParts);
    Random random = new Random(seed);
    for (NodeId id : cluster.servers()) {
      for (int i = 0; i < 20; i++) {
        cluster.propose((i % 3 == 0 ? "!" : "") + random.nextLong());
      }
      cluster.settle();
      cluster.install(id, RuledNames::ofThisRelease, Codec.utf8());
      if (!id.equals(cluster.leader())) {
        cluster.crash(id);
        cluster.restart(id);
      }
    }
    cluster.settle();
    cluster.advance(Duration.ofSeconds(2));
    return cluster;
  }

  private static void handOver(TestCluster<?, ?, ?> cluster, NodeId next) {
    cluster.await(cluster.node(next).transferLeadership(next));
  }

  private static Stream<List<String>> orders(TestCluster<String, String, RuledNames> cluster) {
    return cluster.servers().stream().map(id -> cluster.stateMachine(id).names).distinct();
  }

  private static List<String> findings(TestCluster<String, String, ?> cluster) {
    return cluster.servers().stream()
        .flatMap(id -> cluster.node(id).health().findings().stream())
        .map(Finding::kind)
        .toList();
  }

  private static NodeId follower(TestCluster<?, ?, ?> cluster) {
    return cluster.servers().stream()
        .filter(not(cluster.leader()::equals))
        .findAny()
        .orElseThrow();
  }

  @Test
  @DisplayName("precedes the first command of an upgraded leader, and gives all servers its order")
  void sameOrder() {
    try (var cluster = upgraded(1)) {
      assertThat(orders(cluster)).hasSizeGreaterThan(1);
      NodeId next = follower(cluster);
      List<String> ofLeader = List.copyOf(cluster.stateMachine(next).names);

      handOver(cluster, next);

      assertThat(cluster.propose("!eve").result()).isEqualTo(RuledNames.REFUSED);
      cluster.settle();
      assertThat(orders(cluster)).containsExactly(ofLeader);
      assertThat(findings(cluster)).isEmpty();
    }
  }

  @Test
  @DisplayName("does not happen if the rules make no difference")
  void withoutRules() {
    try (var cluster = TestCluster.start(3, 1, RuledNames::ofPreview9, Codec.utf8())) {
      cluster.propose("ann");
      cluster.advance(Duration.ofSeconds(3));

      assertThat(findings(cluster)).isEmpty();
      assertThat(cluster.propose("bob").result()).isEqualTo("PREVIEW_9");
    }
  }

  @Test
  @DisplayName("is retried with a backoff while the state has no snapshot, and commands go on")
  void noSnapshot() {
    try (var cluster = upgraded(2)) {
      long index = cluster.propose("unstorable").index();
      NodeId next = follower(cluster);
      handOver(cluster, next);

      assertThat(cluster.propose("ann"))
          .extracting(Applied::index, Applied::result)
          .containsExactly(index + 2, "PREVIEW_9");
      cluster.advance(Duration.ofSeconds(20));
      assertThat(cluster.stateMachine(next).attempts).isEqualTo(5);
      assertThat(cluster.node(next).health().findings())
          .anyMatch(finding -> finding.kind().equals(FINDING)
              && finding.advice().contains("the field names has no snapshot"));

      assertThat(cluster.propose("storable").result()).isEqualTo("PREVIEW_9");
      cluster.runUntil(() -> !findings(cluster).contains(FINDING));
      assertThat(cluster.propose("bob").result()).isEqualTo("CURRENT");
    }
  }

  @Test
  @DisplayName("does not wait for a member that is down, or has never run")
  void absentMembers() {
    try (var cluster = upgraded(3)) {
      cluster.change(change -> change.addLearner(NodeId.of("absent")));
      NodeId old = cluster.leader();
      cluster.crash(old);

      assertThat(cluster.propose("ann").result()).isEqualTo("CURRENT");
    }
  }

  @Test
  @DisplayName("does not spread the state of a restarted leader that differs from the others")
  void divergence() {
    try (var cluster = upgraded(4)) {
      NodeId old = cluster.leader();
      NodeId next = follower(cluster);
      cluster.crash(next);
      cluster.restart(next);
      cluster.stateMachine(next).names.add("stranger");
      var _ = cluster.node(old).transferLeadership(next);
      cluster.runUntil(() -> cluster.node(next).status().role() == RaftRole.LEADER);

      cluster.advance(Duration.ofSeconds(10));

      assertThat(cluster.stateMachine(old).names).doesNotContain("stranger");
      cluster.stateMachine(next).names.remove("stranger");
    }
  }

  @Test
  @DisplayName("survives crashes at any point, under load and with timers")
  void crashes() {
    int interrupted = 0;
    for (int seed = 0; seed < (Boolean.getBoolean("quorate.thorough") ? 1_000 : 40); seed++) {
      try (var cluster = upgraded(seed)) {
        attempts.clear();
        finishWithCrashes(cluster, new SplittableRandom(seed));
        interrupted += attempts.size() > 1 ? 1 : 0;
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThat(interrupted).as("runs that commit only a part of an attempt").isGreaterThan(2);
  }

  private static void finishWithCrashes(
      TestCluster<String, String, RuledNames> cluster, SplittableRandom random) {
    List<String> before = List.copyOf(cluster.stateMachine(cluster.leader()).names);
    NodeId old = cluster.leader();
    NodeId leader = follower(cluster);
    NodeId absent = random.nextBoolean() ? old : null;
    cluster.propose("@timer");
    var _ = cluster.node(old).transferLeadership(leader);
    cluster.runUntil(() -> cluster.stateMachine(leader).attempts > 0);
    List<NodeId> running = new ArrayList<>(cluster.servers());
    if (running.remove(absent)) {
      cluster.crash(absent);
    }
    Map<String, CompletableFuture<Applied<String>>> calls = new LinkedHashMap<>();
    for (int step = random.nextInt(30); step > 0; step--) {
      NodeId asked = running.get(random.nextInt(running.size()));
      calls.put("call-" + step, cluster.node(asked).propose("call-" + step));
      cluster.advance(Duration.ofNanos(random.nextInt(1_000_000)));
    }
    List<NodeId> crashed = running.stream()
        .filter(id -> random.nextInt(3) < (id.equals(leader) ? 2 : 1))
        .toList();
    crashed.forEach(cluster::crash);
    crashed.forEach(cluster::restart);
    cluster.propose("between");
    handOver(cluster, leader);
    assertThat(cluster.propose("after").result()).isEqualTo("CURRENT");
    if (absent != null) {
      cluster.restart(absent);
    }
    cluster.advance(Duration.ofSeconds(12));
    cluster.settle();

    assertThat(orders(cluster)).hasSize(1);
    List<String> names = List.copyOf(cluster.stateMachine(leader).names);
    assertThat(names).doesNotHaveDuplicates().containsAll(before).contains("between", "after");
    assertThat(names).filteredOn(name -> name.startsWith("timer")).hasSize(1);
    calls.forEach((name, call) -> {
      if (call.isDone() && !call.isCompletedExceptionally()) {
        assertThat(names).contains(name);
      }
    });
    cluster.servers().forEach(cluster::crash);
    cluster.servers().forEach(cluster::restart);
    cluster.settle();
    assertThat(orders(cluster)).containsExactly(names);
  }
}
