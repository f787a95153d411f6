// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.MembershipChangeException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.CoreObserver;
import io.quorate.session.LogRules;
import java.io.IOException;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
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

  /** Returns a cluster whose servers have restored different snapshots of preview 9's entries. */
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
      cluster.crash(id);
      cluster.restart(id);
    }
    cluster.settle();
    cluster.advance(Duration.ofSeconds(2));
    return cluster;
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
  @DisplayName("gives every server the leader's state in the leader's order, and ends the finding")
  void sameOrder() {
    try (var cluster = upgraded(1)) {
      assertThat(orders(cluster)).hasSizeGreaterThan(1);
      assertThat(findings(cluster)).containsExactly(FINDING);
      List<String> ofLeader = List.copyOf(cluster.stateMachine(cluster.leader()).names);

      cluster.await(cluster.node(follower(cluster)).finishUpgrade());

      assertThat(cluster.propose("!eve").result()).isEqualTo(RuledNames.REFUSED);
      cluster.settle();
      assertThat(orders(cluster)).containsExactly(ofLeader);
      assertThat(findings(cluster)).isEmpty();
      long last = cluster.node(cluster.leader()).status().commitIndex();
      cluster.await(cluster.node(cluster.leader()).finishUpgrade());
      assertThat(cluster.node(cluster.leader()).status().commitIndex()).isEqualTo(last);
    }
  }

  @Test
  @DisplayName("does nothing, and is not asked for, if the rules make no difference")
  void withoutRules() {
    try (var cluster = TestCluster.start(3, 1, RuledNames::ofPreview9, Codec.utf8())) {
      cluster.propose("ann");
      cluster.advance(Duration.ofSeconds(3));
      long last = cluster.node(cluster.leader()).status().commitIndex();

      cluster.await(cluster.node(follower(cluster)).finishUpgrade());

      assertThat(findings(cluster)).isEmpty();
      assertThat(cluster.node(cluster.leader()).status().commitIndex()).isEqualTo(last);
    }
  }

  @Test
  @DisplayName("is refused with the cause if the state has no snapshot, and logs nothing")
  void noSnapshot() {
    try (var cluster = upgraded(2)) {
      long index = cluster.propose("unstorable").index();

      assertThatThrownBy(() -> cluster.await(cluster.node(follower(cluster)).finishUpgrade()))
          .isInstanceOf(MembershipChangeException.class)
          .hasMessageContaining("the field names has no snapshot");

      assertThat(cluster.propose("ann"))
          .extracting(Applied::index, Applied::result)
          .containsExactly(index + 1, "PREVIEW_9");
    }
  }

  @Test
  @DisplayName("does not wait for a member that has never run")
  void absentMember() {
    try (var cluster = upgraded(3)) {
      cluster.change(change -> change.addLearner(NodeId.of("absent")));
      assertThat(findings(cluster)).contains(FINDING);

      cluster.await(cluster.node(cluster.leader()).finishUpgrade());

      assertThat(cluster.propose("ann").result()).isEqualTo("CURRENT");
    }
  }

  @Test
  @DisplayName("is refused while the states differ")
  void divergence() {
    try (var cluster = upgraded(4)) {
      cluster.stateMachine(follower(cluster)).names.add("stranger");
      cluster.propose("ann");
      cluster.runUntil(() -> findings(cluster).contains("state-differs"));

      assertThatThrownBy(() -> cluster.await(cluster.node(cluster.leader()).finishUpgrade()))
          .hasMessageContaining("the states of the servers differ");
      cluster.servers().forEach(id -> cluster.stateMachine(id).names.remove("stranger"));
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
    NodeId leader = cluster.leader();
    NodeId absent = random.nextBoolean() ? follower(cluster) : null;
    cluster.propose("@timer");
    List<NodeId> running = new ArrayList<>(cluster.servers());
    if (running.remove(absent)) {
      cluster.crash(absent);
    }
    Map<String, CompletableFuture<Applied<String>>> calls = new LinkedHashMap<>();
    var _ = cluster.node(running.get(random.nextInt(running.size()))).finishUpgrade();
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
    cluster.await(cluster.node(cluster.leader()).finishUpgrade());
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

  @Test
  @DisplayName("is not needed for a new group, which has the current rules beside an old one")
  void newGroups() throws IOException {
    AtomicBoolean isUpgraded = new AtomicBoolean();
    Map<NodeId, RaftNode<String, String>> first = new ConcurrentHashMap<>();
    try (var cluster = ApplicationCluster.start(3, test -> {
      RaftServer server = test.builder().start();
      RuledNames names = isUpgraded.get() ? RuledNames.ofThisRelease() : RuledNames.ofPreview9();
      first.put(test.id(), server.node(1, names, Codec.utf8()).start());
      return server;
    })) {
      first.get(cluster.leader(1)).propose("ann").join();
      isUpgraded.set(true);
      for (NodeId id : cluster.servers()) {
        cluster.crash(id);
        cluster.restart(id);
      }

      assertThat(startGroup(cluster, 2).getFirst().propose("ann").join().result())
          .isEqualTo("CURRENT");
      assertThat(first.get(cluster.leader(1)).propose("bob").join().result())
          .isEqualTo("PREVIEW_9");
    }
  }

  private static List<RaftNode<String, String>> startGroup(
      ApplicationCluster<RaftServer> cluster, int group) throws IOException {
    List<RaftNode<String, String>> nodes = new ArrayList<>();
    for (NodeId id : cluster.servers()) {
      nodes.add(cluster
          .application(id)
          .node(group, RuledNames.ofThisRelease(), Codec.utf8())
          .start());
    }
    return nodes;
  }
}
