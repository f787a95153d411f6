// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.CommandFailedException;
import io.quorate.core.api.Attempt;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.model.LogEntry;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.runtime.apply.ApplyWorker.Entries;
import io.quorate.runtime.apply.ApplyWorker.Parts;
import io.quorate.runtime.apply.BlockedApplyQueue.Failed;
import io.quorate.runtime.apply.StateMachineGate.ClosedException;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.ProposalLinger;
import io.quorate.runtime.digest.DigestScheduler;
import io.quorate.runtime.digest.ReplayCheck;
import io.quorate.runtime.durable.StateBatch;
import io.quorate.runtime.metrics.CommandMeter;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.session.LogRules;
import io.quorate.text.Failures;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies batches of committed entries, and tells the loop about them. Between two entries it takes
 * the digests that are due, and ends the transaction of a state in a database.
 */
final class EntryApplier<C, R> {
  private final NodeContext node;
  private final StateMachineGate gate;
  private final CommandApplier<C, R> commands;
  private final @Nullable StateBatch transaction;
  private final DigestScheduler digests;
  private final ReplayCheck replay;
  private final Parts<C, R> parts;
  private final BlockedApplyQueue<C, R> blockedQueue;
  private final ShutdownSnapshot lastSnapshot;
  private final CommandMeter meter;
  private final ProposalLinger linger;

  // Number of entries in the open transaction, and of this server's callers who wait for them.
  private int openEntries;
  private int openCallers;

  EntryApplier(
      NodeContext node,
      Parts<C, R> parts,
      BlockedApplyQueue<C, R> blockedQueue,
      ShutdownSnapshot lastSnapshot,
      CommandMeter meter,
      ProposalLinger linger) {
    this.node = node;
    this.gate = parts.gate();
    this.commands = parts.commands();
    this.transaction = parts.transaction();
    this.digests = parts.digests();
    this.replay = parts.replay();
    this.parts = parts;
    this.blockedQueue = blockedQueue;
    this.lastSnapshot = lastSnapshot;
    this.meter = meter;
    this.linger = linger;
  }

  /** Applies the entries of a batch from this position on, and measures that. */
  void applyFrom(Entries<C, R> batch, int position) throws NodeFailure {
    if (transaction != null) {
      apply(batch, position); // The end of the transaction measures all its entries.
      return;
    }
    long before = batch.committed().entries().get(0).index() + position - 1;
    meter.begin(batch.proposals().size());
    if (position == 0) {
      linger.expect(batch.ownCallers(), node.workers().nanoTime());
    }
    try {
      apply(batch, position);
    } catch (ClosedException e) {
      meter.end(Math.max(0, commands.appliedIndex() - before));
      throw e;
    }
    meter.end(Math.max(0, commands.appliedIndex() - before));
  }

  /** Returns whether another group gets the thread now. A database first ends its batch. */
  boolean isTurnOver() {
    return (transaction == null || !transaction.isOpen()) && node.applier().isTurnOver();
  }

  /**
   * Applies the entries of a batch from this position on. Stops at a command that fails, and at the
   * end of the turn.
   */
  private void apply(Entries<C, R> batch, int from) throws NodeFailure {
    List<LogEntry> entries = batch.committed().entries();
    for (int i = from; i < entries.size(); i++) {
      LogEntry entry = entries.get(i);
      endIfClosing();
      digests.skipIfOld(entry);
      endTransactionIfDue(entry);
      if (isTurnOver()) {
        blockedQueue.putBack(new BlockedApplyQueue.Rest(batch, i));
        return;
      }
      gate.guard(replay).compareAt(entry.index() - 1);
      gate.guard(digests).beforeEntry(entry);
      PendingProposal<C, R> proposal = takeProposal(batch, entry.index());
      addToTransaction(entry, proposal);
      if (LogRules.isPart(entry)
          && !gate.guard(commands).applyPartOfRules(entry, node.core().id())) {
        continue;
      }
      commands.begin(entry);
      Map<Long, CommandOutcome> failedTimers = batch.committed().failedTimers();
      CommandOutcome outcome = failedTimers.isEmpty() ? null : failedTimers.get(entry.index());
      try {
        applyWithTimers(batch, entry, outcome, proposal);
      } catch (CommandFailure e) {
        awaitOutcome(new Failed<>(batch, i, proposal, e.failure(), e.report(), e.deadline()));
        return;
      }
    }
    onApplied(batch);
  }

  private void applyWithTimers(
      Entries<C, R> batch,
      LogEntry entry,
      @Nullable CommandOutcome outcome,
      @Nullable PendingProposal<C, R> proposal)
      throws CommandFailure, NodeFailure {
    commands.runTimers(entry, outcome);
    gate.guard(commands).applyOrLeaveOut(entry, batch.committed().leftOut(), outcome, proposal);
  }

