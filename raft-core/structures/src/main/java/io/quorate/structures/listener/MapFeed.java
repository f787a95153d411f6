// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import static java.util.Objects.requireNonNull;

import io.quorate.NodeStoppedException;
import io.quorate.structures.listener.PrefixSubscription.Next;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Poller;
import io.quorate.structures.request.Scope;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.state.Page;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One chain of watches on the changes of a map, for all listeners whose prefixes begin with its
 * own. It never waits for a listener. The monitor of the {@link MapFeeds} guards it.
 */
final class MapFeed {
  /** After this time, a listener that is ahead checks that no repair has lost what it has seen. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(10);

  /** No cursor has this value, so a watch that knows it ends at once. */
  private static final long NO_CURSOR = Long.MIN_VALUE;

  final String prefix;
  private final ListenerContext context;
  private final Scope scope;
  private final Object monitor;
  private final String map;
  private final NavigableMap<String, Set<PrefixSubscription>> byPrefix = new TreeMap<>();
  private final Set<PrefixSubscription> ahead = new LinkedHashSet<>();
  private final Runnable nextWatch = this::watch;
  private final Runnable watchAgain;
  private volatile long cursor = ListenerLifecycle.NOTHING_KNOWN;
  private volatile boolean isEnded;
  private volatile boolean hasNodeStopped;

  /** Whether listeners are ahead, by changes of other keys that the watch sleeps through. */
  private volatile boolean mustCatchUp;

  private volatile @Nullable CompletableFuture<Optional<Result>> watch;
  private boolean isCatchUpPlanned;

  MapFeed(ListenerContext context, Object monitor, String map, String prefix) {
    this.context = context;
    this.scope = context.scope();
    this.monitor = monitor;
    this.map = map;
    this.prefix = prefix;
    this.watchAgain = scope.scheduler().trigger(nextWatch);
  }

  static String describe(String map, String prefix) {
    return "the prefix \"" + prefix + "\" of the map \"" + map + "\"";
  }

  long cursor() {
    return cursor;
  }

  void add(PrefixSubscription listener) {
    byPrefix.computeIfAbsent(listener.prefix, first -> new LinkedHashSet<>(2)).add(listener);
  }

  void addAhead(PrefixSubscription listener) {
    planCatchUp();
    ahead.add(listener);
  }

  boolean removeAndEndIfLast(PrefixSubscription listener) {
    ahead.remove(listener);
    Set<PrefixSubscription> others = requireNonNull(byPrefix.get(listener.prefix));
    others.remove(listener);
    if (others.isEmpty()) {
      byPrefix.remove(listener.prefix);
    }
    if (byPrefix.isEmpty()) {
      isEnded = true;
      scope.scheduler().schedule(this::cancel, 0);
    }
    return isEnded;
  }

  /** Watches on the timer, because watches that end at once would otherwise nest. */
  void watchSoon() {
    scope.scheduler().schedule(nextWatch, 0);
  }

  private void cancel() {
    CompletableFuture<?> open = watch;
    if (open != null) {
      open.cancel(false);
    }
  }

  private void watch() {
    if (isEnded) {
      return;
    }
    Question question = new Question.Changes(map, prefix, cursor);
    CompletableFuture<Optional<Result>> change = context
        .watches()
        .watch(new Question.Watch(question, mustCatchUp ? NO_CURSOR : cursor), Poller.LONG_WAIT);
    watch = change;
    CompletableFuture<?> _ = change
        .thenAccept(found -> found.ifPresentOrElse(
            result -> onPage(SharedReads.Answer.to(question, result)), this::onSilence))
        .whenComplete((done, failure) -> {
          if (failure == null) {
            watchAgain.run();
          } else if (!isEnded) {
            hasNodeStopped = Failures.unwrap(failure) instanceof NodeStoppedException;
            scope.retryListener(describe(map, prefix), failure, nextWatch);
          }
        });
  }

