// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.model.NodeId;
import io.quorate.testing.Simulation;
import io.quorate.testing.TestCluster;
import io.quorate.testing.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The tools show a state that a snapshot cannot store at the command that makes it. */
@Tag("slow")
@Timeout(60)
class JsonToolsTest {
  private static final String CAUSE = "a restore would change state.names: a java.util.HashSet";

  record Team(List<String> members) {}

  static final class State {
    Collection<String> names = new ArrayList<>();
    List<Team> teams = List.of();
  }

  static class Names extends JsonStateMachine<State, String, Integer> {
    Names() {
      super(new State());
    }

    @Override
    public Integer apply(Entry<String> entry) {
      switch (entry.command()) {
        case "spoil" -> state().names = new HashSet<>(state().names);
        case "repair" -> state().names = new ArrayList<>();
        case "share" -> state().teams = Collections.nCopies(2, new Team(new ArrayList<>()));
        default -> state().names.add(entry.command());
      }
      return state().names.size();
    }

    @Override
    public long digest() {
      return digestOfState();
    }
  }

  private static boolean hasFinding(RaftNode<?, ?> node) {
    return node.health().findings().toString().contains(CAUSE);
  }

  @Test
  void aTestClusterHasAFindingAtOnceKeepsItsLogAndFailsTheTest() {
    var cluster = TestCluster.start(3, 1, Names::new, Codec.utf8());
    cluster.propose("ann");
    long spoiled = cluster.propose("spoil").index();
    cluster.runUntil(
        () -> cluster.servers().stream().map(cluster::node).allMatch(JsonToolsTest::hasFinding));

    NodeId id = cluster.servers().get(0);
    assertThat(cluster.node(id).status().snapshotIndex()).isZero();
    cluster.crash(id);
    cluster.restart(id);
    assertThat(cluster.propose("ann").result()).isEqualTo(1);
    cluster.settle();
    assertThat(cluster.stateMachine(id).state().names).containsExactly("ann");

    cluster.propose("repair");
    assertThatThrownBy(cluster::close)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("after entry " + spoiled + ",", CAUSE);
  }

  @Test
  void aTestClusterChecksTheLastStateEvenWithoutABudget() {
    var cluster = TestCluster.start(1, 1, Names::new, Codec.utf8());
    for (int i = 0; i < 8; i++) {
      cluster.propose("a".repeat(500_000));
    }
    cluster.propose("spoil");
    assertThatThrownBy(cluster::close).hasMessageContaining(CAUSE);
  }

  @Test
  void aSharedValueFailsNoToolAndIsNoFinding() {
    try (var cluster = TestCluster.start(1, 1, Names::new, Codec.utf8())) {
      List<String> warnings = Log.warningsOf(JsonStateMachine.class, () -> {
        cluster.propose("share");
        cluster.propose("ann");
        cluster.settle();
      });
      assertThat(warnings).singleElement().asString().contains("state.teams[*].members");
      assertThat(cluster.node(cluster.leader()).health().findings()).isEmpty();
      assertThat(cluster.node(cluster.leader()).health().ready()).isTrue();
    }
    Simulation.of(new Commands("share")).nodes(1).seeds(1, 1).run().requireNoFailures();
  }

  @Test
  void theCheckOfAStateMachineComparesOnlyTheState() {
    try (var cluster = TestCluster.start(3, 1, Names::new, Codec.utf8())) {
      cluster.propose("ann");
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }

  @Test
  void theDigestShowsAServerThatDiffers() {
    try (var cluster = TestCluster.start(3, 1, Names::new, Codec.utf8())) {
      cluster.propose("ann");
      NodeId leader = cluster.leader();
      NodeId other = cluster.servers().stream()
          .filter(id -> !id.equals(leader))
          .findFirst()
          .get();
      cluster.runUntil(() -> cluster.node(other).health().ready());
      cluster.stateMachine(other).state().names.add("eve");
      cluster.propose("bob");
      cluster.runUntil(() -> !cluster.node(other).health().findings().isEmpty());
      assertThat(cluster.node(other).health().findings().toString()).contains("differs");
      assertThat(cluster.node(other).health().ready()).isFalse();
    }
  }

  record Commands(String rare) implements Workload<String, Integer, Names> {
    @Override
    public Names stateMachine() {
      return new Names();
    }

    @Override
    public Codec<String> codec() {
      return Codec.utf8();
    }

    @Override
    public String command(RandomGenerator random, long number) {
      return number % 4 == 0 ? rare : "repair";
    }
  }

  @Test
  @Tag("thorough")
  void aSimulationFailsAtTheCommand() {
    Simulation.of(new Commands("ann")).nodes(1).seeds(1, 1).run().requireNoFailures();
    assertThatThrownBy(
            Simulation.of(new Commands("spoil")).nodes(1).seeds(1, 1).run()::requireNoFailures)
        .hasMessageContainingAll("no snapshot is possible after entry", CAUSE);
  }
}
