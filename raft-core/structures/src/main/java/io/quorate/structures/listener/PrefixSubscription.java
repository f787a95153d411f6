// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import static java.util.Objects.requireNonNull;

import io.quorate.concurrent.MemoryRetry;
import io.quorate.structures.state.Page;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The listener of a prefix. While it keeps up, it gets its keys from a {@link MapFeed}, and costs
 * nothing when other keys change. At its start, and when it was busy during a change, it reads for
 * itself until a read finds nothing and has met the cursor of the feed. So nothing is queued for a
 * slow listener. It also reads if a page of the feed may be older than what it knows.
 */
public final class PrefixSubscription extends ListenerLifecycle {
  private enum Phase {
    /** It asks for itself, or is told such an answer. */
    READING,
    /** It has read everything, and waits for the feed to get as far. */
    AHEAD,
    /** It knows everything up to the cursor of the feed. */
    IDLE,
    /** It is told keys of the feed. */
    FED
  }

  /** What the feed must do for a listener after it has left the monitor. */
  enum Next {
    NOTHING,
    TELL_KEYS,
    ASK
  }

  final String map;
  final String prefix;
  private final MapFeeds feeds;
  private final PrefixView view;
  private final Runnable askNext;

  // Guarded by feeds.
  private @Nullable MapFeed feed;
  private Phase phase = Phase.READING;

  /** Whether the feed has had news for this listener since its last question or page. */
  private boolean hasMissedNews;

  /** The cursors of this listener and of the feed at the last question. */
  private long askedFrom;

  private long feedWhenAsked;

  /** Whether the last answer leaves nothing to ask. */
  private boolean isUpToDate;

  public PrefixSubscription(
      ListenerContext context,
      MapFeeds feeds,
      String map,
      String prefix,
      Consumer<Page.Key> listener) {
    super(context, MapFeed.describe(map, prefix));
    this.map = map;
    this.prefix = prefix;
    this.feeds = feeds;
    this.view = new PrefixView(map, prefix, key -> call(listener, key));
    this.askNext = MemoryRetry.runnable(() -> context.reads().ask(view.next(), this));
  }

  @Override
  void take(SharedReads.Answer answer) {
    boolean isEmpty =
        !view.isListing() && answer.result().isYes() && answer.keys().isEmpty();
    view.take(answer);
    synchronized (feeds) {
      isUpToDate = isEmpty || phase == Phase.FED;
    }
  }

  @Override
  void proceed() {
    synchronized (feeds) {
      if (isClosed()) {
        return;
      }
      if (feed == null) {
        feed = feeds.join(this);
      }
      phase = isUpToDate && !hasMissedNews ? restingPhase(feed) : Phase.READING;
      isUpToDate = false;
      if (phase == Phase.AHEAD) {
        feed.addAhead(this);
      }
      if (phase != Phase.READING) {
        return;
      }
      beginReading();
    }
    ask();
  }

  private Phase restingPhase(MapFeed followed) {
    long cursor = view.cursor();
    boolean hasReached = feedWhenAsked <= cursor;
    if (phase == Phase.FED
        || cursor == followed.cursor()
        || (askedFrom <= feedWhenAsked && hasReached)) {
      return Phase.IDLE;
    }
    // Otherwise the server has ended the page after many changes of other keys.
    return hasReached || cursor == askedFrom ? Phase.AHEAD : Phase.READING;
  }

  /** Notes that the feed has found keys of this listener, or a gap, between two cursors. */
  Next onNews(long after, long upTo, boolean areKeysOffered) {
    if (phase == Phase.IDLE) {
      boolean mayBeOlder = view.mayKnowChangesAfter(upTo);
      view.meetFeed(after);
      if (areKeysOffered && !mayBeOlder) {
        phase = Phase.FED;
        return Next.TELL_KEYS;
      }
    }
    if (phase == Phase.IDLE || phase == Phase.AHEAD) {
      beginReading();
      return Next.ASK;
    }
    hasMissedNews = true;
    return Next.NOTHING;
  }

  /** Lets this listener read again if it has waited for the feed to reach this cursor. */
  Next onFeedAt(long cursor) {
    if (isAhead() && cursor >= view.cursor()) {
      beginReading();
      return Next.ASK;
    }
    return Next.NOTHING;
  }

  boolean isAhead() {
    return phase == Phase.AHEAD;
  }

  private void beginReading() {
    phase = Phase.READING;
    hasMissedNews = false;
    askedFrom = view.cursor();
    feedWhenAsked = requireNonNull(feed).cursor();
  }

  /** Sends the next question. It waits while the heap is full, so the caller holds no monitor. */
  void ask() {
    askNext.run();
  }

  @Override
  void onClosed() {
    synchronized (feeds) {
      if (feed != null) {
        feeds.leave(feed, this);
      }
    }
  }

  @Override
  boolean hasToldAll() {
    return !view.isListing();
  }
}
