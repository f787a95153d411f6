// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import io.quorate.DurableStateMachine;
import io.quorate.StatePosition;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.LogEntry;
import io.quorate.runtime.context.FailedBatch;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The entries that a {@link DurableStateMachine} has received since its last commit, and the
 * answers that wait for the next one. Only the applier uses this class.
 *
 * <p>A failed commit does not tell which command has caused it, and leaves the database in an
 * unknown state. So the server stops, and its next start commits these entries singly. Doing that
 * at every start would need no stored fact, but would cost each restart a commit for each entry.
 */
public final class StateBatch {
  /** Time after which a batch takes no further entry. */
  static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final DurableStateMachine<?, ?> stateMachine;
  private final Workers workers;
  private final long maxBytes;
  private final Consumer<FailedBatch> failedBatchWriter;
  private final List<Runnable> answers = new ArrayList<>();
  private boolean isOpen;
  private long begunAt;
  private long bytes;

  // Indexes of the first and the last entry of the batch.
  private long first;
  private long last;

  private boolean endsWithCommand;

  /** The entries that are committed singly. */
  private FailedBatch failed;

  public StateBatch(
      DurableStateMachine<?, ?> stateMachine,
      Workers workers,
      long maxBytes,
      FailedBatch failed,
      Consumer<FailedBatch> failedBatchWriter) {
    this.stateMachine = stateMachine;
    this.workers = workers;
    this.maxBytes = maxBytes;
    this.failed = failed;
    this.failedBatchWriter = failedBatchWriter;
  }

  public boolean isOpen() {
    return isOpen;
  }

  /** Returns whether the batch must end before the next entry. */
  public boolean isFull() {
    return isOpen
        && (bytes >= maxBytes
            || failed.contains(last)
            || failed.contains(last + 1)
            || workers.nanoTime() - begunAt >= MAX_NANOS);
  }

  /** Notes that this entry follows, and begins a batch if none is open. */
  public void add(LogEntry entry) {
    if (!isOpen) {
      isOpen = true;
      begunAt = workers.nanoTime();
      bytes = 0;
      first = entry.index();
    }
    bytes += entry.weight();
    last = entry.index();
    endsWithCommand = entry.kind().isCommand();
  }

  /** Keeps the answer to a caller until {@link #answer}. */
  public void withhold(Runnable answer) {
    answers.add(answer);
  }

  /** Lets the state machine commit the batch. */
  public void end(StatePosition position) throws NodeFailure {
    isOpen = false;
    try {
      commit(stateMachine, position);
    } catch (Throwable e) {
      if (!failed.contains(last)) {
        failedBatchWriter.accept(new FailedBatch(first, last));
      }
      throw failureOf(e);
    }
    if (failed.last() > 0 && position.index() >= failed.last()) {
      failed = FailedBatch.NONE;
      failedBatchWriter.accept(failed);
    }
  }

  private NodeFailure failureOf(Throwable cause) {
    if (first < last) {
      return new NodeFailure(
          "the state machine failed to end its batch of the entries " + first + " to " + last
              + " (skip none of them before a restart has named one)",
          cause);
    }
    String what = "the state machine failed to end its batch at index " + last;
    // A full disk also fails at the same entry after each start. Only the exception tells.
    String hint = " (if the database is full or down, repair it and skip nothing;"
        + " if it refuses this command, see Recovery.skip)";
    return endsWithCommand && failed.contains(last)
        ? new NodeFailure(what + hint, Remedy.RESTART_OR_SKIP, cause)
        : new NodeFailure(what, cause);
  }

  /** Lets a state machine commit a batch without commands. */
  public static void storePosition(DurableStateMachine<?, ?> stateMachine, StatePosition position)
      throws IOException {
    try {
      commit(stateMachine, position);
    } catch (Exception e) {
      throw new IOException(
          "the position of the state cannot be stored: " + Failures.describe(e), e);
    }
  }

  private static void commit(DurableStateMachine<?, ?> stateMachine, StatePosition position)
      throws Exception {
    // A command or a callback may have interrupted this thread, which would close a file channel.
    Thread.interrupted();
    stateMachine.endBatch(position);
  }

  /** Gives the callers of the ended batch their answers. */
  public void answer() {
    answers.forEach(Runnable::run);
    answers.clear();
  }
}
