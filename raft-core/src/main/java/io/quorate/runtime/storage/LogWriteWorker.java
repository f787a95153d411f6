// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.core.api.Effect.Persist;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.FailedBatch;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.storage.SharedLog.Urgency;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the logs of all groups of a server. Everything that was queued during one sync goes into
 * the next one (group commit, dissertation §10.2.2). A message that promises something durable is
 * sent only after the sync that makes it durable.
 *
 * <p>A failed write stops all groups. Nobody knows what is durable then, so no promise may be sent.
 */
final class LogWriteWorker implements Workers.Handler<LogWriteWorker.Task> {
  /** A task for the writer. */
  sealed interface Task permits Write, BatchNote, Barrier {}

  /** A write of one group. */
  record Write(CoreHandle coreHandle, Persist persist, Urgency urgency) implements Task {}

  /** The failed batch that the next start of a group must know. */
  record BatchNote(GroupId group, FailedBatch batch) implements Task {}

  /** A future that completes when all earlier writes are durable or have failed. */
  record Barrier(CompletableFuture<Void> reached) implements Task {}

  private final LogStorage storage;
  private final MessageSender sender;
  private final DiskMonitor disk;
  private final SyncMeter syncs;
  private final Workers workers;

  LogWriteWorker(
      LogStorage storage,
      MessageSender sender,
      DiskMonitor disk,
      SyncMeter syncs,
      Workers workers) {
    this.storage = storage;
    this.sender = sender;
    this.disk = disk;
    this.syncs = syncs;
    this.workers = workers;
  }

  @Override
  public long handle(List<Task> tasks) throws NodeFailure {
    List<Write> writes = new ArrayList<>(tasks.size());
    for (Task task : tasks) {
      if (task instanceof Write write) {
        writes.add(write);
      } else if (task instanceof BatchNote note) {
        store(note);
      }
    }
    write(writes);
    sendPromises(writes);
    workers.carry(() -> report(writes));
    passBarriers(tasks);
    return checkDisk();
  }

  private synchronized void store(BatchNote note) throws NodeFailure {
    try {
      // A slow commit can end after its group was closed and deleted.
      if (storage.groups().contains(note.group)) {
        writeAndMeasure(
            List.of(new LogWrite(note.group, null, null, 0, List.of())),
            Map.of(note.group, note.batch.replaceIn(storage.facts(note.group))));
      }
    } catch (Throwable e) {
      throw new NodeFailure("writing the log failed", e);
    }
  }

  private synchronized long checkDisk() throws NodeFailure {
    try {
      return disk.check();
    } catch (IOException e) {
      throw new NodeFailure("writing the log failed", e);
    }
  }

  /** Completes the barriers among these tasks. Called after the writes have ended or failed. */
  static void passBarriers(List<Task> tasks) {
    for (Task task : tasks) {
      if (task instanceof Barrier barrier) {
        barrier.reached.complete(null);
      }
    }
  }

  private void write(List<Write> writes) throws NodeFailure {
    List<LogWrite> batch = new ArrayList<>(writes.size());
    for (Write write : writes) {
      Persist persist = write.persist;
      if (!persist.isBarrier()) {
        batch.add(new LogWrite(
            write.coreHandle.id(),
            persist.hardState(),
            persist.base(),
            persist.truncateFrom(),
            persist.entries()));
      }
    }
    if (!batch.isEmpty()) {
      try {
        synchronized (this) {
          writeAndMeasure(batch, Map.of());
        }
      } catch (Throwable e) {
        throw new NodeFailure("writing the log failed", e);
      }
    }
  }

  /** Writes a batch for a thread of the application, and waits until it is durable. */
  synchronized void writeNow(List<LogWrite> batch) throws IOException {
    Uninterrupted.run(workers, () -> writeAndMeasure(batch, Map.of()));
  }

  private void writeAndMeasure(List<LogWrite> batch, Map<GroupId, Bytes> facts) throws IOException {
    syncs.begin();
    try {
      if (facts.isEmpty()) {
        storage.write(batch);
      } else {
        storage.writeWithFacts(batch, facts);
      }
    } finally {
      syncs.end(batch);
    }
  }

  /** Removes the log of a group for a thread of the application. */
  synchronized void remove(GroupId group) throws IOException {
    Uninterrupted.run(workers, () -> storage.remove(group));
  }

  private void sendPromises(List<Write> writes) {
    List<Message> promises = new ArrayList<>();
    for (Write write : writes) {
      promises.addAll(write.persist.thenSend());
    }
    if (!promises.isEmpty()) {
      sender.send(promises);
    }
  }

  private void report(List<Write> writes) {
    long tick = workers.nextTick();
    Urgency most = Urgency.NEXT_TICK;
    for (int i = 0; i < writes.size(); i++) {
      Write write = writes.get(i);
      most = write.urgency.compareTo(most) > 0 ? write.urgency : most;
      if (i + 1 == writes.size() || writes.get(i + 1).coreHandle != write.coreHandle) {
        report(write.coreHandle, new Input.Persisted(write.persist.sequence()), most, tick);
        most = Urgency.NEXT_TICK;
      }
    }
  }

  private static void report(CoreHandle coreHandle, Input report, Urgency urgency, long tick) {
    if (urgency != Urgency.ALWAYS && coreHandle.diskReports().putOff(report)) {
      return;
    }
    if (urgency == Urgency.NEXT_TICK) {
      coreHandle.tellLazily(report, tick);
    } else {
      coreHandle.tell(report);
    }
  }
}
