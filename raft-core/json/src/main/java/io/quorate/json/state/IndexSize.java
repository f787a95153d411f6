// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.format.HeapCount;
import io.quorate.json.format.Reflection;
import io.quorate.json.store.Store;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An estimate of the heap behind the transient fields of a state. No other thread may read those,
 * so the applying thread looks at a few elements of each collection.
 */
final class IndexSize {
  /** Number of objects that a look may visit, about. */
  private static final int BUDGET = 512;

  private static final int SAMPLES = 8;
  private static final int MAX_DEPTH = 12;

  private final Places places;
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private IndexSize(Places places) {
    this.places = places;
  }

  static long of(Places places, Object state) {
    return places.hasTransients()
        ? (long) new IndexSize(places).of(places.root, state, BUDGET, 0)
        : 0;
  }

  private double of(Place place, @Nullable Object value, int budget, int depth) {
    if (value == null
        || place.isImmutable
        || depth > MAX_DEPTH
        || places.outsiders.contains(value)
        || !seen.add(value)) {
      return 0;
    }
    Store store = Store.of(value);
    Form form = place.formOf(value);
    Form owner = store == null ? places.likelyFormOf(value) : places.journal.formOf(store);
    if (!place.isStored() && owner != null && owner.place.isStored()) {
      return 0;
    } else if (form.isValue) {
      // Most texts of an index are those of the stored state.
      return place.isStored() || value instanceof String ? 0 : HeapCount.ofFields(form.type);
    }
    double[] below = {0};
    for (int i = 0; i < form.shape.fields.length; i++) {
      below[0] +=
          of(form.placeOf(i), Reflection.read(form.shape.fields[i], value), budget, depth + 1);
    }
    int size = store != null ? store.size() : 0;
    int samples = Math.min(size, budget < SAMPLES ? 1 : SAMPLES);
    if (store != null) {
      store.forSome(
          samples,
          (key, element) -> below[0] += (double) size
              / samples
              * (of(form.keys, key, budget / samples, depth + 1)
                  + of(form.values, element, budget / samples, depth + 1)));
    }
    return below[0]
        + (place.isStored()
            ? 0
            : HeapCount.ofFields(form.type) + HeapCount.ofContent(value, value));
  }
}
