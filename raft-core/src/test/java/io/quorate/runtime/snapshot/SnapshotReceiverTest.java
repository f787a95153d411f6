// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.snapshot.SnapshotReceiver.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.backpressure.SnapshotTraffic;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.pace.BackgroundPace;
import io.quorate.runtime.pace.NodePace;
import io.quorate.runtime.storage.FullDiskSnapshotBudget;
import io.quorate.runtime.storage.SnapshotSpace;
import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Two servers send different snapshots to a follower that has room for one unfinished one. */
class SnapshotReceiverTest {
  private static final NodeId DESIGNATED = NodeId.of("c");
  private static final NodeId OTHER_DESIGNATED = NodeId.of("d");
  private static final ClusterConfiguration MEMBERS =
      ClusterConfiguration.ofVoters(List.of(A, B, DESIGNATED, OTHER_DESIGNATED));
  private static final int SIZE = 1000;
  private static final int CHUNK = 10;

  private final FakeTransport transport = new FakeTransport(A);
  private final RaftCore core;
  private final SnapshotReceiver receiver;
  private final SnapshotTransfers transfers;
  private final SteppedWorkers workers = new SteppedWorkers();
  private final SyncMeter log = new SyncMeter("a", workers);
  private Duration writeTime = Duration.ofSeconds(1);
  private long now;

  SnapshotReceiverTest() throws IOException {
    Workers.Worker<LoopTask> loop = workers.worker("loop");
    core = new RaftCore(
        GroupId.FIRST,
        A,
        NodeStarter.coreOptions(RaftConfig.DEFAULT),
        InitialState.of(new RecoveredLog(
            new HardState(1, null, 9), metadata(0), 9, List.of(new EntryId(1, 1)), List.of())),
        new SplittableRandom(1),
        0);
    CoreHandle coreHandle = new CoreHandle(GroupId.FIRST, core, loop);
    NodeContext node = new NodeContext(
        A,
        RaftConfig.DEFAULT,
        workers,
        coreHandle,
        new MessageSender(transport, workers),
        loop,
        workers.worker("apply"));
    receiver = new SnapshotReceiver(
        node,
        MemorySnapshotStore.open(new MemorySnapshotDisk()),
        new NodePace(new BackgroundPace(workers, log, this::spareBytesSlowly)),
        new SnapshotSpace(new FullDiskSnapshotBudget(), node, false, false),
        new Compaction(coreHandle, SnapshotPolicy.DEFAULT),
        null);
    SnapshotSender sender = new SnapshotSender(
        new SnapshotSource(null, coreHandle.id(), List::of),
        RaftConfig.DEFAULT,
        node.sender(),
        coreHandle,
        node.applier(),
        new HashSet<>(),
        new Compaction(coreHandle, SnapshotPolicy.DEFAULT),
        new OutgoingSnapshot.Budget(new ByteBudget(1 << 30), new SnapshotTraffic()));
    transfers = new SnapshotTransfers(sender, receiver, new ByteBudget(1 << 30), workers);
  }

  private static SnapshotMetadata metadata(long index) {
    return new SnapshotMetadata(index == 0 ? EntryId.NONE : new EntryId(index, 1), MEMBERS, 0);
  }

  /**
   * Delivers a chunk, and returns the answer. B leads, and the others share their snapshots. The
   * content differs from sender to sender.
   */
  private long offer(NodeId from, long index, long offset) {
    InstallSnapshot install = new InstallSnapshot(LogId.FIRST, from, A, 1, 0, metadata(index));
    receiver.onChunk(
        new SnapshotChunk(
            install,
            SIZE,
            from.toString().hashCode(),
            offset,
            Bytes.wrap(new byte[CHUNK]),
            !from.equals(B)),
        now);
    return ((SnapshotChunkResponse) transport.takeSent().get(0)).received();
  }

  @Test
  @DisplayName("a newer shared snapshot does not interrupt the leader's, however long that takes")
  void leaderHasPriority() {
    for (long offset = 0; offset < 20 * CHUNK; offset += CHUNK) {
      assertThat(offer(B, 5, offset)).isEqualTo(offset + CHUNK);
      now += Duration.ofSeconds(2).toNanos();
      assertThat(offer(DESIGNATED, 8, 0)).isEqualTo(REFUSED);
    }
  }

  @Test
  @DisplayName("the leader's snapshot interrupts a shared one")
  void leaderInterrupts() {
    assertThat(offer(DESIGNATED, 8, 0)).isEqualTo(CHUNK);
    assertThat(offer(B, 5, 0)).isEqualTo(CHUNK);
    assertThat(offer(DESIGNATED, 8, CHUNK)).isEqualTo(REFUSED);
  }

