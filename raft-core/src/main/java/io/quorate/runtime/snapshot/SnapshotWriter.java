// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.SnapshotFailedException;
import io.quorate.StateMachine.Capture;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.hook.StateReleasedException;
import io.quorate.runtime.metrics.SnapshotMeter;
import io.quorate.runtime.pace.NodePace;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.storage.SeekableCapture;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.SessionTableSnapshot;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes captures of the state machine to the snapshot store, while the state machine continues. A
 * failure changes neither the state nor the log, so a later attempt can succeed.
 */
public final class SnapshotWriter implements Workers.Handler<SnapshotWriter.Task> {
  private static final SafeLogger LOG = SafeLogger.limited(SnapshotWriter.class);

  /**
   * A capture of the state at an index with the sessions, and the requests that wait until it is
   * written.
   *
   * @param capture the state, or null for a light snapshot
   * @param sync makes a state in a database durable, and returns false if that is impossible. A
   *     copy needs it too, or a power failure would leave a state that must be restored.
   * @param mayKeep whether the group can do without a stored copy of this capture
   * @param compacts whether log compaction follows, also on the members that get each snapshot
   * @param isPrivate whether the capture becomes a {@link PrivateCopy}
   */
  public record Task(
      long index,
      SessionTableSnapshot sessions,
      @Nullable Capture capture,
      BooleanSupplier sync,
      List<PendingSnapshot> waiting,
      boolean mayKeep,
      boolean compacts,
      boolean isPrivate) {
    public Task(
        long index,
        SessionTableSnapshot sessions,
        @Nullable Capture capture,
        BooleanSupplier sync,
        List<PendingSnapshot> waiting) {
      this(index, sessions, capture, sync, waiting, false, true, false);
    }

    public Task keptIf(boolean isAllowed) {
      return new Task(index, sessions, capture, sync, waiting, isAllowed, compacts, isPrivate);
    }

    public Task compactingIf(boolean isWanted) {
      return new Task(index, sessions, capture, sync, waiting, mayKeep, isWanted, isPrivate);
    }

    public Task privateIf(boolean isWanted) {
      return new Task(index, sessions, capture, sync, waiting, mayKeep, compacts, isWanted);
    }
  }

  /**
   * The snapshot writer has finished its work on the capture of this index.
   *
   * @param written whether the snapshot is stored
   */
  public record CaptureDone(long index, boolean written) implements ApplierTask {}

  private record Last(Task task, CompletableFuture<Void> ended) {}

  /** The store, with the rules for adding snapshots to it and for removing them. */
  record Target(
      SnapshotStore store,
      NodePace pace,
      SnapshotRetention oldSnapshots,
      CaptureKeeper keeper,
      BackupSource backups) {}

  private final SnapshotStore store;
  private final NodePace pace;
  private final SnapshotRetention oldSnapshots;
  private final CaptureKeeper keeper;
  private final BackupSource backups;
  private final Compaction compaction;
  private final CoreHandle coreHandle;
  private final CallbackExecutor callbacks;
  private final NodeObserver observer;
  private final SnapshotMeter meter;
  private final Workers.Worker<ApplierTask> applier;
  private final Workers.Worker<SnapshotTransfers.Task> streams;

  /** The other members get each snapshot that this server takes. */
  private final boolean shares;

  /** Capture that waits for a thread, or null. A node has only one capture at a time. */
  private final AtomicReference<@Nullable Task> queued = new AtomicReference<>();

  /** Light snapshot that the node takes before it closes, while it waits for a thread. */
  private final AtomicReference<@Nullable Last> last = new AtomicReference<>();

  /** Only the last snapshot may still be written. */
  private volatile boolean isEnding;

  private volatile boolean closing;

  SnapshotWriter(
      NodeContext node,
      Target target,
      Compaction compaction,
      CallbackExecutor callbacks,
      NodeObserver observer,
      SnapshotMeter meter,
      Workers.Worker<SnapshotTransfers.Task> streams) {
    this.store = target.store;
    this.pace = target.pace;
    this.oldSnapshots = target.oldSnapshots;
    this.keeper = target.keeper;
    this.backups = target.backups;
    this.compaction = compaction;
    this.coreHandle = node.core();
    this.callbacks = callbacks;
    this.observer = observer;
    this.meter = meter;
    this.applier = node.applier();
    this.streams = streams;
    this.shares = node.config().snapshots().designated().contains(node.self());
  }

