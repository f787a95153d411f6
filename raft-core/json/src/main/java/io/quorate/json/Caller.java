// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.Indexed;
import io.quorate.Leadership;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.json.events.Page;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.model.Bytes;
import io.quorate.model.internal.Cursor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sender of the commands and queries of a {@link TypedService}. Get one from
 * {@link TypedStateMachine#caller} for a node, or from {@link TypedService#caller} for a remote
 * client. Any thread may use it. Its methods return futures, and those of {@link #blocking} wait.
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

  /** Returns the view of this caller whose methods wait, and throw a refusal or failure itself. */
  public BlockingCaller<S> blocking() {
    return new BlockingCaller<>(this, route);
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
   * Applies a command as {@link #call} does, and also returns its cursor, with which another
   * process can read this write; see {@link ReadConsistency#after(String)}.
   */
  public <R extends @Nullable Object> CompletableFuture<Indexed<R>> callIndexed(
      TypedCommand<S, R> command) {
    return decoded(
        send(null, command),
        applied -> new Indexed<>(
            service.decodeResult(command, applied.result()), applied.index(), applied.cursor()));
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
    return decoded(send(key, command), applied -> service.decodeResult(command, applied.result()));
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

  /**
   * Keeps a mirror current: passes on the result of a query, and then each later event once and in
   * order. After a gap, it asks the query again, so {@code onResult} must replace the mirror. It
   * retries while the cluster is unavailable.
   *
   * <p>The listeners run one at a time on a thread that no command needs, so they may block.
   *
   * @param type what {@link TypedService#withEvents} has declared
   * @return fails if a listener or the query throws, when the node or the client is closed, or when
   *     another cluster has replaced the client's. Cancel it to stop following.
   */
  public <R extends @Nullable Object, E> CompletableFuture<Void> follow(
      TypedQuery<S, R> query,
      Class<E> type,
      Consumer<? super R> onResult,
      Consumer<? super E> onEvent) {
    Codec<Object> codec = codecOf(type);
    return new Follower<R, E>(
            () -> list(query),
            route,
            (cursor, reply) -> eventsIn(reply, cursor, codec, type),
            requireNonNull(onResult, "onResult"),
            requireNonNull(onEvent, "onEvent"))
        .ended();
  }

  /** Answers a query with a linearizable read, and returns the cursor for {@link #events}. */
  public <R extends @Nullable Object> CompletableFuture<Listing<R>> list(TypedQuery<S, R> query) {
    Replies replies = service.queries.repliesOf(query);
    var _ = codecOf(null);
    return decodedAside(route.list(query, timeout), bytes -> {
      Page page = Page.of(bytes);
      return new Listing<R>(replies.<R>decode(page.parts().get(0)), page.cursor());
    });
  }

  /**
   * Waits for the events after a cursor, which may come from any server.
   *
   * @return completes with the next events, or with none after {@code wait}. It fails with a
   *     {@link MissedEventsException} if some are gone or cannot be read. Cancel it to end the
   *     wait.
   */
  public <E> CompletableFuture<Events<E>> events(Class<E> type, String cursor, Duration wait) {
    Codec<Object> codec = codecOf(type);
    return decodedAside(
        route.events(Cursor.parse(cursor).toString(), wait),
        reply -> eventsIn(reply, cursor, codec, type));
  }

  private static <E> Events<E> eventsIn(
      Optional<Bytes> reply, String cursor, Codec<Object> codec, Class<E> type) {
    if (reply.isEmpty()) {
      return new Events<>(List.of(), cursor);
    } else if (reply.get().equals(Page.GAP)) {
      throw new MissedEventsException("the server lacks events after this cursor", null);
    }
    Page page = Page.of(reply.get());
    try {
      return new Events<>(
          page.parts().stream().map(codec::decode).map(type::cast).toList(), page.cursor());
    } catch (IllegalArgumentException e) {
      FormatLog.onUnreadableEvent(e);
      throw new MissedEventsException("this release cannot read an event", e);
    }
  }

  /** Returns the codec of the events, or throws unless the service has them with this type. */
  private Codec<Object> codecOf(@Nullable Class<?> type) {
    StoredJson<Object> json = service.settings.events;
    if (json == null) {
      throw new IllegalStateException("the service has no events: declare them with withEvents");
    } else if (type != null && !type.isAssignableFrom(json.type().getRawClass())) {
      throw new IllegalArgumentException("a reader gets all events, so pass "
          + json.type().getRawClass().getName() + " instead of " + type.getName());
    }
    return json.resultCodec();
  }

  private static <T, R> CompletableFuture<R> decodedAside(
      CompletableFuture<T> source, Function<T, R> decode) {
    return decoded(source, decode, Follower.executorFor(source));
  }

  private static <T, R extends @Nullable Object> CompletableFuture<R> decoded(
      CompletableFuture<T> source, Function<T, R> decode) {
    return decoded(source, decode, null);
  }

  /**
   * Unlike {@code thenApply}, wraps no failure, and passes a cancellation on.
   *
   * @param executor runs the decoding, or is null for the thread that completes the source
   */
  private static <T, R extends @Nullable Object> CompletableFuture<R> decoded(
      CompletableFuture<T> source, Function<T, R> decode, @Nullable Executor executor) {
    CompletableFuture<R> result = source.newIncompleteFuture();
    BiConsumer<T, @Nullable Throwable> onReply = (reply, failure) -> {
      if (failure != null) {
        result.completeExceptionally(failure);
        return;
      }
      try {
        result.complete(decode.apply(reply));
      } catch (Throwable e) {
        result.completeExceptionally(e);
      }
    };
    var _ = executor == null
        ? source.whenComplete(onReply)
        : source.whenCompleteAsync(onReply, executor);
    var _ = result.whenComplete((value, failure) -> {
      if (result.isCancelled()) {
        source.cancel(false);
      }
    });
    return result;
  }
}
