// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Indexed;
import io.quorate.Leadership;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.concurrent.LibraryThread;
import io.quorate.model.Bytes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The view of a {@link Caller} whose methods wait for their results. Any thread may use it, and it
 * suits virtual threads.
 *
 * <pre>{@code
 * BlockingCaller<Ledger> bank = machine.caller(node).blocking();
 * try {
 *   IO.println("Cents left: " + bank.call(transfer));
 * } catch (RefusedException e) {
 *   IO.println("Refused: " + e.reason());
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/typed-commands.md}.
 *
 * <h2>Failures</h2>
 *
 * A method throws what the future of the {@code Caller} fails with, such as a
 * {@link RefusedException} or a {@link RaftException}, with the stack trace of the calling thread.
 *
 * <h2>Interrupts</h2>
 *
 * An interrupt ends the wait, and the thread stays interrupted. A command then throws an
 * {@link OutcomeUnknownException}, because it may still take effect. A query or a watch throws a
 * {@link CancellationException}. So does every call on a thread that is interrupted already, which
 * sends nothing. That ends a loop which retries after each {@code RaftException}.
 *
 * <h2>Threads that must not wait</h2>
 *
 * The threads of a node and of the network run commands, queries, a {@code RaftListener} and the
 * callbacks of futures. A wait there could hang the node, so a method throws an
 * {@link IllegalStateException} and sends nothing. A leader service and the listeners of
 * {@link Caller#follow} have threads of their own, and may wait.
 *
 * <p>In a {@code TestCluster}, a wait lets the virtual time pass. A leader service cannot wait
 * there.
 *
 * @param <S> type of the state
 */
public final class BlockingCaller<S> {
  private final Caller<S> caller;
  private final Route<S> route;

  BlockingCaller(Caller<S> caller, Route<S> route) {
    this.caller = caller;
    this.route = route;
  }

  /** Returns a caller whose commands and queries have this timeout instead of the default. */
  public BlockingCaller<S> withTimeout(Duration timeout) {
    return caller.withTimeout(timeout).blocking();
  }

  /** Returns a caller for a leader service; see {@link Caller#withLeadership}. */
  public BlockingCaller<S> withLeadership(Leadership<TypedCommand<S, ?>, Bytes> leadership) {
    return caller.withLeadership(leadership).blocking();
  }

  /**
   * Applies a command, and returns its result.
   *
   * @throws RefusedException if the command has thrown one, and so has no effect
   * @throws RaftException for a failure, whose {@link RaftException#mayHaveApplied} tells whether
   *     the command may still take effect
   */
  public <R extends @Nullable Object> R call(TypedCommand<S, R> command) {
    requireMayWait();
    return await(caller.call(command), Kind.COMMAND);
  }

  /** Applies a command, and returns its result with its cursor; see {@link Caller#callIndexed}. */
  public <R extends @Nullable Object> Indexed<R> callIndexed(TypedCommand<S, R> command) {
    requireMayWait();
    return await(caller.callIndexed(command), Kind.COMMAND);
  }

  /**
   * Applies a command at most once for an idempotency key, so that you can retry after any failure;
   * see {@link #call} and {@link Caller#callOnce}.
   */
  public <R extends @Nullable Object> R callOnce(String key, TypedCommand<S, R> command) {
    requireMayWait();
    return await(caller.callOnce(key, command), Kind.COMMAND);
  }

  /** Answers a query with a linearizable read. */
  public <R extends @Nullable Object> R query(TypedQuery<S, R> query) {
    return query(query, ReadConsistency.LINEARIZABLE);
  }

  /** Answers a query with this consistency. */
  public <R extends @Nullable Object> R query(TypedQuery<S, R> query, ReadConsistency consistency) {
    requireMayWait();
    return await(caller.query(query, consistency), Kind.READ);
  }

  /**
   * Repeats a query after changes of the state, and returns the first result that is present, or
   * nothing after {@code wait}; see {@link Caller#watchUntilPresent}.
   */
  public <T> Optional<T> watchUntilPresent(TypedQuery<S, Optional<T>> query, Duration wait) {
    requireMayWait();
    return await(caller.watchUntilPresent(query, wait), Kind.READ);
  }

  private enum Kind {
    COMMAND,
    READ
  }

  private void requireMayWait() {
    Thread thread = Thread.currentThread();
    if (thread instanceof LibraryThread) {
      throw new IllegalStateException("this call might never end, because the thread "
          + thread.getName()
          + " is needed for requests: use the futures of Caller, or another thread");
    }
    route.requireMayWait();
    if (thread.isInterrupted()) {
      throw new CancellationException("the thread is interrupted, so nothing was sent");
    }
  }

  /** The future decides how to wait: without running other tasks, or in virtual time. */
  private static <R extends @Nullable Object> R await(CompletableFuture<R> request, Kind kind) {
    try {
      return request.get();
    } catch (ExecutionException e) {
      Throwable failure = e.getCause();
      if (failure instanceof RuntimeException unchecked) {
        throw RaftException.forCaller(unchecked);
      } else if (failure instanceof Error error) {
        throw RaftException.forCaller(error);
      }
      throw new CompletionException(failure); // A query in Kotlin can throw a checked exception.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      if (!request.cancel(false)) {
        return await(request, kind); // The outcome has just arrived, so this does not wait.
      }
      throw kind == Kind.COMMAND
          ? RaftException.forCaller(new OutcomeUnknownException("the caller was interrupted"))
          : new CancellationException("the caller was interrupted");
    }
  }
}
