// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import io.quorate.structures.state.Page;
import io.quorate.structures.state.Question;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What one listener knows of the keys with a prefix. It follows the changes from a cursor. At the
 * start and after a gap, it takes a new cursor and then lists all entries, so each change is in the
 * list or after the cursor. It remembers the versions, so the listener learns only the differences.
 * One thread at a time uses it.
 */
final class PrefixView {
  private final String map;
  private final String prefix;
  private final Consumer<Page.Key> listener;
  private final NavigableMap<String, Long> known = new TreeMap<>();
  private long cursor = ListenerLifecycle.NOTHING_KNOWN;

  /** The highest version that the answers since the last page of the feed may have shown. */
  private long newest = ListenerLifecycle.NOTHING_KNOWN;

  /** The last key that the listing has reached, or null while there is no listing. */
  private @Nullable String listedUpTo;

  PrefixView(String map, String prefix, Consumer<Page.Key> listener) {
    this.map = map;
    this.prefix = prefix;
    this.listener = listener;
  }

  long cursor() {
    return cursor;
  }

  /**
   * Returns whether a page that ends at this cursor may be older than what the listener was told. A
   * read gives present values even for old changes, and can overtake the page that is in flight.
   */
  boolean mayKnowChangesAfter(long end) {
    return newest > end;
  }

  /**
   * Moves the cursor over changes of other keys, to the start of a page of the feed. The feed asks
   * for its next page after this call, so no read so far has overtaken that one.
   */
  void meetFeed(long start) {
    cursor = start;
    newest = ListenerLifecycle.NOTHING_KNOWN;
  }

  boolean isListing() {
    return listedUpTo != null;
  }

  Question next() {
    return listedUpTo == null
        ? new Question.Changes(map, prefix, cursor)
        : new Question.Entries(map, prefix, listedUpTo);
  }

  /** Tells the listener the answer to {@link #next}. If that fails, the question stays the same. */
  void take(SharedReads.Answer answer) {
    if (listedUpTo != null) {
      list(listedUpTo, answer.keys());
      return;
    }
    if (answer.result().isYes()) {
      answer.keys().forEach(this::tell);
    } else if (answer.result().number() == 0) {
      // The map was empty. A listing could see an entry that goes before the cursor is 0 again.
      list("", List.of());
    } else {
      listedUpTo = "";
    }
    cursor = answer.result().number();
  }

  /** Tells a page, and then the known keys that it has passed over, as absent. */
  private void list(String after, List<Page.Key> page) {
    String last = page.isEmpty() ? null : page.getLast().key();
    Map<String, Long> missing = new TreeMap<>(
        last == null ? known.tailMap(after, false) : known.subMap(after, false, last, true));
    for (Page.Key key : page) {
      missing.remove(key.key());
      tell(key);
    }
    if (!missing.isEmpty()) {
      newest = Long.MAX_VALUE; // A listing does not say when a key was removed.
    }
    missing.forEach((key, version) -> tell(new Page.Key(key, Math.max(cursor, version + 1), null)));
    listedUpTo = last;
  }

  private void tell(Page.Key key) {
    newest = Math.max(newest, key.version());
    Long old = key.value() == null ? known.remove(key.key()) : known.put(key.key(), key.version());
    if (key.value() == null ? old != null : old == null || old != key.version()) {
      listener.accept(key);
    }
  }
}
