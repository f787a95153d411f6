// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CompactedException;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.hook.Rules;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The rules of a log")
class RulesOfLogTest {
  private static final RaftConfig SHORT_LOG = RaftConfig.builder()
      .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(0).build())
      .build();

  @ParameterizedTest
  @DisplayName(
      "a new cluster has the current ones from its first command, whenever a server crashes")
  @ValueSource(ints = {1, 3, 5})
  void newCluster(int size) {
    for (int seed = 0; seed < 25; seed++) {
      try (var cluster = TestCluster.start(size, seed, RuledNames::ofThisRelease, Codec.utf8())) {
        Random random = new Random(seed);
        cluster.runUntil(() -> cluster.servers().stream()
            .anyMatch(id -> cluster.node(id).status().role() == RaftRole.LEADER));
        cluster.advance(Duration.ofNanos(random.nextInt(3_000_000)));
        List<NodeId> crashed =
            cluster.servers().stream().filter(id -> random.nextBoolean()).toList();
        crashed.forEach(cluster::crash);
        crashed.forEach(cluster::restart);

        assertThat(cluster.propose("ann").result()).as("seed %d", seed).isEqualTo("CURRENT");

        cluster.settle();
        assertThat(cluster.servers().stream()
                .map(id -> cluster.stateMachine(id).secret)
                .distinct())
            .singleElement()
            .matches(secret -> secret.size() == 32);
      }
    }
  }

  @Test
  @DisplayName("a new cluster does not wait for a member that never starts")
  void absentMember() {
    try (var cluster = TestCluster.start(3, 1, RuledNames::ofThisRelease, Codec.utf8())) {
      cluster.crash(cluster.servers().get(2));

      assertThat(cluster.propose("ann").result()).isEqualTo("CURRENT");
    }
  }

  @ParameterizedTest
  @DisplayName("an upgraded cluster has the current ones and its state, also on a new server")
  @CsvSource({"true, true", "true, false", "false, false"})
  void upgradedCluster(boolean hasCommands, boolean isCompacted) {
    try (var cluster = TestCluster.start(3, 2, SHORT_LOG, RuledNames::ofPreview9, Codec.utf8())) {
      cluster.settle();
      if (hasCommands) {
        cluster.propose("!bob");
      }
      for (NodeId id : cluster.servers()) {
        cluster.settle();
        if (isCompacted) {
          cluster.await(cluster.node(id).snapshot());
        }
        cluster.install(id, RuledNames::ofThisRelease, Codec.utf8());
        cluster.crash(id);
        cluster.restart(id);
      }
      NodeId added = cluster.join();
      cluster.install(added, RuledNames::ofThisRelease, Codec.utf8());
      cluster.crash(added);
      cluster.restartWiped(added);
      cluster.change(change -> change.addVoter(added));
      cluster.await(cluster.node(added).transferLeadership(added));

      assertThat(cluster.propose("ann").result()).isEqualTo("CURRENT");

      cluster.settle();
      for (NodeId id : cluster.servers()) {
        assertThat(cluster.stateMachine(id).rules).isEqualTo(Rules.CURRENT);
        assertThat(cluster.stateMachine(id).names).hasSize(hasCommands ? 2 : 1);
      }
    }
  }

  @Test
  @DisplayName("the feed leaves out refusals, also after a restart and an installed snapshot")
  void feed() {
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(3_000).build())
        .build();
    try (var cluster = TestCluster.start(3, 3, config, RuledNames::ofThisRelease, Codec.utf8())
        .keys(Codec.utf8(), Duration.ofHours(1))) {
      NodeId leader = cluster.leader();
      NodeId behind =
          cluster.servers().stream().filter(not(leader::equals)).findFirst().orElseThrow();
      cluster.crash(behind);
      proposeWithRefusals(cluster, 4_000);
      cluster.await(cluster.node(leader).snapshot());
      List<Applied<String>> second = proposeWithRefusals(cluster, 3_000);
      cluster.await(cluster.node(leader).snapshot());
      cluster.restart(behind);
      cluster.settle();
      List<Applied<String>> third = proposeWithRefusals(cluster, 30);
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThat(
                cluster.await(cluster.node(behind).proposeOnce("key", "!eve")).result())
            .isEqualTo(RuledNames.REFUSED);
      }
      Applied<String> last = cluster.propose("last");
      cluster.settle();
      cluster.await(cluster.node(behind).snapshot());
      cluster.servers().forEach(cluster::crash);
      cluster.servers().forEach(cluster::restart);
      cluster.settle();

      for (NodeId id : cluster.servers()) {
        assertThat(cluster.stateMachine(id).rules).isEqualTo(Rules.CURRENT);
        List<Applied<String>> asked = new ArrayList<>(id.equals(behind) ? List.of() : second);
        asked.addAll(third);
        asked.add(last);
        List<Long> fed = new ArrayList<>();
        for (long next = asked.get(0).index(); next <= last.index(); ) {
          Changes<String> changes = cluster.await(cluster.node(id).changes(next));
          changes.entries().forEach(entry -> fed.add(entry.index()));
          next = changes.next();
        }
        assertThat(fed)
            .isEqualTo(asked.stream()
                .filter(applied -> !applied.result().equals(RuledNames.REFUSED))
                .map(Applied::index)
                .toList());
      }
    }
  }

  private static List<Applied<String>> proposeWithRefusals(
      TestCluster<String, String, RuledNames> cluster, int count) {
    RaftNode<String, String> leader = cluster.node(cluster.leader());
    return IntStream.range(0, count)
        .mapToObj(i -> leader.propose(i % 3 == 1 ? "!no" : "yes"))
        .toList()
        .stream()
        .map(cluster::await)
        .toList();
  }

  @Test
  @DisplayName("a restored backup of an old log has the current ones, and its state as it was")
  void backup(@TempDir Path directory) {
    Path file = directory.resolve("backup");
    try (var old = TestCluster.start(1, 4, RuledNames::ofPreview9, Codec.utf8())) {
      old.propose("!ann");
      old.propose("bob");
      old.await(old.node(old.leader()).backup(file));
    }
    Map<NodeId, RuledNames> machines = new ConcurrentHashMap<>();
    try (var cluster = ApplicationCluster.start(3, test -> {
      if (test.id().value().equals("n1")) {
        Recovery.restore(file, test.storage(), test.snapshots(), test.id(), test.seeds());
      }
      machines.put(test.id(), RuledNames.ofThisRelease());
      return test.configure(RaftNode.builder(machines.get(test.id()), Codec.utf8()))
          .start();
    })) {
      cluster.application(cluster.leader()).propose("!eve").join();

      cluster.awaitEqualStates();
      for (NodeId id : cluster.servers()) {
        assertThat(cluster
                .application(id)
                .read(() -> List.copyOf(machines.get(id).names))
                .join())
            .containsExactly("!ann", "bob");
        assertThat(machines.get(id).rules).isEqualTo(Rules.CURRENT);
      }
    }
  }

  @Test
  @DisplayName("after a restore, a reader of the feed must begin again, and refusals stay out")
  void feedAfterRestore(@TempDir Path directory) {
    Path file = directory.resolve("backup");
    long next;
    try (var old = TestCluster.start(1, 4, RuledNames::ofThisRelease, Codec.utf8())) {
      old.propose("!ann");
      old.await(old.node(old.leader()).backup(file));
      next = old.propose("lost").index() + 1;
    }
    try (var cluster = ApplicationCluster.start(1, test -> {
      Recovery.restore(file, test.storage(), test.snapshots(), test.id(), test.seeds());
      return test.configure(RaftNode.builder(RuledNames.ofThisRelease(), Codec.utf8()))
          .start();
    })) {
      RaftNode<String, String> node = cluster.application(cluster.leader());
      List.of("bob", "!eve", "cat").forEach(name -> node.propose(name).join());

      assertThatThrownBy(node.changes(next)::join).hasCauseInstanceOf(CompactedException.class);
      assertThat(node.changes(node.status().firstIndex()).join().entries())
          .extracting(Entry::command)
          .containsExactly("bob", "cat");
    }
  }
}
