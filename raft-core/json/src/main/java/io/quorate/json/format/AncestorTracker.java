// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which values enclose the present place of a walk through a state. The walk learns only at
 * its second occurrence that a value is shared, so ask a {@link Scope} after the walk has ended.
 */
final class AncestorTracker {
  /** One occurrence of a value, or of the content of a data class's property. */
  static final class Scope {
    private final @Nullable Scope outer;
    private boolean hasMutable;
    private boolean isShared;

    private Scope(@Nullable Scope outer) {
      this.outer = outer;
    }

    boolean isInSharedValue() {
      return isShared || (outer != null && outer.isInSharedValue());
    }
  }

  /** The first occurrences. A value in which nothing can change is left out, to save memory. */
  private final IdentityHashMap<Object, Scope> values = new IdentityHashMap<>();

  private final Map<Field, IdentityHashMap<Object, Scope>> properties = new HashMap<>();
  private Scope present = new Scope(null);

  /** Notes that the walk has met a mutable object, and returns its scope. */
  Scope ofMutable() {
    present.hasMutable = true;
    return present;
  }

  void enter() {
    present = new Scope(present);
  }

  void leaveValue(Object value) {
    leave(values, value);
  }

  /** A data class's {@code copy()} shares the content of each property with the original. */
  void leaveProperty(Field property, Object content) {
    leave(properties.computeIfAbsent(property, _ -> new IdentityHashMap<>()), content);
  }

  private void leave(IdentityHashMap<Object, Scope> firsts, Object value) {
    Scope left = present;
    present = Objects.requireNonNull(left.outer);
    if (left.hasMutable) {
      present.hasMutable = true;
      Scope first = firsts.putIfAbsent(value, left);
      if (first != null) {
        first.isShared = true;
        left.isShared = true;
      }
    }
  }
}
