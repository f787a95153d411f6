// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ServersInMemory.Sum;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.FailingSnapshots;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deleted group leaves nothing in memory or on disk, even if the process dies in the middle. */
@Timeout(60)
class DeletionLeavesNothingTest {
  private static final NodeId A = NodeId.of("a");
  private static final GroupId GROUP = new GroupId(7);
  private static final GroupId OTHER = new GroupId(77);
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(50))
      .maxWriteStall(Duration.ofMinutes(1))
      .requestTimeout(Duration.ofMinutes(1))
      .build();

  private final Path directory;
  private final MemoryDisk log = new MemoryDisk();
  private final MemorySnapshotDisk memory = new MemorySnapshotDisk();
  private boolean isOnDisk = true;
  private @Nullable RaftServer running;

  DeletionLeavesNothingTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @AfterEach
  void close() {
    if (running != null) {
      running.close();
    }
  }

  private SnapshotStore openStore() throws IOException {
    return isOnDisk ? FileSnapshotStore.open(directory) : MemorySnapshotStore.open(memory);
  }

  private RaftServer start(LogStorage storage, SnapshotStore store) throws IOException {
    running = RaftServer.builder()
        .transport(new MemoryNetwork().transport(A))
        .storage(storage)
        .snapshots(store)
        .seeds(Map.of(A, "a"))
        .config(CONFIG)
        .start();
    return running;
  }

  /** Gives a group a log, a snapshot, and the received part of another one, which it returns. */
  private static StoredSnapshot fill(RaftServer server, SnapshotStore store, GroupId group)
      throws Exception {
    RaftNode<Long, Long> node =
        server.node(group.value(), new Sum(), Codec.int64()).start();
    node.propose(5L).get();
    StoredSnapshot offered = new StoredSnapshot(node.snapshot().get(), 1000, 1);
    try (SnapshotSink part = store.receive(group, offered)) {
      part.write(new byte[10]);
    }
    return offered;
  }

  private void assertGone(SnapshotStore store, StoredSnapshot offered) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files.map(file -> String.valueOf(file.getFileName())))
          .noneMatch(name -> name.matches("g7[-.].*"));
    }
    assertThat(store.list(GROUP)).isEmpty();
    assertThat(received(store, GROUP, offered)).isZero();
  }

  private static long received(SnapshotStore store, GroupId group, StoredSnapshot offered)
      throws IOException {
    try (SnapshotSink part = store.receive(group, offered)) {
      return part.position();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("delete removes the snapshots and the received part of its group, and no others")
  void removesAllFiles(boolean onDisk) throws Exception {
    isOnDisk = onDisk;
    SnapshotStore store = openStore();
    RaftServer server = start(MemoryLogStorage.open(log), store);
    StoredSnapshot offered = fill(server, store, GROUP);
    StoredSnapshot ofOther = fill(server, store, OTHER);
    server.delete(GROUP.value());

    assertGone(store, offered);
    assertThat(store.list(OTHER)).hasSize(1);
    assertThat(received(store, OTHER, ofOther)).isEqualTo(10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("after a crash between the log and the snapshots, the next start removes the rest")
  void crashAfterLog(boolean onDisk) throws Exception {
    isOnDisk = onDisk;
    SnapshotStore store = openStore();
    RaftServer server = start(MemoryLogStorage.open(log), FailingSnapshots.in("remove", store));
    StoredSnapshot offered = fill(server, store, GROUP);
    StoredSnapshot ofOther = fill(server, store, OTHER);
    assertThatThrownBy(() -> server.delete(GROUP.value())).hasMessage("planned");
    server.close();

    SnapshotStore again = openStore();
    assertThat(start(MemoryLogStorage.open(log), again).groups()).containsExactly(OTHER.value());
    assertGone(again, offered);
    assertThat(received(again, OTHER, ofOther)).isEqualTo(10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "after a crash before the log is removed, the group is whole and the deletion is off")
  void crashBeforeLog(boolean onDisk) throws Exception {
    isOnDisk = onDisk;
    SnapshotStore store = openStore();
    FaultyStorage storage = FaultyStorage.over(MemoryLogStorage.open(log));
    storage.failRemovalsWith(new IOException("planned"));
    RaftServer server = start(storage, store);
    fill(server, store, GROUP);
    assertThatThrownBy(() -> server.delete(GROUP.value())).hasMessageContaining("planned");
    server.close();

    RaftServer second = start(MemoryLogStorage.open(log), openStore());
    RaftNode<Long, Long> node =
        second.node(GROUP.value(), new Sum(), Codec.int64()).start();
    assertThat(node.propose(1L).get().result()).isEqualTo(6);
    second.close();

    // The volume of the log is not mounted.
    SnapshotStore withoutLog = openStore();
    start(MemoryLogStorage.create(), withoutLog);
    assertThat(withoutLog.list(GROUP)).isNotEmpty();
  }

  @Test
  @DisplayName("a group can be deleted on a disk that has no room for the note")
  void fullDisk() throws Exception {
    SnapshotStore store = openStore();
    RaftServer server =
        start(MemoryLogStorage.open(log), FailingSnapshots.in("beginRemoval", store));
    StoredSnapshot offered = fill(server, store, GROUP);
    server.delete(GROUP.value());

    assertGone(store, offered);
  }

  @Test
  @DisplayName("the state machine of a deleted group is garbage, although it had distant deadlines")
  void leavesHeap() throws Exception {
    RaftServer server = start(MemoryLogStorage.open(log), MemorySnapshotStore.create());
    RaftNode<Long, Long> staying = server.node(0, new Sum(), Codec.int64()).start();
    staying.propose(1L).get();
    WeakReference<Sum> deleted = useAndDelete(server);

    Await.until(() -> {
      System.gc();
      return deleted.get() == null;
    });
    assertThat(staying.propose(1L).get().result()).isEqualTo(2);
  }

  private static WeakReference<Sum> useAndDelete(RaftServer server) throws Exception {
    Sum sum = new Sum();
    RaftNode<Long, Long> node = server.node(GROUP.value(), sum, Codec.int64()).start();
    node.propose(1L, Duration.ofDays(1)).get();
    node.snapshot().get();
    server.delete(GROUP.value());
    return new WeakReference<>(sum);
  }
}
