// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.format.mapper.Mappers;
import java.util.IdentityHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A walk through the whole stored state, which finds where some objects lie. A commit needs it only
 * if its verdict would otherwise depend on a guess about an object from a transient index.
 */
final class Census {
  private final IdentityHashMap<Object, Integer> places = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Form> forms = new IdentityHashMap<>();

  /** Looks for objects and stores. */
  Census(Place root, Object state, Stream<Object> wanted) {
    wanted.forEach(each -> places.put(each, 0));
    visit(root, state, 0);
  }

  private void visit(Place place, Object value, int depth) {
    Form form = place.isImmutable ? null : place.formOf(value);
    if (form == null || form.isValue || depth > 2 * Mappers.MAX_DEPTH) {
      return;
    }
    Object key = References.keyOf(value);
    if (form.layout().hasIdentity) {
      places.putIfAbsent(key, 0);
    }
    places.computeIfPresent(key, (same, count) -> count + 1);
    if (!places.containsKey(key) || forms.putIfAbsent(key, form) == null) {
      form.forEachStored(value, (where, part) -> visit(where, part, depth + 1));
    }
  }

  int placesOf(Object key) {
    return places.getOrDefault(key, 0);
  }

  /** Returns the form of an object in its stored place, or null if it has none. */
  @Nullable
  Form formOf(Object key) {
    return forms.get(key);
  }
}
