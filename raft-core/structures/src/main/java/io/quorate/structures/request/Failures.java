// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.CommandFailedException;
import io.quorate.NodeStoppedException;
import io.quorate.RaftException;
import io.quorate.UnavailableException;
import io.quorate.concurrent.MemoryRetry;
import io.quorate.concurrent.Waits;
import io.quorate.structures.LimitExceededException;
import io.quorate.structures.LockOwnershipLostException;
import io.quorate.structures.state.Result;
import io.quorate.text.Printable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The meaning of failed and refused requests. */
public final class Failures {
  private static final String CLOSED = "the Structures are closed";

  private Failures() {}

  /** Returns the exception that a future has wrapped. */
  public static RuntimeException unwrap(Throwable failure) {
    boolean isWrapper =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    Throwable cause = isWrapper && failure.getCause() != null ? failure.getCause() : failure;
    return cause instanceof RuntimeException unchecked ? unchecked : new CompletionException(cause);
  }

  /** Waits without regard to interrupts, and throws the failure with the caller's stack trace. */
  public static <T> T join(CompletableFuture<T> future) {
    try {
      return Waits.join(future);
    } catch (CompletionException e) {
      throw forCaller(unwrap(e));
    }
  }

  /** Copies the failures of a process's lease, for which many threads can wait together. */
  private static RuntimeException forCaller(RuntimeException failure) {
    if (failure instanceof LimitExceededException) {
      return new LimitExceededException(String.valueOf(failure.getMessage()));
    }
    return CLOSED.equals(failure.getMessage()) ? closed() : RaftException.forCaller(failure);
  }

  public static boolean mayHaveApplied(Throwable failure) {
    return unwrap(failure) instanceof RaftException raft && raft.mayHaveApplied();
  }

  /** Returns whether the same request can succeed later. */
  public static boolean isTransient(Throwable failure) {
    RuntimeException cause = unwrap(failure);
    return cause instanceof RaftException
        && !(cause instanceof CommandFailedException)
        && !(cause instanceof NodeStoppedException);
  }

  /** Returns the result, or throws the exception for a refusal. */
  public static Result requireAccepted(Result result) {
    return switch (result.status()) {
      case YES, NO, QUEUED -> result;
      case OVER_LIMIT -> throw new LimitExceededException(Printable.line(result.text()));
      case STALE_FENCE -> throw staleFence(result.number());
      case OLD_VERSION ->
        throw RaftException.forCaller(new UnavailableException(Result.RAISE_FIRST));
    };
  }

  static LockOwnershipLostException staleFence(long fence) {
    return new LockOwnershipLostException(
        "the fencing token " + fence + " does not belong to a present holder or leader");
  }

  public static IllegalStateException closed() {
    return new IllegalStateException(CLOSED);
  }

  /** Sends a request, and turns what it throws at once into a failure of its future. */
  public static <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> request) {
    try {
      return request.get();
    } catch (RuntimeException | OutOfMemoryError e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Returns a task that sends a request and reports its end, even if the request throws or the heap
   * is full. The report is repeated while it lacks memory. A stage that the request adds to its
   * future needs memory to pass a failure on, and may lose it.
   */
  public static <T> Runnable prepare(
      Supplier<? extends CompletableFuture<? extends T>> request,
      BiConsumer<@Nullable T, @Nullable Throwable> onEnd) {
    BiConsumer<@Nullable T, @Nullable Throwable> report = MemoryRetry.biConsumer(onEnd);
    return () -> {
      try {
        // After a failure, whenComplete would need memory, and could cause a second report.
        CompletableFuture<?> _ = request.get().handle((value, failure) -> {
          report.accept(value, failure);
          return null;
        });
      } catch (RuntimeException | OutOfMemoryError e) {
        report.accept(null, e);
      }
    };
  }
}
