// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.Recovery;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Frozen;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a database gets from its node. */
@Tag("slow")
class OnServersTest {
  private static final NodeId SELF = NodeId.of("n1");
  private static final String COUNT = "SELECT count(*) FROM t";
  private static final String TOKEN =
      "SELECT hex(randomblob(16)), strftime('%Y-%m-%dT%H:%M:%fZ', 'now')";

  @TempDir
  private Path home;

  @Test
  void aTokenNeedsTheSecretOfItsCluster() throws Exception {
    Path backup = home.resolve("backup");
    try (var node = FrozenReplayTest.start(new Scripts(home.resolve("a")), home)) {
      assertUnpredictable(node.propose(TOKEN).join());
      node.backup(backup).join();
    }
    try (var node = FrozenReplayTest.start(new Scripts(home.resolve("a")), home)) {
      assertUnpredictable(node.propose(TOKEN).join());
    }
    Path other = home.resolve("restored");
    Recovery.restore(backup, other.resolve("raft"), SELF, Map.of(SELF, ""));
    try (var node = FrozenReplayTest.start(new Scripts(home.resolve("b")), other)) {
      assertUnpredictable(node.propose(TOKEN).join());
    }
  }

  private void assertUnpredictable(Applied<String> applied) throws Exception {
    assertThat(guess(applied)).isNotEqualTo(applied.result());
  }

  private String guess(Applied<String> applied) throws Exception {
    String time = applied.result().split("\\|", -1)[1];
    try (Scripts guesser = new Scripts(home.resolve("guesser"))) {
      return guesser.apply(new Entry<>(applied.index(), 1, Instant.parse(time), TOKEN, 1));
    }
  }

  @Test
  void anOldDatabaseHasUnpredictableNumbersFromItsFirstNewCommand() throws Exception {
    Frozen.unzip(Path.of("src/test/resources/formats/preview-7/replay.zip"), home);
    try (var node = FrozenReplayTest.start(new Scripts(home.resolve("state")), home)) {
      assertUnpredictable(node.propose(TOKEN).join());
      node.snapshot().join();
    }
    try (var node = FrozenReplayTest.start(new Scripts(home.resolve("state")), home)) {
      assertUnpredictable(node.propose(TOKEN).join());
    }
  }

  @Test
  void aReplayDrawsTheSameTokens() throws Exception {
    String token;
    try (var node = FrozenReplayTest.start(new Scripts(home.resolve("a")), home)) {
      node.propose("CREATE TABLE t (token DEFAULT (hex(randomblob(16))))").join();
      token =
          node.propose("INSERT INTO t DEFAULT VALUES RETURNING token").join().result();
    }
    Scripts empty = new Scripts(home.resolve("b"));
    try (var node = FrozenReplayTest.start(empty, home)) {
      assertThat(node.read(() -> empty.query("SELECT token FROM t")).join()).isEqualTo(token);
    }
  }

  @Test
  void aWrappedDatabaseStopsItsServerBeforeItAppliesAnything() throws Exception {
    try (Scripts db = new Scripts(home.resolve("a"));
        var node = start(entry -> db.apply(entry), new MemoryNetwork(), SELF, Map.of(SELF, ""))) {
      assertThatThrownBy(node.propose("SELECT 1")::join).hasCauseInstanceOf(RaftException.class);
      Await.until(() -> node.status().stopReason() != null);
      assertThat(node.status().stopReason()).contains("no other one may wrap it");
    }
  }

  @Test
  @Tag("thorough")
  void aReadSeesEachAcknowledgedWriteOrFails() throws Exception {
    MemoryNetwork network = new MemoryNetwork();
    NodeId other = NodeId.of("n2");
    Map<NodeId, String> seeds = Map.of(SELF, "", other, "");
    Scripts first = new Scripts(home.resolve("a"));
    Scripts second = new Scripts(home.resolve("b"));
    try (var one = start(first, network, SELF, seeds);
        var two = start(second, network, other, seeds)) {
      one.propose("CREATE TABLE t (a)").join();
      for (int i = 1; i <= 40; i++) {
        (i % 2 == 0 ? one : two).propose("INSERT INTO t VALUES (1)").join();
        assertThat((i % 2 == 0 ? second : first).query(COUNT)).isEqualTo("" + i);
      }
      assertThat(one.readWhen(() -> Optional.of(first.query(COUNT)), Duration.ofSeconds(10))
              .join())
          .contains("40");

      network.cut(SELF, other);
      assertThat(one.read(() -> first.query(COUNT), ReadConsistency.LOCAL).join())
          .isEqualTo("40");
      assertThat(one.readOn(
                  ForkJoinPool.commonPool(),
                  () -> first.query(COUNT),
                  ReadConsistency.LOCAL,
                  Duration.ofSeconds(10))
              .join())
          .isEqualTo("40");
      assertThatThrownBy(() -> first.query(COUNT)).isInstanceOf(RaftException.class);
    }
  }

  private RaftNode<String, String> start(
      StateMachine<String, String> db,
      MemoryNetwork network,
      NodeId self,
      Map<NodeId, String> seeds)
      throws IOException {
    return RaftNode.builder(db, Codec.utf8())
        .transport(network.transport(self))
        .dataDirectory(home.resolve(self + "/raft"))
        .seeds(seeds)
        .start();
  }
}
