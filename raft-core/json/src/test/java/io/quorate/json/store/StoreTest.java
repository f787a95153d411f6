// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large stores beside the JDK's collections, which the suites with three elements do not reach. */
@SuppressWarnings({"unchecked", "JdkObsolete", "EnumOrdinal"})
class StoreTest {
  private static final Owner MARKING = new Owner() {
    @Override
    public void beforeWrite(Store store) {
      store.mark();
    }
  };

  /** Equal priorities show whether a heap has the very positions of the JDK's. */
  private record Job(int priority, int id) implements Comparable<Job> {
    @Override
    public int compareTo(Job other) {
      return Integer.compare(priority, other.priority);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aStoreEqualsItsTwinAndKnowsItsChanges(Kind kind) throws ReflectiveOperationException {
    Store store = Store.empty(kind);
    store.setOwner(MARKING);
    Object tracked = store.newShell();
    Object plain = kind.type().getConstructor().newInstance();
    Random calls = new Random(kind.ordinal());
    for (int call = 0; call < 400; call++) {
      List<Object> before = contentOf(tracked);
      long seed = calls.nextLong();
      boolean isGrowing = call % 200 < 130;
      List<Object> seen = change(tracked, seed, isGrowing);
      store.mark();
      assertThat(applied(store.changes(), before)).isEqualTo(countsOf(contentOf(tracked)));
      if (calls.nextInt(4) == 0) {
        store.beginRollback();
        store.endRollback();
      } else {
        store.commit();
        assertThat(seen).isEqualTo(change(plain, seed, isGrowing));
      }
      if (tracked instanceof Queue<?> queue) {
        assertThat(StreamSupport.stream(queue.spliterator(), false).toArray())
            .isEqualTo(queue.toArray());
      }
      // A table that has grown in a call that is taken back keeps its size, and so another order.
      assertThat(kind.isTable() ? tracked : contentOf(tracked))
          .isEqualTo(kind.isTable() ? plain : contentOf(plain));
    }
  }

  private static List<Object> contentOf(Object container) {
    List<Object> all = new ArrayList<>();
    if (container instanceof Map<?, ?> map) {
      map.forEach((key, value) -> Collections.addAll(all, key, value));
    } else {
      all.addAll((Collection<?>) container);
    }
    return all;
  }

  private static Map<Object, Integer> countsOf(List<Object> all) {
    Map<Object, Integer> counts = new HashMap<>();
    all.forEach(each -> counts.merge(each, 1, Integer::sum));
    return counts;
  }

  private static Map<Object, Integer> applied(Store.Changes changes, List<Object> before) {
    Map<Object, Integer> counts = countsOf(before);
    changes.removed().forEach(each -> counts.merge(each.value(), -1, Integer::sum));
    changes.added().forEach(each -> counts.merge(each.value(), 1, Integer::sum));
    counts.remove(null); // the values of a set
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  /** Makes random changes, and returns what their methods have returned. */
  private static List<Object> change(Object container, long seed, boolean isGrowing) {
    Random random = new Random(seed);
    List<Object> seen = new ArrayList<>();
    for (int left = 1 + random.nextInt(random.nextInt(5) == 0 ? 200 : 8); left > 0; left--) {
      Job job = new Job(
          random.nextInt(container instanceof Queue ? 50 : 3000),
          container instanceof Queue ? random.nextInt() : 0);
      boolean adds = random.nextInt(10) < (isGrowing ? 8 : 1);
      seen.add(
          container instanceof Map
              ? change((Map<Job, Integer>) container, job, adds, random)
              : change((Collection<Job>) container, job, adds, random));
    }
    return seen;
  }

  private static Object change(Map<Job, Integer> map, Job key, boolean adds, Random random) {
    if (adds) {
      return map.merge(key, 1000, Integer::sum);
    } else if (map instanceof TreeMap<Job, Integer> sorted && random.nextBoolean()) {
      var range = sorted.descendingMap().subMap(key, true, new Job(key.priority - 9, 0), false);
      String text = range + " " + sorted.pollFirstEntry() + sorted.higherKey(key);
      range.clear();
      return text;
    }
    return random.nextInt(50) == 0
        ? map.keySet().removeIf(each -> each.priority % 17 == key.priority % 17)
        : map.remove(key);
  }

  private static Object change(Collection<Job> all, Job job, boolean adds, Random random) {
    if (all instanceof List<Job> list && !list.isEmpty() && random.nextBoolean()) {
      int index = random.nextInt(list.size());
      if (adds) {
        list.add(index, job);
      }
      return adds ? list.set(index / 2, job) : list.remove(index);
    } else if (adds) {
      return all instanceof Deque<Job> deque && random.nextBoolean()
          ? deque.offerFirst(job)
          : all.add(job);
    } else if (random.nextInt(50) == 0) {
      return all.removeIf(each -> each.priority % 17 == job.priority % 17);
    } else if (random.nextInt(50) == 0) {
      for (Iterator<Job> each = all.iterator(); each.hasNext(); ) {
        if (each.next().priority % 17 == job.priority % 17) {
          each.remove();
        }
      }
    }
    return all instanceof Queue<Job> queue ? queue.poll() : all.remove(job);
  }

  @Test
  void aHashTableOutlivesTheNumbersOfItsInsertions() {
    TreeStore store = (TreeStore) Store.empty(Kind.LINKED_MAP);
    store.insert(0, new Pair("a", 1, Integer.MAX_VALUE));
    Map<String, Integer> map = (Map<String, Integer>) store.newShell();
    map.put("b", 2);
    map.put("a", 3);
    assertThat(map).containsExactly(Map.entry("a", 3), Map.entry("b", 2));
  }

  /** A list as a later JDK could have it. */
  @SuppressWarnings("serial")
  public static class LaterList<E> extends ArrayList<E> {
    public void rotate() {}
  }

  @Test
  void aClassWithAnUnknownMethodGetsNoShell() {
    assertThat(Shells.generate(LaterList.class, ListView.class)).isEmpty();
  }
}
