// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.runtime.worker.WorkerThread;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The permission of the {@link ApplyWorker} to call the state machine. The applier enters for each
 * batch, asks {@link #isClosed} before each task, query and condition, and makes all further calls
 * through {@link #guard}. So a closed node waits only for a call that has begun, and not for an
 * applier that waits for a thread behind the state machines of others.
 */
final class StateMachineGate {
  /**
   * The end of the applier's work. It must reach the {@link ApplyWorker}, so that nothing counts as
   * applied or as failed that the state machine has not received.
   */
  static final class ClosedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ClosedException() {
      super("the node is closed", null, false, false);
    }
  }

  private final CompletableFuture<Void> unused = new CompletableFuture<>();
  private volatile boolean isClosed;

  /** Thread that has entered, or null. Guarded by this. */
  private @Nullable Thread user;

  /** Returns whether the caller may use the state machine until it calls {@link #leave}. */
  synchronized boolean enter() {
    user = isClosed ? null : Thread.currentThread();
    return !isClosed;
  }

  void leave() {
    synchronized (this) {
      user = null;
    }
    if (isClosed) {
      unused.complete(null);
    }
  }

  /**
   * Returns the state machine, or a part that calls it, for one call.
   *
   * @throws ClosedException if no further call may begin
   */
  <T> T guard(T callee) {
    if (isClosed) {
      throw new ClosedException();
    }
    return callee;
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Allows no further call. Returns a future that completes when the present call has ended. */
  CompletableFuture<Void> close() {
    boolean isUnused;
    synchronized (this) {
      isClosed = true;
      // The applier completes futures between two calls, and their callbacks may close the node.
      isUnused = user == null || (user == Thread.currentThread() && WorkerThread.isInCallback());
    }
    if (isUnused) {
      unused.complete(null);
    }
    return unused;
  }
}
