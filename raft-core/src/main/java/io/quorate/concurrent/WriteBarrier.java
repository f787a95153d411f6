// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets a command wait for the writes that its process has begun before it, and not for later ones.
 * The order of a queue cannot do that, because a refused or lost write is sent again later. Safe
 * for use by any thread.
 */
public final class WriteBarrier {
  /** The writes between two calls of {@link #earlierWrites}. */
  private static final class Batch {
    int open;

    /** Null while the batch takes further writes. */
    @Nullable
    CompletableFuture<Void> ended;
  }

  /** The oldest batch comes first. */
  private final ArrayDeque<Batch> batches = new ArrayDeque<>();

  /** Notes a write that has just begun, and returns its future. */
  public <T> CompletableFuture<T> track(CompletableFuture<T> write) {
    if (!write.isDone()) {
      Batch batch = add();
      CompletableFuture<?> _ = write.whenComplete((result, failure) -> onEnded(batch));
    }
    return write;
  }

  /** Returns a future that succeeds when all writes so far have ended, with any outcome. */
  public synchronized CompletableFuture<Void> earlierWrites() {
    Batch last = batches.peekLast();
    if (last == null) {
      return CompletableFuture.completedFuture(null);
    }
    if (last.ended == null) {
      last.ended = new CompletableFuture<>();
    }
    return last.ended.copy();
  }

  private synchronized Batch add() {
    if (batches.isEmpty() || batches.getLast().ended != null) {
      batches.add(new Batch());
    }
    batches.getLast().open++;
    return batches.getLast();
  }

  private void onEnded(Batch batch) {
    synchronized (this) {
      batch.open--;
    }
    for (Batch first = takeEnded(); first != null; first = takeEnded()) {
      if (first.ended != null) {
        first.ended.complete(null);
      }
    }
  }

  private synchronized @Nullable Batch takeEnded() {
    return !batches.isEmpty() && batches.getFirst().open == 0 ? batches.removeFirst() : null;
  }
}
