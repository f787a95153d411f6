// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.RaftException;
import io.quorate.concurrent.Waits;
import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application thread's operation on the shared log on a thread of the library. The
 * application may interrupt its thread at any time, and that would close a {@code FileChannel} of
 * the storage for all groups.
 */
final class Uninterrupted {
  /** An operation on the log. */
  interface Operation {
    void run() throws IOException;
  }

  private Uninterrupted() {}

  /** Runs an operation and waits for its end. An interrupt of the caller stays set. */
  static void run(Workers workers, Operation operation) throws IOException {
    AtomicBoolean isTaken = new AtomicBoolean();
    CompletableFuture<@Nullable Throwable> end = new CompletableFuture<>();
    Runnable once = () -> {
      if (isTaken.compareAndSet(false, true)) {
        end.complete(failureOf(operation));
      }
    };
    workers.runAside(once);
    boolean interrupted = false;
    workers.await(end, Long.MAX_VALUE);
    while (!end.isDone() && Thread.interrupted()) {
      interrupted = true;
      workers.await(end, Long.MAX_VALUE);
    }
    // Workers without threads do not wait.
    once.run();
    Throwable failure = Waits.join(end);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (failure instanceof RuntimeException unchecked) {
      throw RaftException.forCaller(unchecked);
    } else if (failure instanceof Error error) {
      throw RaftException.forCaller(error);
    } else if (failure != null) {
      throw failure instanceof IOException io
          ? RaftException.forCaller(io)
          : new IOException(failure);
    }
  }

  private static @Nullable Throwable failureOf(Operation operation) {
    try {
      operation.run();
      return null;
    } catch (Throwable e) {
      return e;
    }
  }
}