  /**
   * Queues a capture. Returns false if the worker is closed, so that the caller must release it.
   */
  boolean post(Task task, Workers.Worker<Task> worker) {
    queued.set(task);
    return worker.post(task) || queued.getAndSet(null) == null;
  }

  /**
   * Queues the light snapshot of a node that is about to close. An earlier capture fails, because a
   * copy of a database can take minutes.
   *
   * @param ended completes when the snapshot is stored or has failed
   */
  void postLast(Task light, Workers.Worker<Task> worker, CompletableFuture<Void> ended) {
    isEnding = true;
    last.set(new Last(light, ended));
    if (!worker.post(light)) {
      ended.complete(null);
    }
  }

  @Override
  public long handle(List<Task> tasks) {
    handleQueued();
    Last light = last.getAndSet(null);
    if (light != null) {
      writeLast(light);
    }
    return Long.MAX_VALUE;
  }

  private void writeLast(Last light) {
    try {
      // The earlier capture may have been written after all, and have a copy of the same state.
      SnapshotMetadata described = coreHandle.snapshotAt(light.task.index);
      if (described != null
          && store.list(coreHandle.id()).stream()
              .noneMatch(stored -> stored.metadata().at(described.time()).equals(described))) {
        write(light.task, new AtomicReference<>(), () -> closing);
      }
    } catch (Throwable e) {
      Failures.log(LOG, "the last snapshot of " + coreHandle.id() + " could not be written", e);
    } finally {
      light.ended.complete(null);
    }
  }

  /**
   * Lets the worker for users' calls release a capture that still waits, because other groups may
   * keep all writing threads busy. Called after this writer and its worker have been closed.
   *
   * @param ended completes if the capture has been released in this way
   */
  void releaseQueued(CompletableFuture<Void> ended) {
    if (queued.get() != null) {
      callbacks.run(() -> {
        if (handleQueued()) {
          ended.complete(null);
        }
      });
    }
  }

  /**
   * Writes and releases the waiting capture, and returns whether there was one. The lock keeps the
   * worker from ending while another thread releases the capture.
   */
  private synchronized boolean handleQueued() {
    Task task = queued.getAndSet(null);
    if (task == null) {
      return false;
    }
    boolean written = false;
    AtomicReference<@Nullable Capture> owned = new AtomicReference<>(task.capture);
    Closeable release = () -> {
      Capture capture = owned.get();
      if (capture != null) {
        capture.close();
      }
    };
    try (release) {
      written = write(task, owned, () -> isEnding || closing);
    } catch (StateReleasedException e) {
      fail(task, Failures.describe(e));
    } catch (Throwable e) {
      Failures.log(
          LOG,
          "the snapshot of " + coreHandle.id() + " at index " + task.index
              + " could not be written",
          e);
      meter.onFailed(Failures.describe(e));
      fail(task, "it could not be written: " + Failures.describe(e));
    } finally {
      applier.post(new CaptureDone(task.index, written));
    }
    return true;
  }

  /** Takes a snapshot. Clears the reference if the keeper has taken over the capture. */
  private boolean write(
      Task task, AtomicReference<@Nullable Capture> owned, BooleanSupplier isAborted)
      throws IOException {
    if (isAborted.getAsBoolean()) {
      fail(task, "the node is being closed");
      return false;
    }
    if (!task.sync.getAsBoolean()) {
      fail(task, "the state could not be synced");
      return false;
    }
    SnapshotMetadata described = coreHandle.snapshotAt(task.index);
    if (described == null) {
      fail(task, "a newer snapshot of the leader replaced it");
      return false;
    }
    SnapshotMetadata metadata = withKnownTime(store.list(coreHandle.id()), described);
    if (task.isPrivate) {
      writePrivate(task, metadata, isAborted);
      return true;
    }
    meter.begin();
    Capture capture = task.capture;
    KeptCapture kept = null;
    if (capture instanceof SeekableCapture state && mayKeep(task)) {
      KeptCapture.Measure measure = KeptCapture.Measure.of(task.sessions, state, isAborted);
      kept = new KeptCapture(store(metadata, task.sessions, null, isAborted), state, measure);
    }
    StoredSnapshot stored =
        kept != null ? kept.light : store(metadata, task.sessions, capture, isAborted);
    meter.end(stored.size());
    pace.setSnapshotBytes(stored.size());
    if (kept != null) {
      kept.awaitsBackup = !task.waiting.isEmpty();
      keeper.keep(kept);
      owned.set(null);
      streams.post(new SnapshotTransfers.Read(() -> {})); // Begins the keeper's reviews.
      oldSnapshots.remove();
    } else if (capture == null) {
      compaction.onCreated(metadata, /* isLight= */ true);
      oldSnapshots.remove(); // A copy of the same entry may have arrived meanwhile.
    } else {
      keeper.onCopied(metadata);
      oldSnapshots.removeReplaced(stored);
    }
    if (task.compacts) {
      compaction.compactBefore(task.index);
    }
    observer.on(new NodeEvent.SnapshotTaken(metadata, stored.size()));
    succeed(task, metadata);
    if (shares && capture != null && task.compacts) {
      streams.post(new SnapshotTransfers.Share(stored));
    }
    return true;
  }

