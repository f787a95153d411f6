// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import io.quorate.DurableStateMachine;
import io.quorate.StatePosition;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The entries that a {@link DurableStateMachine} has received since its last commit, and the
 * answers that wait for the next one. Only the applier uses this class.
 */
public final class StateBatch {
  /** Time after which a batch takes no further entry. */
  static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final DurableStateMachine<?, ?> stateMachine;
  private final Workers workers;
  private final long maxBytes;
  private final List<Runnable> answers = new ArrayList<>();
  private boolean isOpen;
  private long begunAt;
  private long bytes;

  public StateBatch(DurableStateMachine<?, ?> stateMachine, Workers workers, long maxBytes) {
    this.stateMachine = stateMachine;
    this.workers = workers;
    this.maxBytes = maxBytes;
  }

  public boolean isOpen() {
    return isOpen;
  }

  /** Returns whether the batch must end before the next entry. */
  public boolean isFull() {
    return isOpen && (bytes >= maxBytes || workers.nanoTime() - begunAt >= MAX_NANOS);
  }

  /** Notes that an entry of this weight follows, and begins a batch if none is open. */
  public void add(long weight) {
    if (!isOpen) {
      isOpen = true;
      begunAt = workers.nanoTime();
      bytes = 0;
    }
    bytes += weight;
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
      throw new NodeFailure(
          "the state machine failed to end its batch at index " + position.index(), e);
    }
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
