// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.SnapshotPolicy;
import io.quorate.runtime.backpressure.NodeMemory;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.metrics.SnapshotMeter;
import io.quorate.runtime.pace.BackgroundPace;
import io.quorate.runtime.pace.NodePace;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.storage.SnapshotSpace;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Builds the parts of one node that store and transfer snapshots, and owns their two workers. */
public final class SnapshotParts {
  private static final SafeLogger LOG = SafeLogger.limited(SnapshotParts.class);

  private final NodeContext node;
  private final @Nullable SnapshotStore store;
  private final Workers.Worker<SnapshotTransfers.Task> transferQueue;
  private final Workers.Worker<SnapshotWriter.Task> writerQueue;
  private final SnapshotMeter meter;
  private final NodePace pace;
  private final SnapshotSpace space;
  private final Compaction compaction;
  private final boolean isOwnStore;
  private final CaptureKeeper keeper;
  private final BackupSource backups;
  private final SnapshotReceiver receiver;
  private final SnapshotSender sender;
  private final SnapshotTransfers transfers;
  private final @Nullable SnapshotWriter writer;

  /** Creates the parts. The workers only queue their tasks until {@link #start}. */
  public SnapshotParts(
      NodeContext node,
      ServerResources resources,
      BackgroundPace serverPace,
      SnapshotSpace space,
      CallbackExecutor callbacks,
      NodeObserver observer,
      SnapshotMeter meter,
      NodeMemory memory) {
    this.node = node;
    this.store = resources.snapshots();
    this.isOwnStore = resources.isOwnStore();
    this.meter = meter;
    this.space = space;
    Workers workers = node.workers();
    SnapshotPolicy policy = node.config().snapshots();
    transferQueue = workers.worker("snapshot-streams");
    writerQueue = workers.worker("snapshot-writer");
    pace = new NodePace(serverPace);
    compaction = new Compaction(node.core(), policy);

    Set<StoredSnapshot> sending = ConcurrentHashMap.newKeySet();
    PinnedSnapshots pinned = new PinnedSnapshots();
    keeper = new CaptureKeeper(node, compaction, sending, pinned);
    SnapshotSource source = new SnapshotSource(store, node.group(), keeper::usable);
    backups = new BackupSource(source, pinned, pace, workers, transferQueue);
    SnapshotRetention retention = null;
    if (store == null) {
      writer = null;
    } else {
      retention = new SnapshotRetention(
          store,
          node.group(),
          policy.keep(),
          node.core()::neededSnapshot,
          snapshot -> sending.contains(snapshot)
              || pinned.isHeld(snapshot, workers.nanoTime())
              || keeper.needs(snapshot));
      writer = new SnapshotWriter(
          node,
          new SnapshotWriter.Target(store, pace, retention, keeper, backups),
          compaction,
          callbacks,
          observer,
          meter,
          transferQueue);
    }

    receiver = new SnapshotReceiver(node, store, pace, space, compaction, retention);
    sender = new SnapshotSender(
        source,
        node.config(),
        node.sender(),
        node.core(),
        node.applier(),
        sending,
        compaction,
        new OutgoingSnapshot.Budget(memory.sentChunks, memory.snapshotTraffic));
    transfers = new SnapshotTransfers(sender, receiver, memory.chunks, workers);
  }

  public void start() {
    if (store != null) {
      try {
        store.list(node.group()).stream()
            .findFirst()
            .ifPresent(newest -> pace.setSnapshotBytes(newest.size()));
      } catch (Throwable e) {
        Failures.log(LOG, "the snapshots of " + node.group() + " could not be listed", e);
      }
    }
    node.start(transferQueue, tasks -> {
      long next = transfers.handle(tasks);
      long now = node.workers().nanoTime();
      return Math.min(next, Math.min(keeper.onTime(now), backups.onTime(now)));
    });
    if (writer != null) {
      node.start(writerQueue, writer);
    }
  }

  public @Nullable SnapshotStore store() {
    return store;
  }

  /** Returns the queue of the worker that sends and receives snapshots. */
  public Workers.Worker<SnapshotTransfers.Task> transfers() {
    return transferQueue;
  }

  /** Queues a capture for writing. Returns false if the caller must release it instead. */
  public boolean write(SnapshotWriter.Task capture) {
    return writer != null
        && writer.post(capture.keptIf(capture.mayKeep() && isOwnStore), writerQueue);
  }

  /** See {@link CaptureKeeper#releasedIndex}. */
  public long releasedIndex() {
    return keeper.releasedIndex();
  }

  /** See {@link SnapshotWriter#postLast}. Meanwhile no capture of the server pauses. */
  public void writeLast(SnapshotWriter.Task light, CompletableFuture<Void> ended) {
    if (writer == null) {
      ended.complete(null);
    } else {
      pace.awaitUntilClosed();
      writer.postLast(light, writerQueue, ended);
    }
  }

  /**
   * Sets whether a request or a repair waits for the present capture. Meanwhile no capture of the
   * server pauses, because the client of a backup has a timeout.
   */
  public void setAwaited(boolean isAwaited) {
    pace.setCaptureAwaited(isAwaited);
  }

  /** Returns the size of the newest snapshot, or 0. */
  public long snapshotBytes() {
    return pace.snapshotBytes();
  }

  /** See {@code BackgroundPace.hasAmpleSpace}. */
  public boolean hasAmpleSpace() {
    return pace.hasAmpleSpace();
  }

  /** See {@link NodePace#retainLog}. */
  boolean retainLog(long bytes) {
    return pace.retainLog(bytes);
  }

  public SnapshotMeter meter() {
    return meter;
  }

  public Compaction compaction() {
    return compaction;
  }

  public BackupSource backups() {
    return backups;
  }

  /**
   * Makes the current capture and all later ones fail, and ends all pauses, because the node is
   * being closed.
   */
  public void abortCaptures() {
    if (writer != null) {
      writer.close();
    }
    pace.close();
  }

  /**
   * Closes both workers without waiting. Each future completes when its worker uses no file any
   * more.
   */
  public void close(CompletableFuture<Void> capturesEnded, CompletableFuture<Void> transfersEnded) {
    CompletableFuture<Void> writerEnded = new CompletableFuture<>();
    CompletableFuture<?> _ = writerEnded.thenRun(() -> {
      backups.keep(null);
      keeper.close(capturesEnded);
    });
    writerQueue.close(Duration.ZERO);
    writerQueue.whenEnded(() -> writerEnded.complete(null));
    if (writer != null) {
      writer.releaseQueued(writerEnded);
    }
    transferQueue.close(Duration.ZERO);
    transferQueue.whenEnded(() -> {
      sender.close();
      receiver.close();
      space.release();
      transfersEnded.complete(null);
    });
  }
}
