// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

import io.quorate.core.api.DigestVerdicts;
import io.quorate.model.EntryId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.SnapshotStore;
import io.quorate.text.Failures;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Stores the digests of a node: ten election timeouts after a new one, and when the node is closed.
 *
 * <p>A wrong digest would stop the right release after a rollback. So a restarted server stores its
 * own digests only after a majority has agreed with its state, and withdraws them if it is marked
 * as diverged.
 */
public final class DigestWriter {
  private static final SafeLogger LOG = SafeLogger.limited(DigestWriter.class);
  private static final LogLimit FAILURES = new LogLimit();

  private enum Task {
    WRITE_SOON,
    WRITE_NOW
  }

  private final NodeContext node;
  private final CoreHandle coreHandle;
  private final @Nullable SnapshotStore store;
  private final DigestJournal journal;
  private final Workers.Worker<Task> worker;
  private final AtomicBoolean isPlanned = new AtomicBoolean();

  /** There are digests, or have been. Otherwise no task starts a thread. */
  private volatile boolean isUsed;

  // Only the worker uses these fields.
  private StoredDigests stored;
  private long dueAt = Long.MAX_VALUE;

  /** Creates a writer that only queues its tasks until {@link #start}. */
  public DigestWriter(NodeContext node, @Nullable SnapshotStore store, StoredDigests stored) {
    this.node = node;
    this.coreHandle = node.core();
    this.store = store;
    this.stored = stored;
    this.journal = new DigestJournal(stored.digests());
    this.isUsed = !stored.digests().isEmpty();
    this.worker = node.workers().worker("digest-writer");
  }

  public void start() {
    node.start(worker, this::handle);
  }

  /** Notes the digest of the state after this entry. */
  void onDigest(EntryId entry, long value) {
    isUsed = true;
    coreHandle.forkIfComparable(entry).ifPresent(fork -> {
      if (journal.add(new KeyedDigest(fork, entry, value)) && !isPlanned.getAndSet(true)) {
        worker.post(Task.WRITE_SOON);
      }
    });
  }

  /** Notes that a snapshot has replaced the state. */
  void onRestored() {
    journal.clear();
    writeNow();
  }

  /** Notes that the state is marked as diverged, or has been until now. */
  public void onDivergenceChanged() {
    journal.dropOwn();
    writeNow();
  }

  private void writeNow() {
    if (isUsed) {
      worker.post(Task.WRITE_NOW);
    }
  }

  private long handle(List<Task> tasks) {
    long now = node.workers().nanoTime();
    if (tasks.contains(Task.WRITE_NOW) || now >= dueAt) {
      dueAt = Long.MAX_VALUE;
      isPlanned.set(false);
      write();
    } else if (!tasks.isEmpty()) {
      dueAt =
          Math.min(dueAt, now + Durations.nanos(node.config().electionTimeout().multipliedBy(10)));
    }
    return dueAt;
  }

  private void write() {
    DigestVerdicts verdicts = coreHandle.verdicts();
    List<KeyedDigest> digests = journal.from(
        coreHandle.status().snapshot().index(),
        !verdicts.isMarkedDiverged() && !verdicts.unconfirmed());
    if (store == null || digests.equals(stored.digests())) {
      return;
    }
    try {
      StoredDigests next = stored.with(digests);
      store.storeDigests(coreHandle.id(), next.toBytes());
      stored = next;
    } catch (Throwable e) {
      FAILURES.log(
          end -> Failures.log(LOG, node.name() + ": the digests could not be stored" + end, e));
    }
  }

  /** Writes a last time without waiting. The future completes when the writer uses no file. */
  public void close(CompletableFuture<Void> ended) {
    writeNow();
    worker.close(Duration.ZERO);
    worker.whenEnded(() -> ended.complete(null));
  }
}
