// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The calls that use a state machine beside the applier: reads on an executor, and a sync. A
 * restore and the end of the node wait until they have returned, and admit no others meanwhile.
 * Nobody blocks here, because the groups of a server share their threads.
 */
public final class StateRefCount {
  // Guarded by this.
  private int count;
  private boolean isExcluded;
  private boolean isClosed;
  private @Nullable CompletableFuture<Void> unused;

  /** Returns whether the caller may use the state machine until it calls {@link #leave}. */
  public synchronized boolean enter() {
    count += isExcluded ? 0 : 1;
    return !isExcluded;
  }

  public void leave() {
    CompletableFuture<Void> waiting = null;
    synchronized (this) {
      if (--count == 0) {
        waiting = unused;
        unused = null;
      }
    }
    if (waiting != null) {
      waiting.complete(null);
    }
  }

  /** Lets nobody enter until {@link #admit}. The future completes when everybody has left. */
  public synchronized CompletableFuture<Void> exclude() {
    isExcluded = true;
    if (count == 0) {
      return CompletableFuture.completedFuture(null);
    }
    if (unused == null) {
      unused = new CompletableFuture<>();
    }
    return unused;
  }

  /** Returns whether a restore or the end of the node waits for the users. */
  public synchronized boolean isExcluded() {
    return isExcluded;
  }

  public synchronized boolean isClosed() {
    return isClosed;
  }

  public synchronized void admit() {
    isExcluded = isClosed;
  }

  /** Like {@link #exclude}, but for ever. */
  public synchronized CompletableFuture<Void> close() {
    isClosed = true;
    return exclude();
  }
}
