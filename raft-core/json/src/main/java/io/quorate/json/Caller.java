// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Leadership;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.model.Bytes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sender of the commands and queries of a {@link TypedService}. Get one from
 * {@link TypedStateMachine#caller} for a node, or from {@link TypedService#caller} for a remote
 * client. Any thread may use it.
 *
 * <p>Each result is a copy that belongs to you. A future fails with the {@link RefusedException} of
 * the record, or as that of the {@link RaftNode} or the client does, on whose threads it completes.
 *
 * @param <S> type of the state
 */
public final class Caller<S> {
  private final TypedService<S> service;
  private final Route<S> route;
  private final @Nullable Duration timeout;
  private final @Nullable Leadership<TypedCommand<S, ?>, Bytes> leadership;

  Caller(TypedService<S> service, Route<S> route) {
    this(service, route, null, null);
  }

  private Caller(
      TypedService<S> service,
      Route<S> route,
      @Nullable Duration timeout,
      @Nullable Leadership<TypedCommand<S, ?>, Bytes> leadership) {
    this.leadership = leadership;
    this.service = service;
    this.route = route;
    this.timeout = timeout;
  }

  /** Returns a caller whose commands and queries have this timeout instead of the default. */
  public Caller<S> withTimeout(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
    }
    return new Caller<>(service, route, timeout, leadership);
  }

  /**
   * Returns a caller for a leader service, whose commands only this leadership can append; see
   * {@link Leadership#propose(Object)}. It has no {@link #callOnce}.
   */
  public Caller<S> withLeadership(Leadership<TypedCommand<S, ?>, Bytes> leadership) {
    return new Caller<>(service, route, timeout, requireNonNull(leadership, "leadership"));
  }

  /** Applies a command; see {@link RaftNode#propose(Object)} and {@link TypedService#resultOf}. */
  public <R extends @Nullable Object> CompletableFuture<R> call(TypedCommand<S, R> command) {
    return propose(null, command);
  }

  /**
   * Applies a command at most once for an idempotency key, so that you can retry after any failure;
   * see {@link RaftNode#proposeOnce(String, Object)} and {@link TypedService#withIdempotencyKeys}.
   */
  public <R extends @Nullable Object> CompletableFuture<R> callOnce(
      String key, TypedCommand<S, R> command) {
    return propose(requireNonNull(key, "key"), command);
  }

  private <R extends @Nullable Object> CompletableFuture<R> propose(
      @Nullable String key, TypedCommand<S, R> command) {
    return decoded(send(key, command), applied -> service.resultOf(command, applied.result()));
  }

  private CompletableFuture<Applied<Bytes>> send(@Nullable String key, TypedCommand<S, ?> command) {
    if (leadership == null) {
      return route.propose(key, command, timeout);
    } else if (key != null) {
      throw new UnsupportedOperationException("a command of a leadership has no idempotency key");
    }
    return timeout == null ? leadership.propose(command) : leadership.propose(command, timeout);
  }

  /** Answers a query with a linearizable read. */
  public <R extends @Nullable Object> CompletableFuture<R> query(TypedQuery<S, R> query) {
    return query(query, ReadConsistency.LINEARIZABLE);
  }

  /** Answers a query with this consistency. */
  public <R extends @Nullable Object> CompletableFuture<R> query(
      TypedQuery<S, R> query, ReadConsistency consistency) {
    Replies replies = service.queries.repliesOf(query);
    return decoded(route.query(query, consistency, timeout), replies::<R>decode);
  }

  /**
   * Repeats a query after changes of the state, until its result is present. It does not see every
   * state; see {@link RaftNode#readWhen}.
   *
   * @return completes once: with the first result that is present, or empty after {@code wait}.
   *     Cancel it to end the watch.
   */
  public <T> CompletableFuture<Optional<T>> watchUntilPresent(
      TypedQuery<S, Optional<T>> query, Duration wait) {
    Replies replies = service.queries.repliesOf(query);
    return decoded(route.watch(query, wait), reply -> reply.flatMap(replies::<Optional<T>>decode));
  }

  /** Unlike {@code thenApply}, wraps no failure, and passes a cancellation on. */
  private static <T, R extends @Nullable Object> CompletableFuture<R> decoded(
      CompletableFuture<T> source, Function<T, R> decode) {
    CompletableFuture<R> result = source.newIncompleteFuture();
    var unused = source.whenComplete((reply, failure) -> {
      if (failure != null) {
        result.completeExceptionally(failure);
        return;
      }
      try {
        result.complete(decode.apply(reply));
      } catch (Throwable e) {
        result.completeExceptionally(e);
      }
    });
    var unusedToo = result.whenComplete((value, failure) -> {
      if (result.isCancelled()) {
        source.cancel(false);
      }
    });
    return result;
  }
}
