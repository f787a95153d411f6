// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Orders the steps of TLS handshakes so that an overloaded server still completes some. In the
 * order of arrival, the handshakes of a reconnecting fleet would all time out and begin again, and
 * so would those between the servers.
 *
 * <p>So a handshake that has begun goes first, and then the newest one, which has the most time
 * left. The steps of closed connections are dropped, so the limit of connections also limits the
 * queue. Safe for use by any thread.
 */
public final class HandshakeQueue {
  private record Step(Runnable work, BooleanSupplier isOpen, boolean isFirst) {
    boolean isClosed() {
      return !isOpen.getAsBoolean();
    }
  }

  private final Executor threads;

  /** The steps in the order of arrival, each with one task of the threads. Guarded by this. */
  private final List<Step> steps = new ArrayList<>();

  /** Creates a queue for an executor that runs no task on the calling thread. */
  public HandshakeQueue(Executor threads) {
    this.threads = threads;
  }

  /**
   * Returns the executor for the steps of one connection, which come one after the other.
   *
   * @param isOutgoing whether this end has connected, so that the other end has begun already
   */
  public Executor forConnection(BooleanSupplier isOpen, boolean isOutgoing) {
    return new Executor() {
      private volatile boolean hasBegun = isOutgoing;

      @Override
      public void execute(Runnable work) {
        Step step = new Step(work, isOpen, !hasBegun);
        hasBegun = true;
        add(step);
      }
    };
  }

  private synchronized void add(Step step) {
    if (removeFirst(Step::isClosed) == null) {
      threads.execute(this::runNext); // If the threads reject the task, the step must not stay.
    }
    steps.add(step);
  }

  private void runNext() {
    Step step = takeNext();
    if (step != null && !step.isClosed()) {
      step.work.run();
    }
  }

  /** Returns null only after {@link #add} has run out of memory. */
  private synchronized @Nullable Step takeNext() {
    Step begun = removeFirst(step -> !step.isFirst);
    return begun != null || steps.isEmpty() ? begun : steps.removeLast();
  }

  private @Nullable Step removeFirst(Predicate<Step> test) {
    for (int i = 0; i < steps.size(); i++) {
      if (test.test(steps.get(i))) {
        return steps.remove(i);
      }
    }
    return null;
  }
}
