// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Facts about the objects of a state, by their identities. An object that a call has removed must
 * not stay here, so the keys are weak. Its user locks it.
 *
 * @param <V> type of the facts
 */
final class WeakIdentityMap<V> {
  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object value, ReferenceQueue<Object> gone) {
      super(value, gone);
      hash = System.identityHashCode(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return super.equals(other);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /** A map calls {@code equals} of the key that it looks for. */
  private record Wanted(Object value) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key && key.refersTo(value);
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(value);
    }
  }

  private final ReferenceQueue<Object> gone = new ReferenceQueue<>();

  private final Map<Object, V> facts = new HashMap<>();

  @Nullable
  V get(Object key) {
    return facts.isEmpty() ? null : facts.get(new Wanted(key));
  }

  /** Adds a key that the map lacks. */
  void put(Object key, V fact) {
    for (Object old = gone.poll(); old != null; old = gone.poll()) {
      facts.remove(old);
    }
    facts.put(new Key(key, gone), fact);
  }

  /** Removes a key, and returns whether the map had it. */
  boolean remove(Object key) {
    return !facts.isEmpty() && facts.remove(new Wanted(key)) != null;
  }
}
