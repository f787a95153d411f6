// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.NodeStoppedException;
import io.quorate.UnavailableException;
import io.quorate.concurrent.RequestFuture;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.model.Bytes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link Caller#follow}: a chain of requests, of which one is open at a time.
 *
 * @param <R> type of the query's result
 * @param <E> type of the events
 */
final class Follower<R extends @Nullable Object, E> {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final long PAUSE_MILLIS = 200;

  /** A reader has at most one task at a time, and idle threads end. */
  private static final Executor READERS = Executors.newCachedThreadPool(task -> {
    Thread thread = new Thread(task, "quorate-events");
    thread.setDaemon(true);
    return thread;
  });

  private final Supplier<CompletableFuture<Listing<R>>> listings;
  private final Route<?> route;
  private final BiFunction<String, Optional<Bytes>, Events<E>> decode;
  private final Consumer<? super R> onResult;
  private final Consumer<? super E> onEvent;
  private final CompletableFuture<Void> ended;
  private volatile CompletableFuture<?> open;

  /** The place of the listeners, or null if they need the query's result. */
  private @Nullable String cursor;

  /**
   * Asks the query.
   *
   * @param decode returns the events in the reply to a cursor. It runs in the task of the
   *     listeners, so that an event changes its thread only once.
   */
  Follower(
      Supplier<CompletableFuture<Listing<R>>> listings,
      Route<?> route,
      BiFunction<String, Optional<Bytes>, Events<E>> decode,
      Consumer<? super R> onResult,
      Consumer<? super E> onEvent) {
    this.listings = listings;
    this.route = route;
    this.decode = decode;
    this.onResult = onResult;
    this.onEvent = onEvent;
    CompletableFuture<Listing<R>> first = listings.get();
    open = first;
    ended = first.newIncompleteFuture();
    var _ = ended.whenComplete((_, failure) -> open.cancel(false));
    await(first, this::onListed);
  }

  /**
   * Returns the threads on which readers decode and listen, because the thread that completes a
   * request may be the one that applies commands. A test in virtual time keeps its only thread.
   */
  static Executor executorFor(CompletableFuture<?> request) {
    return request instanceof RequestFuture ? READERS : request.defaultExecutor();
  }

  CompletableFuture<Void> ended() {
    return ended;
  }

  private void ask() {
    String from = cursor;
    if (from == null) {
      await(listings.get(), this::onListed);
    } else {
      await(route.events(from, WAIT), reply -> onEvents(from, reply));
    }
  }

  private void onListed(Listing<R> listing) {
    cursor = listing.cursor();
    onResult.accept(listing.result());
    ask();
  }

  private void onEvents(String from, Optional<Bytes> reply) {
    Events<E> next;
    try {
      next = decode.apply(from, reply);
    } catch (MissedEventsException gap) {
      cursor = null;
      askLater();
      return;
    }
    cursor = next.cursor();
    next.all().stream().takeWhile(_ -> !ended.isDone()).forEach(onEvent);
    ask();
  }

  private <T> void await(CompletableFuture<T> request, Consumer<T> onAnswer) {
    open = request;
    if (ended.isDone()) {
      request.cancel(false);
      return;
    }
    var _ = request.whenCompleteAsync(
        (answer, failure) -> {
          try {
            if (ended.isDone()) {
              return;
            } else if (failure == null) {
              onAnswer.accept(answer);
            } else if (route.mayRetry(failure)) {
              askLater();
            } else {
              end(failure);
            }
          } catch (Throwable e) {
            end(e);
          }
        },
        executorFor(request));
  }

  /** The pause also keeps a reader that cannot keep up from asking its query without a break. */
  private void askLater() {
    await(
        ended.<Boolean>newIncompleteFuture().completeOnTimeout(true, PAUSE_MILLIS, MILLISECONDS),
        _ -> ask());
  }

  private void end(Throwable failure) {
    boolean isClosed =
        failure instanceof NodeStoppedException || failure instanceof UnavailableException;
    if (ended.completeExceptionally(failure) && !isClosed) {
      FormatLog.onFollowingEnded(failure);
    }
  }
}
