// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.core.RaftCore;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.SnapshotNeed;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.backpressure.SnapshotTraffic;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A follower that refuses every snapshot, for example because it has no snapshot store. */
class SnapshotSenderTest {
  private static final SnapshotMetadata METADATA =
      new SnapshotMetadata(new EntryId(5, 1), ClusterConfiguration.ofVoters(List.of(A, B)), 0);
  private static final InstallSnapshot INSTALL =
      new InstallSnapshot(LogId.FIRST, A, B, 1, 1, METADATA);

  private final SteppedWorkers workers = new SteppedWorkers();
  private final FakeTransport transport = new FakeTransport(A);
  private final MemorySnapshotDisk disk = new MemorySnapshotDisk();
  private final List<ApplierTask> applierTasks = new ArrayList<>();
  private final ByteBudget budget = new ByteBudget(100);
  private final StoredSnapshot stored;
  private final SnapshotSender sender;

  SnapshotSenderTest() throws IOException {
    MemorySnapshotStore store = MemorySnapshotStore.open(disk);
    SnapshotSink sink = store.create(GroupId.FIRST, METADATA);
    sink.write(new byte[100]);
    stored = sink.publish();
    Workers.Worker<LoopTask> loop = workers.worker("loop");
    loop.start(tasks -> Long.MAX_VALUE, (failure, tasks) -> {});
    Workers.Worker<ApplierTask> applier = workers.worker("apply");
    applier.start(
        tasks -> {
          applierTasks.addAll(tasks);
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {});
    RaftCore core = new RaftCore(
        GroupId.FIRST,
        A,
        NodeStarter.coreOptions(RaftConfig.DEFAULT),
        InitialState.of(
            new RecoveredLog(new HardState(1, null, 5), METADATA, 5, List.of(), List.of())),
        new SplittableRandom(1),
        0);
    CoreHandle coreHandle = new CoreHandle(GroupId.FIRST, core, loop);
    sender = new SnapshotSender(
        new SnapshotSource(store, GroupId.FIRST, List::of),
        RaftConfig.DEFAULT,
        new MessageSender(transport, workers),
        coreHandle,
        applier,
        new HashSet<>(),
        new Compaction(coreHandle, RaftConfig.DEFAULT.snapshots()),
        new OutgoingSnapshot.Budget(budget, new SnapshotTraffic()));
  }

  /** Refuses each chunk and asks for the snapshot again at once. Returns the number of chunks. */
  private int refuseFor(Duration time) {
    SnapshotChunkResponse refusal = new SnapshotChunkResponse(
        LogId.FIRST,
        B,
        A,
        1,
        1,
        METADATA.lastIncluded(),
        stored.checksum(),
        SnapshotReceiver.REFUSED);
    int chunks = 0;
    sender.send(INSTALL, 0);
    for (long now = 0; now < time.toNanos(); now += Duration.ofMillis(10).toNanos()) {
      sender.onTime(now);
      int sent = transport.takeSent().size();
      if (sent > 0) {
        chunks += sent;
        sender.onResponse(refusal, now);
        sender.send(INSTALL, now);
        // The refusal of a further chunk in flight must not end the next attempt.
        sender.onResponse(refusal, now);
      }
    }
    workers.runAll();
    return chunks;
  }

  @Test
  @DisplayName("the pauses before a refused snapshot is sent again become longer")
  void pauses() {
    assertThat(refuseFor(Duration.ofSeconds(15))).isBetween(5, 10);
    assertThat(applierTasks).as("requests to replace a good snapshot").isEmpty();
  }

  @Test
  @DisplayName("attempts that find no snapshot do not delay the first transfer that can begin")
  void noPauseWithoutTransfer() {
    SnapshotMetadata missing = new SnapshotMetadata(new EntryId(6, 1), METADATA.configuration(), 0);
    for (int heartbeat = 0; heartbeat < 10; heartbeat++) {
      sender.send(new InstallSnapshot(LogId.FIRST, A, B, 1, 1, missing), 0);
    }
    sender.send(INSTALL, 0);
    sender.onTime(0);
    assertThat(transport.takeSent()).hasSize(1);
  }

  @Test
  @DisplayName("refused, replaced and cancelled transfers give their memory back")
  void freesMemory() {
    refuseFor(Duration.ofSeconds(1));
    long later = Duration.ofSeconds(10).toNanos();
    sender.onTime(later);
    sender.send(INSTALL, later);
    sender.onTime(later);
    assertThat(budget.take(1)).isFalse();

    sender.cancel(B);
    assertThat(budget.take(100)).isTrue();
  }

  @Test
  @DisplayName("the sender replaces a damaged snapshot in its own store")
  void damagedSnapshot() throws IOException {
    disk.damage(GroupId.FIRST, stored, 50);
    refuseFor(Duration.ofSeconds(5));

    assertThat(applierTasks)
        .containsExactly(new ApplierTask.SnapshotNeeded(new SnapshotNeed.Replacement()));
  }

  @Test
  @DisplayName("a snapshot that is damaged after its first check is replaced too")
  void damagedLater() throws IOException {
    refuseFor(Duration.ofSeconds(15));
    assertThat(applierTasks).isEmpty();

    disk.damage(GroupId.FIRST, stored, 50);
    refuseFor(Duration.ofMinutes(4));
    assertThat(applierTasks)
        .contains(new ApplierTask.SnapshotNeeded(new SnapshotNeed.Replacement()));
  }
}