  private void planCatchUp() {
    if (!isCatchUpPlanned) {
      scope.scheduler().repeat(this::catchUp, CATCH_UP_TIME.toNanos(), this::nextCatchUpNanos);
      isCatchUpPlanned = true;
    }
  }

  private long nextCatchUpNanos() {
    synchronized (monitor) {
      isCatchUpPlanned = !ahead.isEmpty() && !hasNodeStopped;
      return isCatchUpPlanned ? CATCH_UP_TIME.toNanos() : Ticker.STOP;
    }
  }

  /** Ends the watch as its timeout would. */
  private void catchUp() {
    CompletableFuture<Optional<Result>> open = watch;
    if (open != null && !mustCatchUp) {
      open.complete(Optional.empty());
    }
  }

  private void onSilence() {
    synchronized (monitor) {
      mustCatchUp = !ahead.isEmpty();
    }
  }

  private void wakeAhead(long upTo) {
    List<PrefixSubscription> readers;
    synchronized (monitor) {
      readers = new ArrayList<>(ahead.size());
      ahead.removeIf(listener -> {
        if (listener.onFeedAt(upTo) == Next.ASK) {
          readers.add(listener);
        }
        return !listener.isAhead();
      });
    }
    askFor(readers);
  }

  /** Uses no iterator, because a listener that a full heap leaves out would never ask again. */
  private static void askFor(List<PrefixSubscription> readers) {
    for (int i = 0; i < readers.size(); i++) {
      readers.get(i).ask();
    }
  }

  private record Offer(PrefixSubscription listener, Runnable call) {}

  /**
   * Allocates before it moves the cursor, so that a page can be repeated after a lack of memory.
   */
  private void onPage(SharedReads.Answer page) {
    List<Runnable> calls;
    List<PrefixSubscription> readers;
    synchronized (monitor) {
      List<Offer> offers = new ArrayList<>();
      match(page).forEach((own, keys) -> {
        SharedReads.Answer part = new SharedReads.Answer(page.result(), keys);
        requireNonNull(byPrefix.get(own))
            .forEach(each -> offers.add(new Offer(each, each.callFor(part))));
      });
      calls = new ArrayList<>(offers.size());
      readers = new ArrayList<>(offers.size());
      boolean offersKeys = page.result().isYes() && context.reads().hasRoom();
      long before = cursor;
      cursor = page.result().number();
      for (int i = 0; i < offers.size(); i++) {
        Offer offer = offers.get(i);
        Next next = offer.listener.onNews(before, cursor, offersKeys);
        if (next == Next.TELL_KEYS) {
          calls.add(offer.call);
        } else if (next == Next.ASK) {
          readers.add(offer.listener);
        }
      }
    }
    context.reads().deliver(page, calls);
    askFor(readers);
    wakeAhead(mustCatchUp ? Long.MAX_VALUE : cursor);
    mustCatchUp = false;
  }

  /** Returns the keys of a page by the prefixes that they concern. A gap concerns all. */
  private Map<String, List<Page.Key>> match(SharedReads.Answer page) {
    Map<String, List<Page.Key>> concerned = new LinkedHashMap<>();
    if (!page.result().isYes()) {
      byPrefix.keySet().forEach(own -> concerned.put(own, List.of()));
    }
    for (Page.Key key : page.keys()) {
      String own = byPrefix.floorKey(key.key());
      while (own != null) {
        if (key.key().startsWith(own)) {
          concerned.computeIfAbsent(own, first -> new ArrayList<>()).add(key);
          own = byPrefix.lowerKey(own);
        } else {
          own = byPrefix.floorKey(commonStart(own, key.key()));
        }
      }
    }
    return concerned;
  }

  /** Requires that neither text begins with the other. */
  private static String commonStart(String one, String other) {
    int length = 0;
    while (one.charAt(length) == other.charAt(length)) {
      length++;
    }
    return one.substring(0, length);
  }
}
