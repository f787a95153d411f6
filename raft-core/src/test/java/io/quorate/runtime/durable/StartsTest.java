// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static io.quorate.runtime.SteppedNode.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftConfig;
import io.quorate.Recovery;
import io.quorate.SnapshotPolicy;
import io.quorate.StatePosition;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Light snapshots, and the start of a state in a database. */
class StartsTest {
  private static final RaftConfig OFTEN = RaftConfig.builder()
      .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder()
          .everyEntries(4)
          .trailingEntries(0)
          .build())
      .build();

  private final Journal journal = new Journal();

  /** Returns a closed server whose log begins after the commands "abcdef". */
  private JournalServer compacted() throws IOException {
    JournalServer server = new JournalServer(OFTEN, 1).start(journal);
    server.propose("a", "b", "c", "d", "e", "f");
    assertThat(server.node.status().firstIndex()).isEqualTo(9);
    server.close();
    return server;
  }

  @Test
  @DisplayName("the log is compacted after a sync without a copy, and a start restores nothing")
  void withoutCopy() throws IOException {
    JournalServer server = compacted();
    assertThat(journal.calls).endsWith("end 8", "sync", "closed");
    server.start(journal);
    assertThat(server.propose("g").get(0).join().result()).isEqualTo("abcdefg");
    assertThat(journal.calls).noneMatch(call -> call.matches("(snapshot|restore).*"));
  }

  @Test
  @DisplayName("a failed sync stops the server, which keeps its log")
  void failedSync() throws IOException {
    JournalServer server = new JournalServer(OFTEN, 1).start(journal);
    journal.onCall = call -> {
      if (call.equals("sync")) {
        throw new IllegalStateException("EIO");
      }
    };
    server.propose("a", "b", "c", "d", "e", "f");
    assertThat(server.node.status().stopReason()).contains("failed to sync", "EIO");
    assertThat(server.node.status().firstIndex()).isEqualTo(1);
  }

  @Test
  @DisplayName("a state that has lost what the log relied on is refused, of whatever kind it is")
  void lostState() throws IOException {
    JournalServer server = compacted();
    assertThatThrownBy(() -> server.start(new Journal()))
        .hasMessageContainingAll("is empty", "only a database had the state", "move both away");
    server.workers.runAll();
    assertThatThrownBy(() -> server.start(entry -> "in memory"))
        .hasMessageContaining("only a database had the state");
  }

  @Test
  @DisplayName("a requested snapshot replaces a light one of the same entry, and can be restored")
  void copyOfSameEntry() throws IOException {
    JournalServer server = new JournalServer(OFTEN, 1).start(journal);
    server.propose("a", "b", "c", "d", "e", "f");
    CompletableFuture<?> copy = server.node.snapshot();
    server.workers.runAll();
    assertThat(copy).isCompleted();
    server.close();

    Journal empty = new Journal();
    server.start(empty);
    assertThat(empty.calls).startsWith("restore 8", "end 8", "sync");
    assertThat(empty.committed).isEqualTo("abcdef");
  }

  @Test
  @DisplayName("a state of another cluster is refused, although its entry is in the log")
  void otherCluster() throws IOException {
    JournalServer old = new JournalServer(RaftConfig.DEFAULT, 1).start(journal);
    old.propose("a");
    old.close();
    JournalServer server = new JournalServer(RaftConfig.DEFAULT, 2).start(new Journal());
    server.propose("x", "y");
    server.close();

    journal.calls.clear();
    assertThatThrownBy(() -> server.start(journal)).hasMessageContaining("another cluster");
    assertThatThrownBy(() -> new JournalServer(RaftConfig.DEFAULT, 3).start(journal))
        .hasMessageContainingAll("the log is empty", "keep both");
    assertThat(journal.calls).isEmpty();
  }

  @Test
  @DisplayName("a state with an entry that the log does not have is refused")
  void otherHistory() throws IOException {
    JournalServer server = new JournalServer(RaftConfig.DEFAULT, 1).start(journal);
    server.propose("a");
    server.close();
    String cluster = journal.position.cluster();

    journal.position = StatePosition.of(cluster, 3, 9, 1);
    assertThatThrownBy(() -> server.start(journal)).hasMessageContaining("another entry there");
    server.workers.runAll();
    journal.position = StatePosition.of(cluster, 4, 1, 1);
    assertThatThrownBy(() -> server.start(journal)).hasMessageContaining("log ends at index 3");
  }

  @Test
  @DisplayName("a state that knows only its index continues, and learns its cluster")
  void onlyIndex() throws IOException {
    JournalServer server = new JournalServer(RaftConfig.DEFAULT, 1).start(journal);
    server.propose("a");
    server.close();
    String cluster = journal.position.cluster();
    journal.position = StatePosition.ofIndex(3);

    server.start(journal).propose("b");
    assertThat(journal.committed).isEqualTo("ab");
    assertThat(journal.position.cluster()).isEqualTo(cluster);
  }

  @Test
  @DisplayName("a state with the position of the backup's cluster is restored, and gets a new one")
  void backup(@TempDir Path directory) throws IOException {
    JournalServer old = new JournalServer(OFTEN, 1).start(journal);
    old.propose("a", "b", "c", "d", "e", "f");
    Path file = directory.resolve("backup");
    CompletableFuture<?> backup = old.node.backup(file);
    old.workers.runAll();
    assertThat(backup).isCompleted();
    String oldCluster = journal.position.cluster();

    JournalServer server = new JournalServer(OFTEN, 2);
    try (var log = MemoryLogStorage.open(server.log);
        var snapshots = MemorySnapshotStore.open(server.snapshots)) {
      Recovery.restore(file, log, snapshots, A, Map.of(A, "a"));
    }
    server.onCreated();
    journal.calls.clear();
    server.start(journal); // As after a crash between restore and endBatch.

    long begin = server.node.status().firstIndex() - 1;
    assertThat(journal.calls).startsWith("restore " + begin, "end " + begin);
    assertThat(journal.committed).isEqualTo("abcdef");
    assertThat(journal.position.cluster()).isNotEqualTo(oldCluster);
  }

  @Test
  @DisplayName("a restore does not replace a database that has gone on after the backup")
  void laterThanBackup(@TempDir Path directory) throws IOException {
    JournalServer old = new JournalServer(OFTEN, 1).start(journal);
    old.propose("a");
    CompletableFuture<?> backup = old.node.backup(directory.resolve("backup"));
    old.workers.runAll();
    assertThat(backup).isCompleted();
    old.propose("b");

    JournalServer server = new JournalServer(OFTEN, 2);
    try (var log = MemoryLogStorage.open(server.log);
        var snapshots = MemorySnapshotStore.open(server.snapshots)) {
      Recovery.restore(directory.resolve("backup"), log, snapshots, A, Map.of(A, "a"));
    }
    server.onCreated();

    assertThatThrownBy(() -> server.start(journal)).hasMessageContaining("another cluster");
    journal.position = StatePosition.ofIndex(journal.position.index());
    assertThatThrownBy(() -> server.start(journal)).hasMessageContaining("begins with a backup");
    assertThat(journal.committed).isEqualTo("ab");
  }

  @Test
  @DisplayName("the bytes of a position never change")
  void frozenPosition() {
    byte[] bytes = {1, 0, 0, 0, 0, 0, 0, 1, 2, 0, 0, 0, 0, 0, 0, 0, 3, 0, 0, 0, 4, 'c'};
    assertThat(StatePosition.fromBytes(bytes)).isEqualTo(StatePosition.of("c", 258, 3, 4));
    assertThat(StatePosition.of("c", 258, 3, 4).toBytes()).isEqualTo(bytes);
    assertThat(StatePosition.fromBytes(null)).isEqualTo(StatePosition.NONE);
    bytes[0] = 2;
    assertThatThrownBy(() -> StatePosition.fromBytes(bytes)).hasMessageContaining("newer");
  }
}
