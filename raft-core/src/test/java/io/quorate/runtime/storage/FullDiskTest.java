// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.log.SegmentLog;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.worker.ThreadWorkers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node whose storage has no room for further commands (F15). */
@Timeout(60)
class FullDiskTest {
  @Test
  @DisplayName("a server with a full disk refuses commands, and accepts them again without a write")
  void refusesCommands() {
    SteppedNode node = new SteppedNode(A).leading();
    node.storage.setFull(true);
    SteppedNode.TrackedRequest<?> last = node.propose("accepted");
    node.workers.runAll();
    SteppedNode.TrackedRequest<?> refused = node.propose("refused");
    SteppedNode.TrackedRequest<?> read = node.read();
    node.workers.runAll();
    assertThat(last.failure()).isNull();
    assertThat(refused.failure())
        .isInstanceOf(OverloadedException.class)
        .hasMessageStartingWith("the disks of [a] are full");
    assertThat(read.result()).isEqualTo(1);
    assertThat(node.node.status()).asString().contains(" DISK FULL");

    node.storage.setFull(false);
    node.workers.pass(TimeUnit.SECONDS.toNanos(1));
    node.workers.runAll();
    node.propose("again");
    node.workers.runAll();
    assertThat(node.applied).containsExactly("accepted", "again");
  }

  @Test
  @DisplayName("a follower with a full disk still acknowledges entries")
  void follower() {
    SteppedNode node = new SteppedNode(A, B, C);
    node.storage.setFull(true);
    node.append(B, 1, EntryId.NONE, 0);
    node.workers.runAll();
    assertThat(node.takeAcknowledged()).containsExactly(0L);
    assertThat(node.node.status().diskFull()).isTrue();
  }

  @Test
  @DisplayName("a server watches its disk although it has written nothing since its start")
  void withoutWrites() {
    SteppedNode node = new SteppedNode(A, B, C);
    node.storage.setFull(true);
    node.workers.pass(TimeUnit.SECONDS.toNanos(5));
    node.workers.runAll();
    assertThat(node.node.status().diskFull()).isTrue();
  }

  @Test
  @DisplayName("a server starts on a full disk, answers reads, and takes commands when it has room")
  void onThreads(@TempDir Path directory)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    AtomicLong reserved = new AtomicLong(Long.MAX_VALUE);
    try (RaftNode<Long, Long> node = start(SegmentLog.open(directory, reserved::get))) {
      Await.until(node, () -> node.status().diskFull() && node.status().role() == RaftRole.LEADER);
      assertThat(node.read(() -> 7).get(30, TimeUnit.SECONDS)).isEqualTo(7);
      assertThatThrownBy(() -> node.propose(1L).get(30, TimeUnit.SECONDS))
          .hasCauseInstanceOf(OverloadedException.class);

      reserved.set(0);
      Await.until(node, () -> !node.status().diskFull());
      assertThat(node.propose(1L).get(30, TimeUnit.SECONDS).result()).isEqualTo(1);
    }
  }

  private static RaftNode<Long, Long> start(SegmentLog storage) throws IOException {
    return NodeStarter.start(
        new ServerResources(new FakeTransport(A), storage, MemorySnapshotStore.create()),
        new NodeSettings<>(
            GroupId.FIRST,
            entry -> entry.command(),
            Codec.int64(),
            RaftConfig.builder().electionTimeout(Duration.ofMillis(20)).build(),
            new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
            List.of()),
        new ThreadWorkers("test"),
        new SplittableRandom(1),
        CoreObserver.NONE);
  }
}
