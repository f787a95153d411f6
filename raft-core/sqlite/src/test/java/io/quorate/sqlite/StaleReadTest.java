// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StaleReadTest {
  private static final NodeId SELF = NodeId.of("n1");
  private static final String COUNT = "SELECT count(*) FROM t";

  @TempDir
  private Path home;

  @Test
  void aReadThatCannotWaitFails() throws Exception {
    Map<NodeId, String> seeds = Map.of(SELF, "");
    try (var node = start(new Scripts(home.resolve("a")), new MemoryNetwork(), SELF, seeds)) {
      node.propose("CREATE TABLE t (a)").join();
    }
    Scripts db = new Scripts(home.resolve("a"));
    assertThatThrownBy(() -> db.query(COUNT)).hasMessageContaining("until its node has started");

    NodeId id = NodeId.of("other");
    try (var node = start(db, new MemoryNetwork(), SELF, seeds);
        var other =
            start(new Scripts(home.resolve("b")), new MemoryNetwork(), id, Map.of(id, ""))) {
      var watch = node.readWhen(
          () -> Optional.of(db.query(COUNT)).filter("1"::equals), Duration.ofMinutes(1));
      var inCallback = watch.thenApply(_ -> db.query(COUNT));
      var composed = watch.thenCompose(_ -> node.read(() -> db.query(COUNT)));
      assertThat(db.query(COUNT)).isEqualTo("0");
      node.propose("INSERT INTO t VALUES (1)").join();

      // A wait for the watch itself could run its callbacks on this thread.
      assertThat(composed.join()).isEqualTo("1");
      assertThatThrownBy(inCallback::join).hasMessageContaining("cannot wait");
      assertThatThrownBy(other.read(() -> db.query(COUNT))::join)
          .hasMessageContaining("cannot wait");
      assertThat(other.readOn(ForkJoinPool.commonPool(), () -> db.query(COUNT)).join())
          .isEqualTo("1");

      AutoCloseable ofDatabase = node;
      ofDatabase.close();
      assertThatThrownBy(other.readOn(ForkJoinPool.commonPool(), () -> db.query(COUNT))::join)
          .hasCauseInstanceOf(RaftException.class);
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