  @Test
  @DisplayName("of two shared snapshots with the same index, the first one goes on")
  void sameIndex() {
    assertThat(offer(DESIGNATED, 8, 0)).isEqualTo(CHUNK);
    assertThat(offer(OTHER_DESIGNATED, 8, 0)).isEqualTo(REFUSED);
    assertThat(offer(DESIGNATED, 8, CHUNK)).isEqualTo(2 * CHUNK);
  }

  @Test
  @DisplayName("a shared snapshot replaces an older shared one")
  void newerShared() {
    assertThat(offer(DESIGNATED, 5, 0)).isEqualTo(CHUNK);
    assertThat(offer(OTHER_DESIGNATED, 8, 0)).isEqualTo(CHUNK);
    assertThat(offer(DESIGNATED, 5, CHUNK)).isEqualTo(REFUSED);
  }

  @Test
  @DisplayName("a snapshot that the leader has given up does not keep shared ones out")
  void abandoned() {
    assertThat(offer(B, 5, 0)).isEqualTo(CHUNK);
    now += Duration.ofSeconds(6).toNanos();
    assertThat(offer(DESIGNATED, 8, 0)).isEqualTo(CHUNK);
    assertThat(offer(OTHER_DESIGNATED, 9, 0)).isEqualTo(CHUNK);
  }

  @Test
  @DisplayName("shared snapshots do not pile up ahead of a state machine that lags")
  void machineLags() {
    core.step(now, new Input.SnapshotCreated(metadata(5)));

    assertThat(offer(DESIGNATED, 8, 0)).isEqualTo(REFUSED);
  }

  @Test
  @DisplayName(
      "a newer shared snapshot does not stand in for one that the leader sends as a repair")
  void repair() {
    core.step(now, new Input.SnapshotCreated(metadata(8)));

    assertThat(offer(B, 5, 0)).isEqualTo(CHUNK);
  }

  @Test
  @DisplayName("a full disk takes no further snapshot until the last one is restored")
  void fullDuringRestore() {
    core.step(now, new Input.Received(new InstallSnapshot(LogId.FIRST, B, A, 1, 0, metadata(20))));
    for (Effect effect : core.flush(now)) {
      if (effect instanceof Effect.Persist persist) {
        core.step(now, new Input.Persisted(persist.sequence()));
      }
    }
    assertThat(core.flush(now)).contains(new Effect.Restore(metadata(20)));
    assertThat(offer(B, 25, 0)).as("with room").isEqualTo(CHUNK);

    core.step(now, new Input.DiskFull(true));
    assertThat(offer(B, 30, 0)).isEqualTo(REFUSED);

    core.step(now, new Input.Restored(20));
    assertThat(offer(B, 30, 0)).isEqualTo(CHUNK);
  }

  /** Delivers 1 MiB of a large snapshot, and returns the deadline of the worker. */
  private long deliverBesideBusyLog(long offset) {
    log.begin();
    workers.stall(1);
    InstallSnapshot install = new InstallSnapshot(LogId.FIRST, B, A, 1, 0, metadata(5));
    return transfers.handle(List.of(new SnapshotTransfers.Arrived(
        new SnapshotChunk(install, 8 << 20, 0, offset, Bytes.wrap(new byte[1 << 20]), false))));
  }

  private List<Long> answers() {
    return transport.takeSent().stream()
        .map(answer -> ((SnapshotChunkResponse) answer).received())
        .toList();
  }

  @Test
  @DisplayName("beside a busy log, the answer waits instead of the thread that all groups share")
  void delaysTheAnswer() {
    long deadline = deliverBesideBusyLog(0);
    assertThat(answers()).isEmpty();
    assertThat(deadline).isEqualTo(workers.nanoTime() + Duration.ofMillis(100).toNanos());

    workers.stall(deadline - workers.nanoTime());
    assertThat(transfers.handle(List.of())).isEqualTo(Long.MAX_VALUE);
    assertThat(answers()).containsExactly(1L << 20);
  }

  @Test
  @DisplayName("the next chunk of a window does not end the pause of an answer")
  void delaysEachAnswer() {
    writeTime = Duration.ofMillis(20);
    deliverBesideBusyLog(0);
    writeTime = Duration.ofMillis(5);
    deliverBesideBusyLog(1 << 20);
    assertThat(answers()).isEmpty();

    workers.stall(Duration.ofMillis(25).toNanos());
    assertThat(transfers.handle(List.of())).isEqualTo(Long.MAX_VALUE);
    assertThat(answers()).containsExactly(1L << 20, 2L << 20);
  }

  @Test
  @DisplayName("a sender that repeats its chunk gets both answers at once")
  void repeatedChunk() {
    deliverBesideBusyLog(0);

    assertThat(deliverBesideBusyLog(0)).isEqualTo(Long.MAX_VALUE);
    assertThat(answers()).containsExactly(1L << 20, 1L << 20);
  }

  /** The receiver asks for the space while it writes a chunk, so this makes the disk take time. */
  private long spareBytesSlowly() {
    workers.stall(writeTime.toNanos());
    return Long.MAX_VALUE;
  }
}
