// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.format.JdkValues;
import io.quorate.json.format.mapper.Mappers;
import io.quorate.json.store.Store;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the present call has done to the stored state. */
final class Progress {
  private Progress() {}

  /** Returns whether it has done more than to replace values by equal ones. */
  static boolean hasChanged(Journal journal) {
    for (Store store : journal.written) {
      if (journal.isStored(store) && hasChanged(store)) {
        return true;
      }
    }
    for (Journal.Saved saved : journal.saved) {
      if (saved.form().place.isStored() && hasChanged(saved)) {
        return true;
      }
    }
    return false;
  }

  static boolean hasChanged(Store store) {
    return store.size() != store.markedSize() || store.differsFromMark(Progress::isEqual);
  }

  /** Returns whether the content of an object has changed, or a field that is stored. */
  static boolean hasChanged(Journal.Saved saved) {
    if (!saved.hasChanged()) {
      return false;
    }
    Form form = saved.form();
    @Nullable Object[] now = form.shape.read(saved.object());
    return form.shape.contents != null
        || IntStream.range(0, now.length)
            .anyMatch(i -> form.placeOf(i).isStored() && !isEqual(now[i], saved.parts()[i]));
  }

  /**
   * Returns 0 if it has left fewer elements in the collections, which it cannot do without end.
   * Otherwise returns 1, plus the elements that it has removed.
   */
  static long effort(Journal journal) {
    Changes changes = new Changes(journal);
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    long removed = 0;
    for (Changes.Placed each : changes.removals) {
      removed += elementsOf(each.place(), each.value(), seen, 0);
    }
    // What has moved counts on both sides.
    seen = Collections.newSetFromMap(new IdentityHashMap<>());
    long growth = -removed;
    for (Changes.Addition each : changes.additions) {
      growth += elementsOf(each.place(), each.value(), seen, 0);
    }
    for (Store store : journal.written) {
      long change = journal.isStored(store) ? store.size() - store.markedSize() : 0;
      growth += change;
      removed += Math.max(0, -change);
    }
    boolean isCounted = journal.saved.stream()
        .noneMatch(saved ->
            saved.form().place.isStored() && isContainer(saved.object()) && saved.hasChanged());
    return growth < 0 && isCounted ? 0 : 1 + removed;
  }

  /** Counts the elements of all collections in a value, each once, because it may have a cycle. */
  private static long elementsOf(Place place, @Nullable Object value, Set<Object> seen, int depth) {
    if (value == null || !place.isStored() || depth > Mappers.MAX_DEPTH || !seen.add(value)) {
      return 0;
    }
    long[] count = {sizeOf(value)};
    place
        .formOf(value)
        .forEachStored(
            value, (where, part) -> count[0] += elementsOf(where, part, seen, depth + 1));
    return count[0];
  }

  /** Asks the store of a tracked collection, because the collection would count that as a use. */
  private static int sizeOf(Object value) {
    Store store = Store.of(value);
    if (store != null) {
      return store.size();
    }
    return value instanceof Map<?, ?> map
        ? map.size()
        : value instanceof Collection<?> all ? all.size() : 0;
  }

  private static boolean isContainer(Object value) {
    return value instanceof Map || value instanceof Collection;
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isEqual(@Nullable Object one, @Nullable Object other) {
    return one == other
        || (one != null && JdkValues.isImmutable(one.getClass()) && one.equals(other));
  }
}
