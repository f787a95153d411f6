// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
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

  Caller(TypedService<S> service, Route<S> route, @Nullable Duration timeout) {
    this.service = service;
    this.route = route;
    this.timeout = timeout;
  }

  /** Returns a caller whose commands and queries have this timeout instead of the default. */
  public Caller<S> withTimeout(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
    }
    return new Caller<>(service, route, timeout);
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
    return decoded(
        route.propose(key, command, timeout),
        applied -> service.resultOf(command, applied.result()));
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