  private void writePrivate(Task task, SnapshotMetadata metadata, BooleanSupplier isAborted)
      throws IOException {
    // The disk of the snapshots has room for the state, unlike a container's temporary directory.
    Path directory = store
        .fileOf(coreHandle.id(), new StoredSnapshot(metadata, 0, 0))
        .map(file -> Path.of(file).getParent())
        .orElse(Path.of(System.getProperty("java.io.tmpdir")));
    backups.keep(PrivateCopy.write(
        directory, metadata, out -> encode(task.sessions, task.capture, out, isAborted)));
    streams.post(new SnapshotTransfers.Read(() -> {})); // Begins the reviews of the copy.
    succeed(task, metadata);
  }

  private void succeed(Task task, SnapshotMetadata metadata) {
    for (PendingSnapshot waiting : task.waiting) {
      // Do not call the callbacks on this thread. One that closes the node would wait for this
      // thread.
      callbacks.run(() -> waiting.succeed(metadata));
    }
  }

  /**
   * Returns whether a capture needs no copy. A stored copy of the same entry must be replaced by
   * another one, because it may be damaged, and because a user may rely on having one.
   */
  private boolean mayKeep(Task task) {
    return task.mayKeep
        && task.waiting.stream().allMatch(PendingSnapshot::isForBackup)
        && !hasCopyAt(task.index);
  }

  private boolean hasCopyAt(long index) {
    try {
      return new SnapshotSource(store, coreHandle.id(), List::of)
          .find(stored -> stored.metadata().lastIncluded().index() == index)
          .isPresent();
    } catch (IOException unreadable) {
      return true;
    }
  }

  /**
   * Returns the description with the time of an earlier snapshot of the same entry, if there is
   * one. The core gives a later time as soon as the log has grown. A store refuses the same content
   * with another description.
   */
  static SnapshotMetadata withKnownTime(List<StoredSnapshot> known, SnapshotMetadata described) {
    return known.stream()
        .map(StoredSnapshot::metadata)
        .filter(metadata -> metadata.at(described.time()).equals(described))
        .findFirst()
        .orElse(described);
  }

  private StoredSnapshot store(
      SnapshotMetadata metadata,
      SessionTableSnapshot sessions,
      @Nullable Capture capture,
      BooleanSupplier isAborted)
      throws IOException {
    SnapshotSink sink = store.create(coreHandle.id(), metadata);
    try {
      encode(sessions, capture, pace.capture(sink), isAborted);
      return sink.publish();
    } catch (Throwable e) {
      sink.discard();
      throw e;
    }
  }

  private static void encode(
      SessionTableSnapshot sessions,
      @Nullable Capture capture,
      OutputStream target,
      BooleanSupplier isAborted)
      throws IOException {
    SnapshotOutput out = new SnapshotOutput(new BufferedOutputStream(target, 1 << 16), isAborted);
    StoredSessions.write(sessions, capture == null, out);
    if (capture != null) {
      capture.writeTo(out);
    }
    out.end();
  }

  private void fail(Task task, String reason) {
    for (PendingSnapshot waiting : task.waiting) {
      callbacks.fail(waiting, new SnapshotFailedException(reason));
    }
  }

  /** Makes the current capture and all later ones fail, because the node is being closed. */
  void close() {
    closing = true;
  }
}
