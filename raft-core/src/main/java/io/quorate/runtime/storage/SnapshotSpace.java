// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.core.api.CoreStatus;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** One node's claim to the {@link FullDiskSnapshotBudget} of its server. */
public final class SnapshotSpace {
  /** Time without a chunk after which a transfer loses its claim. Senders repeat much sooner. */
  private static final long LAPSE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final FullDiskSnapshotBudget budget;
  private final CoreHandle coreHandle;
  private final Workers workers;
  private final boolean isWitness;
  private final boolean hasDatabase;

  public SnapshotSpace(
      FullDiskSnapshotBudget budget, NodeContext node, boolean isWitness, boolean hasDatabase) {
    this.budget = budget;
    this.coreHandle = node.core();
    this.workers = node.workers();
    this.isWitness = isWitness;
    this.hasDatabase = hasDatabase;
  }

  /**
   * Claims the space for the rest of a snapshot, and for the database that it becomes. Shared
   * snapshots and those of a witness need no claim, because they take the place of own ones.
   *
   * @param stored number of bytes that the store has already
   * @throws IOException if the disk is full, and lacks that space or still needs it for a restore
   */
  public void require(SnapshotStore store, SnapshotChunk chunk, long stored) throws IOException {
    if (isWitness || chunk.shared()) {
      return;
    }
    CoreStatus before = coreHandle.status();
    if (!before.diskFull()) {
      return;
    }
    if (before.lastApplied() < before.base().index()) {
      // A new leader cannot tell a slow restore from entries that this server cannot apply.
      throw new IOException("the disk is full, and the previous snapshot is not restored yet");
    }
    long rest = chunk.size() - stored;
    long index = chunk.install().snapshot().lastIncluded().index();
    long lapsesAt = workers.nanoTime() + LAPSE_NANOS;
    budget.claim(
        coreHandle.id(), hasDatabase ? rest + chunk.size() : rest, store.usableBytes(), () -> {
          CoreStatus status = coreHandle.status();
          boolean isRestoring = status.snapshot().index() >= index && status.stopReason() == null;
          return status.lastApplied() >= index
              || (!isRestoring && workers.nanoTime() - lapsesAt >= 0);
        });
  }

  /** Ends the claim, because the node is closed. */
  public void release() {
    budget.release(coreHandle.id());
  }
}
