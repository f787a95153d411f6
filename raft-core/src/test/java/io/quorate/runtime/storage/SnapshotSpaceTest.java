// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.core.RaftCore;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A follower with a full disk receives a snapshot, and another group asks for the same space. */
class SnapshotSpaceTest {
  private static final ClusterConfiguration MEMBERS = ClusterConfiguration.ofVoters(List.of(A, B));
  private static final SnapshotMetadata SNAPSHOT =
      new SnapshotMetadata(new EntryId(5, 1), MEMBERS, 0);
  private static final long SIZE = 1000;

  private final FullDiskSnapshotBudget budget = new FullDiskSnapshotBudget();
  private final SteppedWorkers workers = new SteppedWorkers();
  private final RaftCore core;
  private final NodeContext node;

  SnapshotSpaceTest() {
    core = new RaftCore(
        GroupId.FIRST,
        A,
        NodeStarter.coreOptions(RaftConfig.DEFAULT),
        InitialState.of(RecoveredLog.bootstrap(MEMBERS)),
        new SplittableRandom(1),
        0);
    Workers.Worker<LoopTask> loop = workers.worker("loop");
    node = new NodeContext(
        A,
        RaftConfig.DEFAULT,
        workers,
        new CoreHandle(GroupId.FIRST, core, loop),
        new MessageSender(new FakeTransport(A), workers),
        loop,
        workers.worker("apply"));
    core.step(0, new Input.DiskFull(true));
  }

  private static void receive(SnapshotSpace space, long stored, boolean isShared)
      throws IOException {
    InstallSnapshot install = new InstallSnapshot(LogId.FIRST, B, A, 1, 0, SNAPSHOT);
    try (MemorySnapshotStore store = MemorySnapshotStore.open(new MemorySnapshotDisk())) {
      space.require(
          store,
          new SnapshotChunk(install, SIZE, 0, stored, Bytes.wrap(new byte[1]), isShared),
          stored);
    }
  }

  private SnapshotSpace plainSpace() {
    return new SnapshotSpace(budget, node, /* isWitness= */ false, /* hasDatabase= */ false);
  }

  /** Returns the number of bytes that another group must leave to this one. */
  private long claimed() {
    for (long bytes = 0; ; bytes++) {
      try {
        budget.claim(new GroupId(7), 1, FullDiskSnapshotBudget.FLOOR_BYTES + 1 + bytes, () -> true);
        return bytes;
      } catch (IOException _) {
        assertThat(bytes).isLessThan(2 * SIZE);
      }
    }
  }

  @Test
  @DisplayName("a transfer claims the bytes that it lacks, until its node closes")
  void claimsTheRest() throws IOException {
    SnapshotSpace space = plainSpace();
    receive(space, 400, false);
    assertThat(claimed()).isEqualTo(600);

    space.release();
    assertThat(claimed()).isZero();
  }

  @Test
  @DisplayName("a state in a database claims the size of the snapshot once more")
  void claimsTheDatabase() throws IOException {
    receive(
        new SnapshotSpace(budget, node, /* isWitness= */ false, /* hasDatabase= */ true),
        400,
        false);

    assertThat(claimed()).isEqualTo(600 + SIZE);
  }

  @Test
  @DisplayName("a witness, a shared snapshot and a disk with room claim nothing")
  void claimsNothing() throws IOException {
    receive(
        new SnapshotSpace(budget, node, /* isWitness= */ true, /* hasDatabase= */ false), 0, false);
    receive(plainSpace(), 0, true);
    core.step(0, new Input.DiskFull(false));
    receive(plainSpace(), 0, false);

    assertThat(claimed()).isZero();
  }

  @Test
  @DisplayName("a transfer loses its claim 30 seconds after its last chunk")
  void lapses() throws IOException {
    receive(plainSpace(), 0, false);
    workers.stall(Duration.ofSeconds(29).toNanos());
    assertThat(claimed()).isEqualTo(SIZE);

    workers.stall(Duration.ofSeconds(1).toNanos());
    assertThat(claimed()).isZero();
  }

  @Test
  @DisplayName("a complete snapshot keeps its claim through a slow restore, unless the node stops")
  void lastsThroughTheRestore() throws IOException {
    receive(plainSpace(), 0, false);
    core.step(0, new Input.Received(new InstallSnapshot(LogId.FIRST, B, A, 1, 0, SNAPSHOT)));
    workers.stall(Duration.ofHours(1).toNanos());
    assertThat(claimed()).isEqualTo(SIZE);

    core.step(0, new Input.Failed("the restore has failed"));
    assertThat(claimed()).isZero();
  }
}
