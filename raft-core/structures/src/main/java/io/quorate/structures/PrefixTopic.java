// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.structures.state.Page;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a map that begin with a prefix. It follows the changes from a cursor. At the start
 * and after a gap, it takes a new cursor and then lists all entries, so each change is in the list
 * or after the cursor. It remembers the versions, so the listener learns only the differences.
 */
final class PrefixTopic implements Listening.Topic {
  private final String map;
  private final String prefix;
  private final Consumer<Page.Key> listener;
  private final NavigableMap<String, Long> known = new TreeMap<>();
  private long cursor = Listening.NOTHING_KNOWN;

  /** The last key that the listing has reached, or null while there is no listing. */
  private @Nullable String listedUpTo;

  PrefixTopic(String map, String prefix, Consumer<Page.Key> listener) {
    this.map = map;
    this.prefix = prefix;
    this.listener = listener;
  }

  @Override
  public Question.Watch next() {
    return listedUpTo == null
        ? new Question.Watch(new Question.Changes(map, prefix, cursor), cursor)
        : new Question.Watch(
            new Question.Entries(map, prefix, listedUpTo), Listening.NOTHING_KNOWN);
  }

  @Override
  public List<Runnable> take(Result answer) {
    List<Page.Key> keys = Page.keysIn(requireNonNull(answer.value()));
    if (listedUpTo != null) {
      keys = withMissing(listedUpTo, keys);
    } else {
      cursor = answer.number();
      if (!answer.isYes() && cursor == 0) {
        // The map was empty. A listing could see an entry that goes before the cursor is 0 again.
        keys = withMissing("", List.of());
      } else if (!answer.isYes()) {
        listedUpTo = "";
      }
    }
    List<Runnable> calls = new ArrayList<>();
    for (Page.Key key : keys) {
      if (note(key)) {
        calls.add(() -> listener.accept(key));
      }
    }
    return calls;
  }

  /** Moves the listing on, and adds the known keys that a page has passed over, as absent. */
  private List<Page.Key> withMissing(String after, List<Page.Key> page) {
    listedUpTo = page.isEmpty() ? null : page.get(page.size() - 1).key();
    Map<String, Long> passed = listedUpTo == null
        ? known.tailMap(after, false)
        : known.subMap(after, false, listedUpTo, true);
    Set<String> present = new HashSet<>();
    page.forEach(key -> present.add(key.key()));
    List<Page.Key> all = new ArrayList<>(page);
    passed.forEach((key, version) -> {
      if (!present.contains(key)) {
        all.add(new Page.Key(key, Math.max(cursor, version + 1), null));
      }
    });
    return all;
  }

  /** Returns whether this state is new to the listener. */
  private boolean note(Page.Key key) {
    if (key.value() == null) {
      return known.remove(key.key()) != null;
    }
    Long old = known.put(key.key(), key.version());
    return old == null || old != key.version();
  }
}
