// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.context.KeySettings;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The snapshot that keeps the results of idempotency keys across a planned restart. */
class LastSnapshotTest {
  private static final RaftConfig CONFIG = SteppedNode.CONFIG.toBuilder()
      .snapshots(SnapshotPolicy.builder().trailingEntries(2).build())
      .build();

  private final JournalServer server = new JournalServer(CONFIG, 1);
  private final Journal journal = new Journal();

  LastSnapshotTest() throws IOException {
    server.keys = KeySettings.of(Codec.utf8(), Duration.ofHours(1), 100);
    server.workers.runWhileAwaiting();
    server.start(journal);
  }

  private String once(String key, String command) {
    var request = SteppedNode.track(command, server.node.proposeOnce(key, command));
    server.workers.pass(SECONDS.toNanos(1));
    return request.result().result();
  }

  private void restart() throws IOException {
    server.close();
    server.start(journal);
  }

  @Test
  @DisplayName("restarts keep all results without a copy of the state, and compact the log")
  void keepsResults() throws IOException {
    for (int round = 0; round < 5; round++) {
      once("key " + round, "a");
      restart();
    }
    assertThat(server.node.status().firstIndex()).isGreaterThan(5);
    for (int round = 0; round < 5; round++) {
      assertThat(once("key " + round, "a")).hasSize(round + 1);
    }
    assertThat(journal.calls).noneMatch(call -> call.startsWith("snapshot"));
  }

  @Test
  @DisplayName("a node without a new result takes no snapshot")
  void nothingNew() throws IOException {
    once("key", "a");
    restart();
    journal.calls.clear();
    server.propose("b");
    once("key", "a");
    server.close();
    assertThat(journal.calls).doesNotContain("sync");
  }

  @Test
  @DisplayName("a copy that waits for the writer is released, and does not hold the snapshot up")
  void waitingCopy() throws IOException {
    once("key", "a");
    var copy = server.node.snapshot();
    server.workers.run("loop");
    server.workers.run("apply");
    restart();
    assertThat(copy).isDone();
    assertThat(journal.calls).containsOnlyOnce("release");
    assertThat(once("key", "a")).isEqualTo("a");
  }

  @Test
  @DisplayName("a sync that fails leaves no snapshot, and the node closes")
  void failingSync() throws IOException {
    once("key", "a");
    journal.onCall = call -> {
      if (call.equals("sync")) {
        throw new IllegalStateException("the disk is gone");
      }
    };
    server.close();
    assertThat(journal.calls).endsWith("sync", "closed");
    journal.onCall = call -> {};
    server.start(journal);
    assertThat(server.node.status().snapshotIndex()).isZero();
  }
}
