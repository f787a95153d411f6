// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static java.util.Objects.requireNonNull;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.apply.BlockedApplyQueue.Failed;
import io.quorate.runtime.apply.StateMachineGate.ClosedException;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.ProposalLinger;
import io.quorate.runtime.context.StateRefCount;
import io.quorate.runtime.digest.DigestScheduler;
import io.quorate.runtime.digest.DigestWorker;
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
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.SafeLogger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Orders the calls of the state machine: committed entries, queries and snapshots run in the order
 * in which they arrive. {@link BlockedApplyQueue} has the reasons why entries and queries wait
 * meanwhile.
 *
 * <p>If other groups wait for the thread, the turn of this one ends between two calls. The next
 * turn continues at the same place, so turns do not change the order of anything.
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

  /** The applier repeats the call that has failed. */
  public record TryAgain(Effect.TryAgain order) implements ApplierTask {}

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
      StateRefCount refCount,
      CommandApplier<C, R> commands,
      @Nullable StateBatch transaction,
      StateCapture capture,
      DigestScheduler digests,
      ReplayCheck replay,
      Watches watches) {}

  private static final SafeLogger LOG = SafeLogger.limited(ApplyWorker.class);

  private static final long REOPEN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final NodeContext node;
  private final StateMachineGate gate;
  private final Parts<C, R> parts;
  private final StateCapture capture;
  private final ReplayCheck replay;
  private final ShutdownSnapshot lastSnapshot;
  private final Queries queries;
  private final BlockedApplyQueue<C, R> blockedQueue;
  private final EntryApplier<C, R> entries;
  private final BlockedThreadLog blocked;

  /** Tasks that have arrived, and for which the turns have left no time yet. */
  private final ArrayDeque<ApplierTask> arrived = new ArrayDeque<>();

  /**
   * Number of the first of these tasks after which watches and snapshots get their time, or -1
   * between two such lists. Otherwise a group that is always busy would never come to them.
   */
  private int leftInList = -1;

  /** The applier has continued after a failed command, and has completed no batch since. */
  private boolean isResumed;

  /** Time at which a restore tries again to open its snapshot, or Long.MAX_VALUE. */
  private long reopenAt = Long.MAX_VALUE;

  ApplyWorker(
      NodeContext node,
      Parts<C, R> parts,
      ShutdownSnapshot lastSnapshot,
      CommandMeter meter,
      ProposalLinger linger) {
    this.node = node;
    this.gate = parts.gate;
    this.parts = parts;
    this.capture = parts.capture;
    this.replay = parts.replay;
    this.lastSnapshot = lastSnapshot;
    this.queries = new Queries(node, parts.refCount);
    this.blockedQueue = new BlockedApplyQueue<>(node.name(), node.workers());
    this.entries = new EntryApplier<>(node, parts, blockedQueue, lastSnapshot, meter, linger);
    this.blocked = new BlockedThreadLog(node.name(), parts.commands::begunIndex);
  }

  BlockedThreadLog blockedThreadLog() {
    return blocked;
  }

  @Override
  public long handle(List<ApplierTask> tasks) throws NodeFailure {
    if (!gate.enter()) {
      capture.reportAwaited(/* canProceed= */ false);
      return Long.MAX_VALUE;
    }
    // The state machine and the conditions can name keys for the watches of this node.
    Watches former = Watches.setCurrent(parts.watches);
    boolean canProceed = false;
    try {
      blocked.watch();
      long deadline = handleAll(tasks);
      canProceed = !blockedQueue.isWaiting();
      return deadline;
    } catch (ClosedException _) {
      lastSnapshot.skip();
      return Long.MAX_VALUE;
    } catch (Throwable e) {
      lastSnapshot.skip(); // Nobody calls this handler again.
      throw e;
    } finally {
      Watches.setCurrent(former);
      capture.reportAwaited(canProceed);
      blocked.unwatch();
      gate.leave();
    }
  }

  private long handleAll(List<ApplierTask> tasks) throws NodeFailure {
    for (ApplierTask task : tasks) {
      arrived.addLast(task);
    }
    if (leftInList < 0) {
      leftInList = arrived.size();
    }
    handleWaiting();
    if (reopenAt != Long.MAX_VALUE && node.workers().nanoTime() - reopenAt >= 0) {
      take(new StateFreed());
    }
    while (leftInList > 0 && !blockedQueue.hasNext() && !entries.isTurnOver()) {
      entries.endIfClosing();
      leftInList--;
      take(arrived.removeFirst());
    }
    long deadline = Long.MAX_VALUE;
    if (leftInList == 0 && !blockedQueue.hasNext()) {
      leftInList = -1;
      deadline = endList();
    }
    boolean hasWork = blockedQueue.hasNext() || !arrived.isEmpty();
    return hasWork ? node.workers().nanoTime() : deadline;
  }

  /** Does what follows a list of tasks, and returns the time of the next call. */
  private long endList() throws NodeFailure {
    entries.endTransaction();
    if (!blockedQueue.isWaiting()) {
      gate.guard(replay).compareAt(parts.commands.last().index());
    }
    for (ApplierTask read : replay.release()) {
      take(read);
    }
    return blockedQueue.heldBack() == null ? afterTasks(node.workers().nanoTime()) : reopenAt;
  }

  /** Does what is due by time, and returns the time of the next call. */
  private long afterTasks(long now) throws NodeFailure {
    Failed<C, R> failed = blockedQueue.failed();
    if (failed != null
        && parts.transaction != null
        && !blockedQueue.needsRestore()
        && !replay.isUnderWay()) {
      gate.guard(capture).copyBefore(failed.entry(), now);
    }
    if (blockedQueue.isWaiting()) {
      if (now - blockedQueue.overdueAt() < 0) {
        return blockedQueue.overdueAt();
      }
      // The wait may take for ever: a server that was removed never learns the outcome.
      capture.failRequests("the outcome of a failed command is open");
      return Long.MAX_VALUE;
    }
    long nextLook = parts.watches.onTime(now);
    if (!mayCapture()) {
      return nextLook;
    }
    gate.guard(capture).captureIfDue(now);
    return Math.min(
        nextLook, Math.min(capture.deadline(now), gate.guard(parts.digests).onTime(now)));
  }

  /** A snapshot of an unchecked state could replace the entries that the earlier release needs. */
  private boolean mayCapture() {
    return capture.isAsked() ? !replay.isUnderWay() : !replay.isPending();
  }

  private void take(ApplierTask task) throws NodeFailure {
    if (!(task instanceof Entries)) {
      entries.endTransaction();
    }
    if (gate.isClosed()) {
      throw new ClosedException();
    } else if (task instanceof CommandFailed command) {
      resume(command.index, null);
    } else if (task instanceof TryAgain again) {
      resume(again.order.index(), again.order);
    } else if (task instanceof Restore<?, ?> restore) {
      restoreIfUnused(restore);
    } else if (task instanceof StateFreed) {
      restoreIfUnused(requireNonNull(blockedQueue.heldBack()));
    } else if (task instanceof SnapshotAwaited) {
      capture.requireStore();
      parts.digests.onStateWrong();
      blockedQueue.onStateWrong();
    } else if (task instanceof LastDigest) {
      if (!blockedQueue.isWaiting()) {
        parts.digests.onClosing();
      }
    } else if (task instanceof DigestWorker.Computed digest) {
      parts.digests.onComputed(digest);
    } else if (task instanceof Barrier barrier) {
      barrier.reached.complete(null);
    } else if (task instanceof SnapshotWriter.CaptureDone done) {
      capture.onCaptureDone(done.index(), done.written(), node.workers().nanoTime());
    } else if (task instanceof ApplierTask.SnapshotNeeded needed) {
      capture.onNeeded(needed.need(), node.workers().nanoTime());
    } else if (task instanceof PendingSnapshot snapshot) {
      capture.onRequest(snapshot);
    } else {
      blockedQueue.add(task);
    }
    handleWaiting();
  }

  /** Handles the entries and queries that need not wait, until the turn ends. */
  private void handleWaiting() throws NodeFailure {
    while (blockedQueue.hasNext() && !entries.isTurnOver()) {
      handle(blockedQueue.next());
    }
  }

  private void handle(ApplierTask task) throws NodeFailure {
    if (task instanceof Entries<?, ?>) {
      entries.applyFrom(asEntries(task), 0);
    } else if (task instanceof BlockedApplyQueue.Rest rest) {
      entries.applyFrom(asEntries(rest.batch()), rest.position());
      captureAfterFailure();
    } else {
      entries.endTransaction();
      answer(task);
    }
  }

  private void answer(ApplierTask task) {
    if (replay.isUnderWay()) {
      replay.holdBack(task);
    } else if (task instanceof ReadyReads batch) {
      queryAll(batch.reads());
    } else if (task instanceof PendingRead<?> read) {
      query(read);
    } else if (task instanceof StateForRules request) {
      blocked.unwatch(); // A large state rightly needs long.
      gate.guard(capture).captureFor(request);
      blocked.watch();
    } else {
      throw new IllegalStateException("unhandled task: " + task);
    }
  }

  private void queryAll(List<PendingRead<?>> reads) {
    for (int i = 0; i < reads.size(); i++) {
      if (entries.isTurnOver()) {
        blockedQueue.putBack(new ReadyReads(new ArrayList<>(reads.subList(i, reads.size()))));
        return;
      }
      query(reads.get(i));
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
      blocked.watch();
      queries.begin(read);
    }
  }

  private void restoreIfUnused(Restore<?, ?> restore) throws NodeFailure {
    reopenAt = Long.MAX_VALUE;
    CompletableFuture<Void> freed = parts.refCount.exclude();
    if (!freed.isDone()) {
      blockedQueue.holdBack(restore);
      CompletableFuture<?> _ = freed.thenRun(() -> node.applier().post(new StateFreed()));
      return;
    }
    if (!restore(restore.snapshot)) {
      blockedQueue.holdBack(restore);
      reopenAt = node.workers().nanoTime() + REOPEN_NANOS;
      return;
    }
    parts.refCount.admit();
    restore.covered.forEach(parts.commands::settleCovered);
  }

  /** Returns false if the snapshot cannot be opened for lack of file descriptors. */
  private boolean restore(SnapshotMetadata snapshot) throws NodeFailure {
    blocked.unwatch(); // A large state rightly needs minutes.
    try {
      capture.restore(snapshot);
    } catch (NotOpenedException _) {
      LOG.warn("{}: a restore waits for a free file descriptor", node.name());
      return false;
    } catch (Throwable e) {
      throw capture.failureToRestore(snapshot, e);
    } finally {
      blocked.watch();
    }
    parts.digests.onRestored();
    parts.watches.onRestored();
    blockedQueue.onRestored();
    node.core().tell(new Input.Restored(snapshot.lastIncluded().index()));
    return true;
  }

  private void resume(long index, Effect.@Nullable TryAgain again) throws NodeFailure {
    Failed<C, R> command = blockedQueue.failed();
    if (command == null || command.entry().index() != index) {
      return; // In the meantime, a snapshot has replaced the state.
    }
    if (again == null) {
      entries.resumeAfter(command);
    } else {
      entries.tryAgain(command, again);
    }
    isResumed = true;
    captureAfterFailure();
  }

  /**
   * Takes a snapshot that is due once the batch of a failed command is complete. If commands fail
   * often, the applier waits again at the end of each list of tasks, and takes none there.
   */
  private void captureAfterFailure() throws NodeFailure {
    if (!isResumed || blockedQueue.isWaiting() || blockedQueue.isInBatch()) {
      return;
    }
    isResumed = false;
    entries.endTransaction();
    if (mayCapture()) {
      gate.guard(capture).captureIfDue(node.workers().nanoTime());
    }
  }
}
