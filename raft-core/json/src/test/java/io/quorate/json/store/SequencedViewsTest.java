// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Random calls on random views of a tracked collection, beside the same calls on the JDK's. */
@SuppressWarnings({"unchecked", "EnumOrdinal"})
class SequencedViewsTest {
  private static final int CALLS = 5_000;
  private static final int KEYS = 16;

  private static final List<Class<?>> INTERFACES = List.of(
      Deque.class,
      List.class,
      Set.class,
      NavigableMap.class,
      NavigableSet.class,
      SequencedCollection.class,
      SequencedMap.class,
      SequencedSet.class);

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "(ARRAY|LINKED|TREE)_.*")
  void everyViewBehavesAsTheJdksAndRollsBack(Kind kind) throws ReflectiveOperationException {
    Store store = Store.empty(kind);
    store.setOwner(new Owner() {
      @Override
      public void beforeWrite(Store written) {
        written.mark();
      }
    });
    Object tracked = store.newShell();
    Object plain = kind.type().getConstructor().newInstance();
    Random seeds = new Random(kind.ordinal());
    for (int call = 0; call < CALLS; call++) {
      long seed = seeds.nextLong();
      new Call(seed).on(tracked);
      store.mark();
      store.beginRollback();
      store.endRollback();
      assertThat(tracked).as("after the rollback of call %d", call).hasToString(plain.toString());

      List<String> seen = new Call(seed).on(tracked);
      store.commit();
      assertThat(seen).as("call %d", call).isEqualTo(new Call(seed).on(plain));
    }
  }

  /** Logs of earlier releases rely on this, and {@code Map.Entry} leaves it open. */
  @Test
  void anEndOfTheEntriesKeepsTheValueThatItHadWhenItWasFetched() {
    Store store = Store.empty(Kind.LINKED_MAP);
    var map = (SequencedMap<String, Long>) store.newShell();
    map.put("a", 1L);
    map.put("b", 3L);
    Map.Entry<String, Long> first = map.sequencedEntrySet().getFirst();
    Map.Entry<String, Long> last = map.sequencedEntrySet().getLast();

    map.replaceAll((_, value) -> value + 5);

    assertThat(List.of(first, last)).containsExactly(Map.entry("a", 1L), Map.entry("b", 3L));
  }

  /** One method on one view, both chosen by a seed. */
  private static final class Call {
    private final Random random;
    private final List<String> seen = new ArrayList<>();
    private final int key;
    private final int value;

    /** The argument for the methods of a collection. */
    private Object element;

    Call(long seed) {
      random = new Random(seed);
      key = random.nextInt(KEYS);
      value = random.nextInt(KEYS);
      element = key;
    }

    /** Returns what the application can see, from the interfaces of the views to the content. */
    List<String> on(Object container) {
      try {
        for (int left = random.nextInt(3); left > 0; left--) {
          add(container, random.nextInt(KEYS));
        }
        Object view = container;
        for (int left = random.nextInt(4); left > 0; left--) {
          view = view instanceof Map<?, ?> ? viewOfMap(view) : viewOf((Collection<Object>) view);
          seen.add(INTERFACES.stream().filter(isA(view)).toList() + " " + view);
        }
        seen.add("returns "
            + (view instanceof Map<?, ?> ? callMap(view) : call((Collection<Object>) view)));
        seen.add(view.toString());
      } catch (RuntimeException e) {
        seen.add("throws " + e.getClass());
      }
      seen.add(container.toString());
      return seen;
    }

    private static Predicate<Class<?>> isA(Object view) {
      return type -> type.isInstance(view);
    }

    private static void add(Object container, int number) {
      if (container instanceof Map<?, ?>) {
        ((Map<Object, Object>) container).put(number, -number);
      } else if (((Collection<?>) container).size() < KEYS) {
        ((Collection<Object>) container).add(number);
      }
    }

    @SafeVarargs
    private Object oneOf(Supplier<Object>... choices) {
      int choice = random.nextInt(choices.length);
      seen.add("choice " + choice);
      return choices[choice].get();
    }

    private static Object run(Runnable action) {
      action.run();
      return "nothing";
    }

    private Object viewOfMap(Object view) {
      var map = (SequencedMap<Object, Object>) view;
      return oneOf(
          map::reversed,
          map::keySet,
          map::values,
          () -> entries(map.entrySet()),
          map::sequencedKeySet,
          map::sequencedValues,
          () -> entries(map.sequencedEntrySet()),
          () -> map instanceof NavigableMap<Object, Object> sorted
              ? sorted.headMap(key, true)
              : map.reversed());
    }

    private Object entries(Object view) {
      element = Map.entry(key, -key);
      return view;
    }

    private Object viewOf(Collection<Object> view) {
      if (view instanceof List<Object> list && random.nextInt(3) == 0) {
        return list.subList(list.size() / 3, list.size());
      } else if (view instanceof NavigableSet<Object> set && random.nextInt(3) == 0) {
        return set.headSet(key, true);
      }
      return view instanceof SequencedCollection<Object> all ? all.reversed() : view;
    }

    private Object callMap(Object view) {
      var map = (SequencedMap<Object, Object>) view;
      return oneOf(
          map::firstEntry,
          map::lastEntry,
          map::pollFirstEntry,
          map::pollLastEntry,
          () -> map.putFirst(key, value),
          () -> map.putLast(key, value),
          () -> map.put(key, value),
          () -> map.remove(key),
          () -> map.firstEntry().setValue(value),
          () -> run(() -> map.replaceAll((_, _) -> random.nextInt(KEYS))),
          () -> {
            Iterator<Object> open = map.keySet().iterator();
            map.putLast(map.lastEntry().getKey(), value); // This entry stays where it is.
            return open.next();
          });
    }

    private Object call(Collection<Object> view) {
      // The values and the entries of a TreeMap are not sequenced, so this cast can fail.
      var all = (SequencedCollection<Object>) view;
      return oneOf(
          () -> write(all.getFirst()),
          () -> write(all.getLast()),
          all::removeFirst,
          all::removeLast,
          () -> run(() -> all.addFirst(element)),
          () -> run(() -> all.addLast(element)),
          () -> all.add(element),
          () -> all.remove(element),
          () -> all.removeIf(_ -> random.nextInt(3) == 0),
          () -> all.stream().map(this::write).toList(),
          () -> Stream.of(all.toArray()).toList(),
          () -> all instanceof Set<?> && all.equals(all.reversed()) ? all.hashCode() : 0,
          () -> random.nextInt(4) == 0 ? run(all::clear) : all.contains(element));
    }

    private Object write(Object found) {
      return found instanceof Map.Entry<?, ?>
          ? ((Map.Entry<Object, Object>) found).setValue(value) + " " + found
          : found;
    }
  }
}
