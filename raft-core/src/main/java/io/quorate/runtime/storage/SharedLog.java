// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.GroupId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.FailedBatch;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogWrite;
import io.quorate.spi.SnapshotStore;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The log that all groups of a server share, with the workers that write and read it. */
public final class SharedLog {
  /** How soon a core must learn that a write is durable. A later constant is more urgent. */
  public enum Urgency {
    /** Within some milliseconds, or later in a coalescing group. */
    NEXT_TICK,
    /** At once, or later in a coalescing group. */
    UNLESS_COALESCING,
    /** At once in any group. */
    ALWAYS
  }

  private static final SafeLogger LOG = SafeLogger.limited(SharedLog.class);

  private final ServerResources resources;
  private final Workers workers;
  private final StorageRefCount refCount;
  private final DiskMonitor disk;
  private final SyncMeter syncs;
  private final LogWriteWorker logWriter;
  private final StartWrites startWrites;
  private final GroupDeletion deletion;
  private final Workers.Worker<LogWriteWorker.Task> writer;
  private final Workers.Worker<EntryLoader.Task> loader;

  /** Groups that have a log. A copy, because a call of the storage may block. */
  private final Set<GroupId> stored = ConcurrentHashMap.newKeySet();

  /**
   * Creates the parts. The workers only queue their tasks until {@link #start}.
   *
   * @param groups passes an input to all groups of the server
   */
  public SharedLog(
      ServerResources resources, Workers workers, MessageSender sender, Consumer<Input> groups) {
    this.resources = resources;
    this.workers = workers;
    refCount = new StorageRefCount(resources);
    SnapshotStore store = resources.snapshots();
    disk = new DiskMonitor(
        resources.storage(), store == null ? Optional::empty : store::missingFile, workers, groups);
    syncs = new SyncMeter(resources.self().value(), workers);
    logWriter = new LogWriteWorker(resources.storage(), sender, disk, syncs, workers);
    startWrites = new StartWrites(logWriter);
    deletion = new GroupDeletion(resources, logWriter);
    writer = workers.worker("log-writer");
    loader = workers.worker("log-reader");
  }

  /**
   * Starts the workers.
   *
   * @param onFailure stops all groups; it receives the tasks that were not carried out
   */
  public void start(BiConsumer<Throwable, List<?>> onFailure) {
    resources
        .storage()
        .onDamage(damage -> onFailure.accept(
            new NodeFailure("the log is damaged", Remedy.REPAIR, damage), List.of(damage)));
    writer.start(logWriter, (failure, tasks) -> {
      onFailure.accept(failure, tasks);
      LogWriteWorker.passBarriers(tasks);
    });
    // The writer watches the disk from its first task on, and an idle server may write nothing.
    writer.post(new LogWriteWorker.Barrier(new CompletableFuture<>()));
    loader.start(new EntryLoader(resources.storage(), workers), onFailure::accept);
  }

  /**
   * Queues a write of a core, which learns when the write is durable.
   *
   * @param urgency how soon the core must learn that
   */
  public void write(CoreHandle coreHandle, Effect.Persist persist, Urgency urgency) {
    writer.post(new LogWriteWorker.Write(coreHandle, persist, urgency));
  }

  /** Writes for a node that starts, and waits until the write is durable. */
  public void writeAtStart(LogWrite write) throws IOException {
    startWrites.write(List.of(write));
  }

  /** Queues a write that replaces the failed batch of a group, if the storage keeps facts. */
  public void note(GroupId group, FailedBatch batch) {
    writer.post(new LogWriteWorker.BatchNote(group, batch));
  }

  /** Completes the future when all queued writes are durable or have failed. */
  public void finishWrites(CompletableFuture<Void> written) {
    // A server that is being closed completes all writes before it closes the log.
    if (refCount.isClosing() || !writer.post(new LogWriteWorker.Barrier(written))) {
      written.complete(null);
    }
  }

  /** Deletes the log and the snapshots of a group that has no node. */
  public void delete(GroupId group) throws IOException {
    refCount.reserve(group);
    try {
      deletion.deleteLog(group);
      stored.remove(group);
      deletion.deleteSnapshots(group);
    } finally {
      refCount.remove(group);
    }
  }

  /** Ends the deletions that a crash has interrupted. Called before any group starts. */
  public void resumeDeletions() {
    deletion.resume();
  }

  /** Notes the groups that have a log. Called before the transport starts. */
  public void findGroups() {
    stored.addAll(resources.storage().groups());
  }

  /** Notes that a group has a log. The caller has reserved the group. */
  public void onStarted(GroupId group) {
    stored.add(group);
  }

  /** Returns whether a group was found or has started, and was not deleted. Never blocks. */
  public boolean hasLog(GroupId group) {
    return stored.contains(group);
  }

  /**
   * Returns false if the stored log of a group has no entry, term or secret. May wait for the
   * storage.
   */
  public boolean mayHaveFormed(GroupId group) throws IOException {
    if (!refCount.addOtherIfOpen()) {
      return true;
    }
    try {
      return resources
          .storage()
          .recover(group)
          .filter(log -> log.lastIndex() > 0
              || log.hardState().term() > 0
              || log.hardState().cluster().isKnown())
          .isPresent();
    } finally {
      refCount.removeOther();
    }
  }

  /** Returns the queue of the worker that reads the log. */
  public Workers.Worker<EntryLoader.Task> loader() {
    return loader;
  }

  public StorageRefCount refCount() {
    return refCount;
  }

  public DiskMonitor disk() {
    return disk;
  }

  public SyncMeter syncs() {
    return syncs;
  }

  /** Closes the workers, and waits at most this time for each. The last user closes the files. */
  public void close(Duration limit) {
    boolean isWriterClosed = writer.close(limit);
    boolean isLoaderClosed = loader.close(limit);
    if (!isWriterClosed || !isLoaderClosed) {
      LOG.warn("{}: the disk is still busy; the log will be closed afterwards", resources.self());
    }
    writer.whenEnded(refCount::removeOther);
    loader.whenEnded(refCount::removeOther);
    refCount.removeOther();
  }
}
