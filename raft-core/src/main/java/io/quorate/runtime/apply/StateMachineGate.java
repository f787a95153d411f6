// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.runtime.worker.WorkerThread;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The permission of the {@link ApplyWorker} to call the state machine. The applier enters for each
 * batch, and asks {@link #isClosed} before each call. So a closed node waits only for a call that
 * has begun, and not for an applier that waits for a thread behind the state machines of others.
 */
final class StateMachineGate {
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
