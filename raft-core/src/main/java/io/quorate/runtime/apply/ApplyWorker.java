// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static java.util.Objects.requireNonNull;

import io.quorate.CommandFailedException;
import io.quorate.core.Effect;
import io.quorate.core.Input;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.ReturningCallers;
import io.quorate.runtime.context.StateUsers;
import io.quorate.runtime.digest.DigestTimes;
import io.quorate.runtime.digest.ReplayCheck;
import io.quorate.runtime.durable.StateBatch;
import io.quorate.runtime.metrics.CommandMeter;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.read.Queries;
import io.quorate.runtime.read.ReadyReads;
import io.quorate.runtime.read.Watches;
import io.quorate.runtime.snapshot.PendingSnapshot;
import io.quorate.runtime.snapshot.SnapshotContent.NotOpenedException;
import io.quorate.runtime.snapshot.SnapshotWriter;
import io.quorate.runtime.worker.Failures;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.RedirectableLogger;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Calls the state machine for committed entries, queries and snapshots, in the order in which they
 * arrive. Completes the proposals whose entries it has applied.
 *
 * <p>If a command fails, all later tasks wait until the cluster has decided the outcome of that
 * command.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class ApplyWorker<C, R> implements Workers.Handler<ApplierTask> {

  /**
   * Committed entries to apply.
   *
   * @param proposals the proposals for these entries whose callers wait on this server, in the
   *     order of the log
   * @param canWait whether the entries and the report about them can wait for later ones
   */
  public record Entries<C, R>(
      Effect.Apply committed, ArrayDeque<PendingProposal<C, R>> proposals, boolean canWait)
      implements ApplierTask {
    /** Returns the number of proposals that the application of this server has made. */
    int ownCallers() {
      int own = 0;
      for (PendingProposal<C, R> proposal : proposals) {
        own += proposal.isOfClient() ? 0 : 1;
      }
      return own;
    }
  }

  /**
   * A snapshot that replaces the current state.
   *
   * @param covered proposals that the snapshot may contain
   */
  public record Restore<C, R>(SnapshotMetadata snapshot, List<PendingProposal<C, R>> covered)
      implements ApplierTask {}

  /** The cluster has decided that the command failed. The applier continues after it. */
  public record CommandFailed(long index) implements ApplierTask {}

  /**
   * The state contains a command that counts as failed. No task runs until a snapshot replaces the
   * state.
   */
  public record SnapshotAwaited() implements ApplierTask {}

  /** A future that completes when the applier has done what it can do for all earlier tasks. */
  record Barrier(CompletableFuture<Void> reached) implements ApplierTask {}

  /** The node will be closed, and has applied all committed entries. */
  record LastDigest() implements ApplierTask {}

  /** Nothing may hold a restore back any more, such as a read or a sync. */
  private record StateFreed() implements ApplierTask {}

  /**
   * The parts of a node that only the applier uses, or that guard its state machine.
   *
   * @param transaction the batches of a state in a database, or null for any other state
   */
  record Parts<C, R>(
      StateMachineGate gate,
      StateUsers users,
      CommandApplier<C, R> commands,
      @Nullable StateBatch transaction,
      StateCapture capture,
      DigestTimes digests,
      ReplayCheck replay,
      Watches watches) {}

  /** A command that failed, and its batch. The entries after the position wait. */
  private record Failed<C, R>(
      Entries<C, R> batch,
      int position,
      @Nullable PendingProposal<C, R> proposal,
      Exception failure) {
    LogEntry entry() {
      return batch.committed.entries().get(position);
    }
  }

  private static final RedirectableLogger LOG = RedirectableLogger.of(ApplyWorker.class);

  /** Time without an outcome after which an exception is more than a refused command. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long REOPEN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final String name;
  private final StateMachineGate gate;
  private final CommandApplier<C, R> commands;
  private final CommandMeter meter;
  private final CoreHandle group;
  private final Workers workers;
  private final Workers.Worker<LoopTask> loop;
  private final StateCapture capture;
  private final LastSnapshot lastSnapshot;
  private final DigestTimes digests;
  private final ReplayCheck replay;
  private final Watches watches;
  private final ReturningCallers callers;
  private final Workers.Worker<ApplierTask> self;
  private final StateUsers users;
  private final Queries queries;
  private final @Nullable StateBatch transaction;
  private final ArrayDeque<ApplierTask> waiting = new ArrayDeque<>();
  private @Nullable Failed<C, R> failed;
  private boolean awaitsSnapshot;

  /** Restore that waits for reads on an executor, a sync or a file descriptor; or null. */
  private @Nullable Restore<?, ?> heldBack;

  /** Time at which that restore tries again to open its snapshot, or Long.MAX_VALUE. */
  private long reopenAt = Long.MAX_VALUE;

  // Number of entries in the open transaction, and of this server's callers who wait for them.
  private int openEntries;
  private int openCallers;

  /** The failed command until its exception is in the program's log, or it counts as failed. */
  private final AtomicReference<@Nullable Failed<C, R>> unlogged = new AtomicReference<>();

  /** Time from which on the present wait is logged, and fails requests for a snapshot. */
  private long patientUntil;

  ApplyWorker(
      NodeContext node,
      Parts<C, R> parts,
      LastSnapshot lastSnapshot,
      CommandMeter meter,
      ReturningCallers callers) {
    this.name = node.name();
    this.gate = parts.gate;
    this.commands = parts.commands;
    this.meter = meter;
    this.group = node.core();
    this.workers = node.workers();
    this.loop = node.loop();
    this.self = node.applier();
    this.users = parts.users;
    this.queries = new Queries(node, users);
    this.transaction = parts.transaction;
    this.capture = parts.capture;
    this.lastSnapshot = lastSnapshot;
    this.digests = parts.digests;
    this.replay = parts.replay;
    this.watches = parts.watches;
    this.callers = callers;
  }

  @Override
  public long handle(List<ApplierTask> tasks) throws NodeFailure {
    if (!gate.enter()) {
      capture.reportAwaited(/* canProceed= */ false);
      return Long.MAX_VALUE;
    }
    boolean canProceed = false;
    try {
      long deadline = handleWithKeys(tasks);
      canProceed = !isWaiting();
      return deadline;
    } catch (Throwable e) {
      lastSnapshot.skip(); // Nobody calls this handler again.
      throw e;
    } finally {
      capture.reportAwaited(canProceed);
      gate.leave();
    }
  }

  /** Lets the state machine and the conditions name keys for the watches of this node. */
  private long handleWithKeys(List<ApplierTask> tasks) throws NodeFailure {
    Watches former = Watches.setCurrent(watches);
    try {
      return handleAll(tasks);
    } finally {
      Watches.setCurrent(former);
    }
  }

  private long handleAll(List<ApplierTask> tasks) throws NodeFailure {
    if (reopenAt != Long.MAX_VALUE && workers.nanoTime() - reopenAt >= 0) {
      take(new StateFreed());
    }
    for (ApplierTask task : tasks) {
      endIfClosing();
      if (gate.isClosed()) {
        return Long.MAX_VALUE;
      }
      take(task);
    }
    endTransaction();
    if (!isWaiting() && !gate.isClosed()) {
      replay.compareAt(commands.last().index());
    }
    for (ApplierTask read : replay.release()) {
      take(read);
    }
    if (gate.isClosed() || heldBack != null) {
      return gate.isClosed() ? Long.MAX_VALUE : reopenAt;
    }
    long now = workers.nanoTime();
    if (failed != null && transaction != null && !awaitsSnapshot && !replay.isUnderWay()) {
      capture.copyBefore(failed.entry(), now);
    }
    if (isWaiting()) {
      if (now - patientUntil < 0) {
        return patientUntil;
      }
      logFailure();
      // The wait may take for ever: a server that was removed never learns the outcome.
      capture.failRequests("the outcome of a failed command is open");
      return Long.MAX_VALUE;
    }
    long nextLook = watches.onTime(now);
    if (!mayCapture() || gate.isClosed()) {
      return nextLook;
    }
    capture.captureIfDue(now);
    return gate.isClosed()
        ? Long.MAX_VALUE
        : Math.min(nextLook, Math.min(capture.deadline(), digests.onTime(now)));
  }

  /** Takes the last snapshot if the node waits for it, and calls the state machine no more. */
  private void endIfClosing() throws NodeFailure {
    if (!lastSnapshot.isRequested() || gate.isClosed()) {
      return;
    }
    endTransaction();
    // After the gate has closed, the database may lack entries that the sessions contain.
    if (gate.isClosed() || awaitsSnapshot || heldBack != null || replay.isPending()) {
      lastSnapshot.skip();
    } else {
      lastSnapshot.take(failed == null ? null : failed.entry());
    }
    CompletableFuture<Void> unused = gate.close();
  }

  /** Logs the exception of the command whose outcome is open, once. Any thread may call this. */
  void logFailure() {
    Failed<C, R> command = unlogged.getAndSet(null);
    if (command != null) {
      Failures.log(
          LOG,
          name + ": the state machine has failed on entry " + command.entry().index(),
          command.failure);
    }
  }

  /** A snapshot of an unchecked state could replace the entries that the earlier release needs. */
  private boolean mayCapture() {
    return capture.isAsked() ? !replay.isUnderWay() : !replay.isPending();
  }

  private boolean isWaiting() {
    return failed != null || awaitsSnapshot || heldBack != null;
  }

  private void take(ApplierTask task) throws NodeFailure {
    if (!(task instanceof Entries)) {
      endTransaction();
    }
    if (gate.isClosed()) {
      return;
    } else if (task instanceof CommandFailed command) {
      resumeAfter(command.index);
    } else if (task instanceof Restore<?, ?> restore) {
      restoreIfUnused(restore);
    } else if (task instanceof StateFreed) {
      restoreIfUnused(requireNonNull(heldBack));
    } else if (task instanceof SnapshotAwaited) {
      capture.requireStore();
      awaitsSnapshot = true;
      patientUntil = workers.nanoTime() + PATIENCE_NANOS;
    } else if (task instanceof LastDigest) {
      if (!isWaiting()) {
        digests.onClosing();
      }
    } else if (task instanceof Barrier barrier) {
      barrier.reached.complete(null);
    } else if (task instanceof SnapshotWriter.CaptureDone done) {
      capture.onCaptureDone(done.index(), done.written(), workers.nanoTime());
    } else if (task instanceof ApplierTask.SnapshotNeeded needed) {
      capture.onNeeded(needed.copyAt(), workers.nanoTime());
    } else if (task instanceof PendingSnapshot snapshot) {
      capture.onRequest(snapshot);
    } else {
      waiting.addLast(task);
    }
    while (!isWaiting() && !gate.isClosed() && !waiting.isEmpty()) {
      handle(waiting.removeFirst());
    }
  }

  private void handle(ApplierTask task) throws NodeFailure {
    if (!(task instanceof Entries)) {
      endTransaction();
    }
    if (replay.isUnderWay() && !(task instanceof Entries)) {
      replay.holdBack(task);
    } else if (task instanceof ReadyReads batch) {
      batch.reads().forEach(this::query);
    } else if (task instanceof PendingRead<?> read) {
      query(read);
    } else if (task instanceof Entries<?, ?>) {
      applyFrom(asEntries(task), 0);
    } else {
      throw new IllegalStateException("unhandled task: " + task);
    }
  }

  @SuppressWarnings("unchecked") // the loop of this group posts only its own proposals
  private Entries<C, R> asEntries(ApplierTask task) {
    return (Entries<C, R>) task;
  }

  private void query(PendingRead<?> read) {
    if (gate.isClosed()) {
      queries.drop(read);
    } else {
      queries.begin(read);
    }
  }

  private void restoreIfUnused(Restore<?, ?> restore) throws NodeFailure {
    reopenAt = Long.MAX_VALUE;
    CompletableFuture<Void> freed = users.exclude();
    heldBack = freed.isDone() ? null : restore;
    if (heldBack != null) {
      CompletableFuture<?> unused = freed.thenRun(() -> self.post(new StateFreed()));
      return;
    }
    if (!restore(restore.snapshot)) {
      heldBack = restore;
      reopenAt = workers.nanoTime() + REOPEN_NANOS;
      return;
    }
    users.admit();
    restore.covered.forEach(commands::settleCovered);
  }

  /** Returns false if the snapshot cannot be opened for lack of file descriptors. */
  private boolean restore(SnapshotMetadata snapshot) throws NodeFailure {
    try {
      capture.restore(snapshot);
    } catch (NotOpenedException e) {
      LOG.warn("{}: a restore waits for a free file descriptor", name);
      return false;
    } catch (Throwable e) {
      throw new NodeFailure(
          "the snapshot of " + snapshot.lastIncluded() + " cannot be restored", e);
    }
    digests.onRestored();
    watches.onRestored();
    dropEntries();
    awaitsSnapshot = false;
    group.tell(new Input.Restored(snapshot.lastIncluded().index()));
    return true;
  }

  /**
   * Drops the waiting entries, because the restored snapshot contains them. The callers cannot
   * learn the results.
   */
  private void dropEntries() {
    if (failed != null) {
      if (failed.proposal != null) {
        failed.batch.proposals.addFirst(failed.proposal);
      }
      fail(failed.batch);
      failed = null;
      logFailure();
    }
    for (ApplierTask task : waiting) {
      if (task instanceof Entries<?, ?>) {
        fail(asEntries(task));
      }
    }
    waiting.removeIf(Entries.class::isInstance);
  }

  private void fail(Entries<C, R> batch) {
    for (PendingProposal<C, R> proposal : batch.proposals) {
      proposal.fail(PendingProposal.hiddenBySnapshot());
    }
  }

  /** Applies the entries of a batch from this position on, and measures that. */
  private void applyFrom(Entries<C, R> batch, int position) throws NodeFailure {
    if (transaction != null) {
      apply(batch, position); // The end of the transaction measures all its entries.
      return;
    }
    long before = batch.committed.entries().get(0).index() + position - 1;
    meter.begin(batch.proposals.size());
    callers.expect(batch.ownCallers(), workers.nanoTime());
    apply(batch, position);
    meter.end(Math.max(0, commands.appliedIndex() - before));
  }

  /** Applies the entries of a batch from this position on. Stops at a command that fails. */
  private void apply(Entries<C, R> batch, int from) throws NodeFailure {
    List<LogEntry> entries = batch.committed.entries();
    for (int i = from; i < entries.size(); i++) {
      endIfClosing();
      LogEntry entry = entries.get(i);
      boolean isCompared = replay.isDueAt(entry.index() - 1);
      if (transaction != null
          && (transaction.isFull() || isCompared || digests.isDueBefore(entry))) {
        endTransaction();
      }
      if (isCompared && !gate.isClosed()) {
        replay.compareAt(entry.index() - 1);
      }
      if (!gate.isClosed()) {
        digests.beforeEntry(entry);
      }
      if (gate.isClosed()) {
        return;
      }
      PendingProposal<C, R> proposal = takeProposal(batch, entry.index());
      addToTransaction(entry, proposal);
      commands.runTimers(entry);
      if (gate.isClosed()) {
        return;
      }
      Map<Long, LogEntry> failures = batch.committed.leftOut();
      LogEntry leftOut = failures.isEmpty() ? null : failures.get(entry.index());
      if (leftOut != null) {
        commands.leaveOut(leftOut, entry.payload().toUtf8(), proposal);
        continue;
      }
      try {
        commands.apply(entry, proposal);
      } catch (CommandFailure e) {
        openEntries--;
        endTransaction();
        failed = new Failed<>(batch, i, proposal, e.failure());
        unlogged.set(failed);
        patientUntil = workers.nanoTime() + PATIENCE_NANOS;
        group.tell(new Input.ApplyFailed(entry.index(), Failures.describe(e.failure())));
        return;
      }
    }
    long last = entries.get(entries.size() - 1).index();
    capture.onApplied(last, entries.size(), batch.committed.weight());
    digests.onApplied(last);
    watches.onChange();
    if (!gate.isClosed()) {
      commands.publish();
    }
    if (transaction == null) {
      report(new LoopTask.Step(new Input.Applied(last)), batch.canWait);
    }
  }

  private void addToTransaction(LogEntry entry, @Nullable PendingProposal<C, R> proposal) {
    if (transaction == null) {
      return;
    }
    if (!transaction.isOpen()) {
      meter.begin(1);
      openEntries = 0;
      openCallers = 0;
    }
    transaction.add(entry.weight());
    openEntries++;
    openCallers += proposal == null || proposal.isOfClient() ? 0 : 1;
  }

  /** Lets a state in a database commit its entries. Only then does anybody learn of them. */
  private void endTransaction() throws NodeFailure {
    if (transaction == null || !transaction.isOpen() || gate.isClosed()) {
      return;
    }
    transaction.end(commands.position(group.id()));
    commands.onBatchEnded();
    callers.expect(openCallers, workers.nanoTime());
    transaction.answer();
    meter.end(openEntries);
    report(new LoopTask.Step(new Input.Applied(commands.appliedIndex())), /* canWait= */ false);
  }

  private void report(LoopTask report, boolean canWait) {
    if (canWait) {
      loop.postLazily(report, workers.nextTick());
    } else if (!callers.postIfAwaiting(report, workers.nanoTime())) {
      workers.carry(() -> loop.post(report));
    }
  }

  private @Nullable PendingProposal<C, R> takeProposal(Entries<C, R> batch, long index) {
    PendingProposal<C, R> next = batch.proposals.peekFirst();
    return next != null && next.index() == index ? batch.proposals.removeFirst() : null;
  }

  private void resumeAfter(long index) throws NodeFailure {
    Failed<C, R> command = failed;
    if (command == null || command.entry().index() != index) {
      return; // In the meantime, a snapshot has replaced the state.
    }
    failed = null;
    unlogged.set(null);
    addToTransaction(command.entry(), null);
    commands.onFailed(command.entry(), command.failure);
    if (command.proposal != null) {
      command.proposal.fail(
          new CommandFailedException(Failures.describe(command.failure), command.failure));
    }
    applyFrom(command.batch, command.position + 1);
    endTransaction();
    if (!isWaiting() && !gate.isClosed() && mayCapture()) {
      // If commands fail often, the applier waits again at the end of each list of tasks.
      capture.captureIfDue(workers.nanoTime());
    }
  }
}
