// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ServersInMemory.Sum;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots and backups of a single server, with real files. */
class SnapshotFilesTest {
  private static final NodeId SELF = NodeId.of("a");
  private static final Map<NodeId, String> SEEDS = Map.of(SELF, "a");
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(100))
      .heartbeatInterval(Duration.ofMillis(10))
      .requestTimeout(Duration.ofMinutes(1))
      .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
      .build();

  private final MemoryDisk disk = new MemoryDisk();

  @TempDir
  private Path directory = Path.of("");

  private static RaftNode<Long, Long> start(MemoryDisk disk, SnapshotStore store)
      throws IOException {
    return RaftNode.builder(new Sum(), Codec.int64())
        .transport(new MemoryNetwork().transport(SELF))
        .storage(MemoryLogStorage.open(disk))
        .snapshots(store)
        .config(CONFIG)
        .seeds(SEEDS)
        .start();
  }

  private Path snapshotFile() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".snapshot"))
          .findFirst()
          .orElseThrow();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("a new snapshot of the same state replaces a file that is damaged or gone")
  void replaces(boolean isDeleted) throws IOException {
    SnapshotStore store = FileSnapshotStore.open(directory);
    try (RaftNode<Long, Long> node = start(disk, store)) {
      node.propose(5L).join();
      node.snapshot().join();
      StoredSnapshot stored = store.list(GroupId.FIRST).get(0);
      // The store keeps the file open, as for a follower.
      byte[] content = store.read(GroupId.FIRST, stored, 0, 1 << 16);
      byte[] file = Files.readAllBytes(snapshotFile());
      file[file.length - 1] ^= 1;
      Files.write(snapshotFile(), file);
      if (isDeleted) {
        Files.delete(snapshotFile());
      }

      node.snapshot().join();
      assertThat(store.read(GroupId.FIRST, stored, 0, 1 << 16)).isEqualTo(content);
    }
    try (RaftNode<Long, Long> node = start(disk, FileSnapshotStore.open(directory))) {
      assertThat(node.propose(1L).join().result()).isEqualTo(6);
    }
  }

  @Test
  @DisplayName("any number of backups can follow each other")
  void backups() throws IOException {
    try (RaftNode<Long, Long> node = start(disk, MemorySnapshotStore.create())) {
      for (int i = 0; i < 5; i++) {
        long index = node.propose(1L).join().index();
        assertThat(node.backup(directory.resolve("backup" + i)).join().last().index())
            .isGreaterThanOrEqualTo(index);
      }
    }
  }

  /** Restores a backup, and returns the first token of the new cluster. */
  private static long tokenAfterRestore(Path backup, long highestSeen) throws IOException {
    MemoryDisk empty = new MemoryDisk();
    SnapshotStore store = MemorySnapshotStore.create();
    try (LogStorage log = MemoryLogStorage.open(empty)) {
      Recovery.restore(backup, log, store, SELF, SEEDS);
      if (highestSeen > 0) {
        Recovery.continueTokensAfter(log, GroupId.FIRST, highestSeen);
      }
    }
    try (RaftNode<Long, Long> node = start(empty, store)) {
      return node.propose(1L).join().term();
    }
  }

  @Test
  @DisplayName("tokens continue at the clock after each restore, or at the operator's value")
  void tokens() throws IOException {
    Path backup = directory.resolve("backup");
    try (RaftNode<Long, Long> node = start(disk, MemorySnapshotStore.create())) {
      node.propose(1L).join();
      node.backup(backup).join();
      node.propose(1L).join();
    }
    long clock = System.currentTimeMillis();
    assertThat(tokenAfterRestore(backup, 0)).isGreaterThan(clock);
    assertThat(tokenAfterRestore(backup, 2 * clock)).isEqualTo(2 * clock + 1);

    try (LogStorage log = MemoryLogStorage.open(disk)) {
      assertThatThrownBy(() -> Recovery.continueTokensAfter(log, GroupId.FIRST, clock))
          .hasMessageContaining("directly after a forced configuration or a restore");
      assertThatThrownBy(() -> Recovery.continueTokensAfter(log, GroupId.FIRST, Long.MAX_VALUE))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
