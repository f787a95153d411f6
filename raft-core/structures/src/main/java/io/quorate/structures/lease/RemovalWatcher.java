// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import static java.util.Objects.requireNonNull;

import io.quorate.concurrent.MemoryRetry;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Poller;
import io.quorate.structures.request.Scope;
import io.quorate.structures.request.Throttle;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Page;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells registrations that their keys may be absent. Safe for use by any thread, because all its
 * work runs on the timer.
 *
 * <p>The first {@link #MAX_WATCHES} registrations have a watch each, so they cost next to nothing
 * while nobody writes their keys. Further ones share one periodic read of the changes of their map,
 * so that they leave the watches to the listeners.
 */
final class RemovalWatcher {
  /**
   * A remote client has room for these in {@code RunningClient.RESERVED_WATCHES}, beyond the
   * watches of its listeners.
   */
  private static final int MAX_WATCHES = 32;

  /** Time for which a cancelled watch may keep its place in a client. */
  private static final long CANCEL_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * Leaves the {@link Poller}, a read and a write the rest of a second. {@code Registration}
   * promises to write a removed entry again within that second while it is connected.
   */
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** No version or cursor is negative. */
  private static final long NOTHING_KNOWN = -1;

  private final Scope scope;
  private final Poller poller;
  private final Throttle reads;
  private final long pauseNanos;
  private final Map<String, MapPoll> polls = new HashMap<>();
  private int watches;

  RemovalWatcher(Scope scope, Duration lease) {
    this.scope = scope;
    this.poller = new Poller(scope.group(), scope.scheduler());
    this.reads = new Throttle(scope.scheduler(), Poller.MAX_IN_FLIGHT);
    this.pauseNanos = Math.min(MAX_PAUSE_NANOS, lease.toNanos() / 4);
  }

  /**
   * Follows a key, and returns the action that ends this.
   *
   * @param check runs on the timer if the key is absent, or if the watcher cannot tell
   */
  Runnable follow(MapKey key, Runnable check) {
    Target target = new Target(key, check);
    Runnable stop = scope.scheduler().trigger(target::stop);
    later(target::start, 0);
    return stop;
  }

  private void later(Runnable step, long nanos) {
    scope.scheduler().schedule(MemoryRetry.runnable(step), nanos);
  }

  /** The key of one registration. */
  private final class Target {
    final MapKey key;
    final Runnable check;
    private final Runnable watchAgain = Failures.prepare(
        this::watch, (change, failure) -> later(() -> onAnswer(change, failure), 0));
    private long known = NOTHING_KNOWN;
    private @Nullable CompletableFuture<?> watch;
    private boolean hasPlace;
    private boolean isStopped;

    Target(MapKey key, Runnable check) {
      this.key = key;
      this.check = check;
    }

    void start() {
      if (watches < MAX_WATCHES) {
        watches++;
        hasPlace = true;
        watchAgain.run();
      } else {
        polls.computeIfAbsent(key.map(), map -> new MapPoll(map).start()).add(this);
      }
    }

    void stop() {
      isStopped = true;
      MapPoll poll = polls.get(key.map());
      if (hasPlace) {
        later(() -> watches--, CANCEL_NANOS);
      } else if (poll != null) {
        poll.remove(this);
      }
      if (watch != null) {
        watch.cancel(false);
      }
    }

    private CompletableFuture<Optional<Result>> watch() {
      CompletableFuture<Optional<Result>> change = isStopped
          ? CompletableFuture.completedFuture(Optional.empty())
          : poller.watchReserved(new Question.Watch(new Question.Lookup(key), known));
      watch = change;
      return change;
    }

    @SuppressWarnings("NullableOptional") // A watch that fails has no answer.
    private void onAnswer(@Nullable Optional<Result> change, @Nullable Throwable failure) {
      if (isStopped) {
        return;
      }
      Result state = change == null ? null : change.orElse(null);
      if (state != null ? !state.isYes() : failure != null && !Failures.isTransient(failure)) {
        check.run();
      } else if (failure != null) {
        scope.warn("Cannot confirm the registration of " + key, failure);
      }
      known = state == null ? known : state.number();
      // The pause bounds the cost of a key that somebody writes all the time.
      later(watchAgain, state == null ? pauseNanos : pauseNanos / 2);
    }
  }

  /** The reads of the changes of one map, for its registrations that have no watch. */
  private final class MapPoll {
    private final String map;
    private final NavigableMap<String, List<Target>> targets = new TreeMap<>();
    private long cursor = NOTHING_KNOWN;

    MapPoll(String map) {
      this.map = map;
    }

    MapPoll start() {
      later(this::poll, pauseNanos);
      return this;
    }

    void add(Target target) {
      target.check.run(); // The cursor may have passed its removal already.
      targets.computeIfAbsent(target.key.key(), first -> new ArrayList<>(1)).add(target);
    }

    void remove(Target target) {
      targets.computeIfPresent(
          target.key.key(), (key, same) -> same.remove(target) && same.isEmpty() ? null : same);
    }

    private void poll() {
      while (watches < MAX_WATCHES && !targets.isEmpty()) {
        Target first = targets.firstEntry().getValue().get(0);
        remove(first);
        first.start();
      }
      if (targets.isEmpty()) {
        polls.remove(map);
        return;
      }
      Question.Changes question = new Question.Changes(map, commonPrefix(), cursor);
      reads.submit(() -> {
        CompletableFuture<Result> read = Failures.attempt(() -> scope.group().read(question));
        Failures.<Result>prepare(
                () -> read, (page, failure) -> later(() -> onAnswer(question, page, failure), 0))
            .run();
        return read;
      });
    }

    private void onAnswer(
        Question.Changes asked, @Nullable Result page, @Nullable Throwable failure) {
      // A page says nothing about a key outside its prefix, which may have joined meanwhile.
      boolean coversAll = !targets.isEmpty() && commonPrefix().startsWith(asked.prefix());
      if (page != null && coversAll) {
        take(page);
      } else if (failure != null && !Failures.isTransient(failure)) {
        checkAll();
      }
      boolean mayBeBehind = page != null && page.number() != asked.cursor();
      later(this::poll, mayBeBehind ? pauseNanos / 10 : pauseNanos);
    }

    private void take(Result page) {
      if (!page.isYes()) {
        checkAll(); // The server does not know the changes since the cursor.
      }
      for (Page.Key changed : Page.keysIn(requireNonNull(page.value()))) {
        if (changed.value() == null) {
          targets.getOrDefault(changed.key(), List.of()).forEach(target -> target.check.run());
        }
      }
      cursor = page.number();
    }

    private void checkAll() {
      targets.values().forEach(same -> same.forEach(target -> target.check.run()));
    }

    /** Returns a prefix of all keys, which splits no surrogate pair. */
    private String commonPrefix() {
      String first = targets.firstKey();
      String last = targets.lastKey();
      int length = 0;
      while (length < first.length()
          && first.charAt(length) == last.charAt(length)
          && !Character.isSurrogate(first.charAt(length))) {
        length++;
      }
      return first.substring(0, length);
    }
  }
}