  /** Asks the cluster to decide the outcome of a command on which the state machine has failed. */
  private void awaitOutcome(Failed<C, R> command) throws NodeFailure {
    openEntries--;
    endTransaction();
    blockedQueue.onCommandFailed(command);
    node.core().tell(command.report());
  }

  private void onApplied(Entries<C, R> batch) throws NodeFailure {
    List<LogEntry> entries = batch.committed().entries();
    long last = entries.getLast().index();
    parts.capture().onApplied(last, entries.size(), batch.committed().weight());
    digests.onApplied(last);
    parts.watches().onChange();
    commands.publish();
    if (transaction == null) {
      report(new Input.Applied(last), batch.canWait());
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
    transaction.add(entry);
    openEntries++;
    openCallers += proposal == null || proposal.isOfClient() ? 0 : 1;
  }

  /** Ends a transaction that is full, or after which a digest needs the committed state. */
  private void endTransactionIfDue(LogEntry next) throws NodeFailure {
    if (transaction != null
        && (transaction.isFull()
            || replay.isDueAt(next.index() - 1)
            || digests.isDueBefore(next))) {
      endTransaction();
    }
  }

  /** Lets a state in a database commit its entries. Only then does anybody learn of them. */
  void endTransaction() throws NodeFailure {
    if (transaction == null || !transaction.isOpen()) {
      return;
    }
    gate.guard(transaction).end(commands.position(node.core().id()));
    commands.onBatchEnded();
    linger.expect(openCallers, node.workers().nanoTime());
    transaction.answer();
    meter.end(openEntries);
    report(new Input.Applied(commands.appliedIndex()), /* canWait= */ false);
  }

  private void report(Input applied, boolean canWait) {
    // The loop of a leader must set its alarm for a timer, which may be new.
    if (commands.deadline() == Long.MAX_VALUE && node.core().applyReports().putOff(applied)) {
      return;
    }
    LoopTask report = new LoopTask.Step(applied);
    if (canWait) {
      node.loop().postLazily(report, node.workers().nextTick());
    } else if (!linger.postIfAwaiting(report, node.workers().nanoTime())) {
      node.workers().carry(() -> node.loop().post(report));
    }
  }

  private @Nullable PendingProposal<C, R> takeProposal(Entries<C, R> batch, long index) {
    PendingProposal<C, R> next = batch.proposals().peekFirst();
    return next != null && next.index() == index ? batch.proposals().removeFirst() : null;
  }

  /** Continues after the failed command, which now counts as failed everywhere. */
  void resumeAfter(Failed<C, R> command) throws NodeFailure {
    blockedQueue.onDecided(/* countsAsFailed= */ true);
    addToTransaction(command.entry(), null);
    commands.onFailed(command.entry(), command.failure());
    if (command.proposal() != null) {
      command
          .proposal()
          .fail(
              new CommandFailedException(Failures.describe(command.failure()), command.failure()));
    }
    applyFrom(command.batch(), command.position() + 1);
    endTransaction();
  }

  /** Repeats the call that has failed, and continues from there unless that fails again. */
  void tryAgain(Failed<C, R> failed, Effect.TryAgain order) throws NodeFailure {
    blockedQueue.onDecided(order.outcome() != null && order.outcome().failed());
    addToTransaction(failed.entry(), failed.proposal());
    commands.use(order.attempt());
    try {
      if (failed.isOfTimer()) {
        applyWithTimers(failed.batch(), failed.entry(), order.outcome(), failed.proposal());
      } else {
        gate.guard(commands).run(failed.entry(), failed.proposal());
      }
    } catch (CommandFailure e) {
      awaitOutcome(new Failed<>(
          failed.batch(),
          failed.position(),
          failed.proposal(),
          e.failure(),
          e.report(),
          e.deadline()));
      return;
    } finally {
      commands.use(Attempt.FIRST);
    }
    applyFrom(failed.batch(), failed.position() + 1);
    endTransaction();
  }

  /** Takes the last snapshot if the node waits for it, and calls the state machine no more. */
  void endIfClosing() throws NodeFailure {
    if (!lastSnapshot.isRequested()) {
      return;
    }
    endTransaction();
    if (blockedQueue.needsRestore() || replay.isPending()) {
      lastSnapshot.skip();
    } else {
      Failed<C, R> failed = blockedQueue.failed();
      gate.guard(lastSnapshot).take(failed == null ? null : failed.entry());
    }
    var _ = gate.close();
    throw new ClosedException();
  }
}
