// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.core.api.Attempt;
import io.quorate.core.api.Input;
import io.quorate.model.LogEntry;
import io.quorate.runtime.apply.ApplyWorker.Entries;
import io.quorate.runtime.apply.ApplyWorker.Restore;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The entries and queries that wait, and the reasons why. Several reasons can hold at once.
 *
 * <pre>
 *   reason            begins when                               ends when
 *   failed command    the state machine throws                  the core decides, or a restore ends
 *   wrong state       an applied command counts as failed       a restore ends
 *   restore held back a read, a sync or a descriptor delays it  that restore ends
 * </pre>
 */
final class BlockedApplyQueue<C, R> {
  /** An entry whose command or timer failed, and its batch. The entries after the position wait. */
  record Failed<C, R>(
      Entries<C, R> batch,
      int position,
      @Nullable PendingProposal<C, R> proposal,
      Throwable failure,
      Input.ApplyFailed report,
      @Nullable Instant deadline) {
    boolean isOfTimer() {
      return report.failure().timer() != null;
    }

    LogEntry entry() {
      return batch.committed().entries().get(position);
    }
  }

  /** The entries of a batch from this position on, which wait for the next turn. */
  record Rest(Entries<?, ?> batch, int position) implements ApplierTask {}

  private static final SafeLogger LOG = SafeLogger.limited(ApplyWorker.class);

  /** Time without an outcome after which requests for a snapshot fail. */
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final String name;
  private final Workers workers;
  private final ArrayDeque<ApplierTask> tasks = new ArrayDeque<>();
  private @Nullable Failed<C, R> failed;
  private boolean isStateWrong;
  private @Nullable Restore<?, ?> heldBack;

  /** Time from which on the present wait fails requests for a snapshot. */
  private long overdueAt;

  BlockedApplyQueue(String name, Workers workers) {
    this.name = name;
    this.workers = workers;
  }

  void add(ApplierTask task) {
    tasks.addLast(task);
  }

  /** Keeps the rest of a task whose turn has ended, ahead of all others. */
  void putBack(ApplierTask rest) {
    tasks.addFirst(rest);
  }

  /** Returns whether a turn has ended in the middle of a batch of entries. */
  boolean isInBatch() {
    return tasks.peekFirst() instanceof Rest;
  }

  /** Returns whether a task is left that need not wait. */
  boolean hasNext() {
    return !isWaiting() && !tasks.isEmpty();
  }

  ApplierTask next() {
    return tasks.removeFirst();
  }

  boolean isWaiting() {
    return failed != null || needsRestore();
  }

  /** Returns whether a snapshot will replace the state. */
  boolean needsRestore() {
    return isStateWrong || heldBack != null;
  }

  /** Returns the command whose outcome is open, or null. */
  @Nullable
  Failed<C, R> failed() {
    return failed;
  }

  /** Returns the restore that is held back, or null. */
  @Nullable
  Restore<?, ?> heldBack() {
    return heldBack;
  }

  long overdueAt() {
    return overdueAt;
  }

  void onCommandFailed(Failed<C, R> command) {
    failed = command;
    overdueAt = workers.nanoTime() + TIMEOUT_NANOS;
    if (command.report.next() != Attempt.LENIENT) {
      log(command);
    }
  }

  private void log(Failed<C, R> command) {
    long index = command.entry().index();
    String what = command.isOfTimer()
        ? "a timer" + (command.deadline == null ? "" : " with the deadline " + command.deadline)
            + " has failed before entry " + index + ", and was rolled back"
        : "the state machine has failed on entry " + index;
    Failures.log(LOG, name + ": " + what, command.failure);
  }

  /** Notes that the failed command counts as failed everywhere, or gets a further attempt. */
  void onDecided(boolean countsAsFailed) {
    // A doubtful failure is no error if a further attempt succeeds.
    if (countsAsFailed && failed != null && failed.report.next() == Attempt.LENIENT) {
      log(failed);
    }
    failed = null;
  }

  void onStateWrong() {
    isStateWrong = true;
    overdueAt = workers.nanoTime() + TIMEOUT_NANOS;
  }

  void holdBack(Restore<?, ?> restore) {
    heldBack = restore;
  }

  /** Ends all reasons, and drops the entries, because the restored snapshot contains them. */
  void onRestored() {
    if (failed != null) {
      if (failed.proposal != null) {
        failed.batch.proposals().addFirst(failed.proposal);
      }
      fail(failed.batch);
    }
    for (ApplierTask task : tasks) {
      if (task instanceof Entries<?, ?> batch) {
        fail(batch);
      } else if (task instanceof Rest rest) {
        fail(rest.batch);
      }
    }
    tasks.removeIf(task -> task instanceof Entries || task instanceof Rest);
    failed = null;
    isStateWrong = false;
    heldBack = null;
  }

  private static void fail(Entries<?, ?> batch) {
    batch.proposals().forEach(proposal -> proposal.fail(PendingProposal.hiddenBySnapshot()));
  }
}
