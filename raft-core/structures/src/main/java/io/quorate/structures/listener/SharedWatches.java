// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import static java.util.Objects.requireNonNull;

import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Poller;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets the listeners that know the same version of a key share a watch, and so its value. Other
 * watches are not shared, because an answer under way could be older than what a newcomer has seen.
 * Safe for use by any thread.
 */
public final class SharedWatches {
  private static final class Shared {
    @SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
    final Set<CompletableFuture<Optional<Result>>> users = new LinkedHashSet<>(2);

    /** Set before the first user can leave. */
    volatile @Nullable CompletableFuture<?> source;
  }

  private final Poller poller;
  private final Map<Question.Watch, Shared> open = new HashMap<>();

  public SharedWatches(Poller poller) {
    this.poller = poller;
  }

  /** Works like {@link Poller#watch}, but may end empty before the timeout. */
  public CompletableFuture<Optional<Result>> watch(Question.Watch watch, Duration timeout) {
    if (!(watch.question() instanceof Question.Lookup)
        || watch.known() == ListenerLifecycle.NOTHING_KNOWN) {
      return poller.watch(watch, timeout);
    }
    CompletableFuture<Optional<Result>> own = new CompletableFuture<>();
    Shared shared;
    boolean isFirst;
    synchronized (this) {
      shared = open.computeIfAbsent(watch, first -> new Shared());
      isFirst = shared.users.isEmpty();
      shared.users.add(own);
    }
    if (isFirst) {
      CompletableFuture<Optional<Result>> source =
          Failures.attempt(() -> poller.watch(watch, timeout));
      shared.source = source;
      CompletableFuture<?> _ = source.whenComplete((answer, failure) -> {
        synchronized (this) {
          open.remove(watch, shared); // From now on, its users do not change.
        }
        for (CompletableFuture<Optional<Result>> user : shared.users) {
          if (failure == null) {
            user.complete(answer);
          } else {
            user.completeExceptionally(failure);
          }
        }
      });
    }
    CompletableFuture<?> _ = own.whenComplete((answer, failure) -> {
      if (leavesAsLast(watch, shared, own)) {
        requireNonNull(shared.source).cancel(false);
      }
    });
    return own;
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Each user has a future of its own.
  private synchronized boolean leavesAsLast(
      Question.Watch watch, Shared shared, CompletableFuture<Optional<Result>> user) {
    return shared.equals(open.get(watch))
        && shared.users.remove(user)
        && shared.users.isEmpty()
        && open.remove(watch, shared);
  }
}
