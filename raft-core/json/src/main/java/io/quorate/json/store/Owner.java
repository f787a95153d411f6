// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.ConcurrentModificationException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The party that a {@link Store} tells what the application does with it. */
public interface Owner {
  /** The owner of a store that is not yet part of a state. */
  Owner NONE = new Owner() {};

  /** Is called before each change. The owner calls {@link Store#mark} if it may take that back. */
  default void beforeWrite(Store store) {}

  /** Is called with each key and each value that the application puts into a store. */
  default void onStored(Object value) {}

  /**
   * Returns what the application gets for an element of a list, or for the value of a key.
   *
   * @param key the key of that value, or the element itself
   */
  default Object handOutValue(Store store, @Nullable Object key, Object value) {
    return value;
  }

  /**
   * Returns what the application gets for a key, or for an element of a set or a heap.
   *
   * @param index its present position, or -1
   */
  default Object handOutKey(Store store, Object key, int index) {
    return key;
  }

  /** Is called with each new key of a store. */
  default void onKeyAdded(Store store, Object key) {}

  /** Is called with the key that a search in a linked hash table has found. */
  default void onKeyFound(Store store, Object key) {}

  /** Is called when the application uses a store that has a {@link Store#twin}. */
  default void onTwinUsed(Store store) {}

  /** Is called when a store has built its hash index. */
  default void onIndexed(Store store) {}

  /** Returns what an iterator throws because its collection has changed. */
  default ConcurrentModificationException onChangedDuringLoop() {
    return new ConcurrentModificationException();
  }

  /** Returns whether the application gets copies, and must never see the objects in the store. */
  default boolean handsOutCopies() {
    return false;
  }

  /** Returns a hash table in an order that depends only on its keys, or null to leave its order. */
  default @Nullable Map<?, ?> sorted(Map<?, ?> table) {
    return null;
  }
}
