// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ServersInMemory.Sum;
import io.quorate.fixtures.Await;
import io.quorate.log.SegmentLog;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.spi.LogStorage;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The log of a running server, and what others do to its files and its callers. */
@Timeout(60)
class SharedLogTest {
  private static final NodeId A = NodeId.of("a");
  private static final RaftConfig CONFIG =
      RaftConfig.builder().electionTimeout(Duration.ofMillis(50)).build();

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "open files cannot be moved")
  @DisplayName("a server whose files are gone says so, refuses commands, and gives a backup")
  void filesGone(@TempDir Path root) throws Exception {
    Path data = root.resolve("a");
    Sum state = new Sum();
    try (RaftNode<Long, Long> node = RaftNode.builder(state, Codec.int64())
        .config(CONFIG)
        .transport(new MemoryNetwork().transport(A))
        .dataDirectory(data)
        .bootstrap(List.of(A))
        .start()) {
      node.propose(5L).get();
      Files.move(data, root.resolve("trash"));
      Await.until(node, () -> {
        node.propose(0L).handle((applied, refusal) -> 0).get();
        return node.status().diskFull();
      });

      assertThat(node.health().findings()).extracting(Finding::kind).contains("files-gone");
      assertThat(node.health().live()).isTrue();
      assertThatThrownBy(() -> node.propose(1L).get())
          .hasCauseInstanceOf(OverloadedException.class)
          .hasMessageContaining("or log files there are gone");
      assertThat(node.status()).asString().contains("DISK FULL OR FILES GONE");
      assertThat(node.read(state::value).get()).isEqualTo(5);
      Files.createDirectories(data.resolve("snapshots"));
      node.backup(root.resolve("backup")).get();
      assertThat(root.resolve("backup")).isNotEmptyFile();
    }
  }

  @Test
  @Tag("slow")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "open files cannot be moved")
  @DisplayName("a server whose snapshot is gone says so, and goes on until it takes a new one")
  void snapshotGone(@TempDir Path data) throws Exception {
    try (RaftNode<Long, Long> node = RaftNode.builder(new Sum(), Codec.int64())
        .config(CONFIG)
        .transport(new MemoryNetwork().transport(A))
        .dataDirectory(data.resolve("a"))
        .bootstrap(List.of(A))
        .start()) {
      node.propose(5L).get();
      node.snapshot().get();
      Files.move(data.resolve("a/snapshots"), data.resolve("trash"));
      Await.until(node, () -> {
        node.propose(0L).get();
        return missesFiles(node);
      });

      Files.createDirectory(data.resolve("a/snapshots"));
      node.snapshot().get();
      Await.until(node, () -> {
        node.propose(0L).get();
        return !missesFiles(node);
      });
      assertThat(node.propose(1L).get().result()).isEqualTo(6);
    }
  }

  @Test
  @Tag("slow")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "open files cannot be moved")
  @DisplayName("a follower whose files are gone is not ready, and does not blame a full disk")
  void filesOfFollowerGone(@TempDir Path root) throws Exception {
    NodeId learner = NodeId.of("b");
    MemoryNetwork network = new MemoryNetwork();
    try (RaftNode<Long, Long> leader = RaftNode.builder(new Sum(), Codec.int64())
            .config(CONFIG)
            .transport(network.transport(A))
            .dataDirectory(root.resolve("a"))
            .bootstrap(List.of(A))
            .start();
        RaftNode<Long, Long> node = RaftNode.builder(new Sum(), Codec.int64())
            .config(CONFIG)
            .transport(network.transport(learner))
            .dataDirectory(root.resolve("b"))
            .join()
            .start()) {
      leader.change(change -> change.addLearner(learner)).get();
      node.propose(5L).get();
      Files.move(root.resolve("b"), root.resolve("trash"));
      String waitsFor = Await.value(
          List.of(node),
          () -> {
            leader.propose(0L).get();
            return node.health().waitsFor();
          },
          text -> text.contains("no entries"));

      assertThat(waitsFor).startsWith("log files of b are gone");
    }
  }

  private static boolean missesFiles(RaftNode<?, ?> node) {
    return node.health().findings().stream().map(Finding::kind).anyMatch("files-gone"::equals);
  }

  @Test
  @DisplayName("a thread of the application never writes to the log, and keeps its interrupt")
  void onlyOwnThreadsWrite(@TempDir Path directory) throws Exception {
    Thread caller = Thread.currentThread();
    Set<Thread> writers = ConcurrentHashMap.newKeySet();
    LogStorage real = SegmentLog.open(directory);
    LogStorage watched = (LogStorage) Proxy.newProxyInstance(
        LogStorage.class.getClassLoader(),
        new Class<?>[] {LogStorage.class},
        (self, call, args) -> {
          if (call.getName().startsWith("write") || call.getName().equals("remove")) {
            writers.add(Thread.currentThread());
          }
          if (call.getName().equals("remove")) {
            caller.interrupt();
          }
          return call.invoke(real, args);
        });
    try (RaftServer server = RaftServer.builder()
        .config(CONFIG)
        .transport(new MemoryNetwork().transport(A))
        .storage(watched)
        .snapshots(MemorySnapshotStore.create())
        .seeds(Map.of(A, "a"))
        .start()) {
      RaftNode<Long, Long> other = server.node(1, new Sum(), Codec.int64()).start();
      server.node(2, new Sum(), Codec.int64()).bootstrap(List.of(A)).start();
      server.delete(2);

      assertThat(Thread.interrupted()).isTrue();
      assertThat(server.groups()).doesNotContain(2L);
      assertThat(other.propose(3L).get().result()).isEqualTo(3);
      assertThat(writers).isNotEmpty().doesNotContain(caller);
    }
  }
}
