// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Planned restarts of a database with idempotency keys, on real threads and files. */
@Tag("slow")
class BusyRestartTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId W = NodeId.of("w");
  private static final int COMMANDS = 400;
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .heartbeatInterval(Duration.ofMillis(20))
      .electionTimeout(Duration.ofMillis(200))
      .requestTimeout(Duration.ofSeconds(60))
      .build();

  private final MemoryNetwork network = new MemoryNetwork();
  private final Journal journal = new Journal();

  private RaftNode.Builder<String, String> builder(Path directory) {
    return RaftNode.builder(journal, Codec.utf8())
        .keys(Codec.utf8(), Duration.ofHours(1))
        .config(CONFIG)
        .transport(network.transport(A))
        .dataDirectory(directory);
  }

  private static List<CompletableFuture<Applied<String>>> proposeAll(
      RaftNode<String, String> node) {
    List<CompletableFuture<Applied<String>>> results = new ArrayList<>();
    for (int key = 0; key < COMMANDS; key++) {
      results.add(node.proposeOnce("key " + key, "a"));
    }
    return results;
  }

  @Test
  @DisplayName("a witness gets a snapshot although its leader has restarted with a light one")
  void withWitness(@TempDir Path directory) throws IOException {
    try (var witness = RaftNode.witness()
        .config(CONFIG)
        .transport(network.transport(W))
        .dataDirectory(directory.resolve("w"))
        .bootstrap(List.of(A, W))
        .start()) {
      long index;
      try (var node = builder(directory.resolve("a")).bootstrap(List.of(A, W)).start()) {
        index = node.proposeOnce("key", "a").join().index();
        Await.until(node, () -> node.status().configuration().member(W).isWitness());
      }
      assertThat(journal.calls).noneMatch(call -> call.startsWith("snapshot"));
      try (var node = builder(directory.resolve("a")).restart().start()) {
        assertThat(node.proposeOnce("key", "a").join().result()).isEqualTo("a");
        Await.until(witness, () -> witness.status().snapshotIndex() >= index);
      }
    }
  }

  @Test
  @DisplayName(
      "a node that closes in the middle of its backlog loses no result, even if interrupted")
  void closesWithBacklog(@TempDir Path directory) throws IOException, InterruptedException {
    CountDownLatch begun = new CountDownLatch(20);
    try (var node = builder(directory).bootstrap(List.of(A)).start()) {
      node.proposeOnce("first", "").join();
      journal.onCall = call -> {
        begun.countDown();
        LockSupport.parkNanos(Duration.ofMillis(10).toNanos()); // The database is slow.
      };
      var _ = proposeAll(node);
      begun.await();
      Thread.currentThread().interrupt();
    }
    assertThat(Thread.interrupted()).isTrue();
    journal.onCall = call -> {};

    try (var node = builder(directory).restart().start()) {
      assertThat(proposeAll(node).stream().map(result -> result.join().result()))
          .doesNotHaveDuplicates();
      assertThat(journal.committed).hasSize(COMMANDS);
    }
  }
}
