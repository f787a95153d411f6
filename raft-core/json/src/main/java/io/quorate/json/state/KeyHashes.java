// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.store.Store;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The hash codes under which the present command has met the keys of stored hash tables. Plain Java
 * loses a key whose code changes. A store finds it or not, depending on when it has built its
 * index, and so on whether its server has restored.
 */
@SuppressWarnings("ReferenceEquality")
final class KeyHashes {
  /** One of the methods that get a key. */
  interface Event {
    void tell(KeyHashes hashes, Store store, Object key);
  }

  private record Filed(Store store, int code) {}

  private Map<Object, Filed> keys = Map.of();

  /** A store in which the command has found a key by a new hash code. */
  private @Nullable Store misled;

  /** Notes a key before the command can change it. */
  void onReached(Store store, Object key) {
    if (keys.isEmpty() || !keys.containsKey(key)) {
      onAdded(store, key);
    }
  }

  void onAdded(Store store, Object key) {
    keys = keys.isEmpty() ? new IdentityHashMap<>(4) : keys;
    keys.put(key, new Filed(store, key.hashCode()));
  }

  void onFound(Store store, Object key) {
    Filed filed = keys.isEmpty() ? null : keys.get(key);
    if (filed != null && filed.store == store && filed.code != key.hashCode()) {
      misled = store;
    }
  }

  /** Returns a store that has a key under an outdated hash code, or null. */
  @Nullable
  Store misfiled(Predicate<Store> isStored) {
    if (misled != null || keys.isEmpty()) {
      return misled;
    }
    var changed = new IdentityHashMap<Store, Set<Object>>(2);
    keys.forEach((key, filed) -> {
      if (filed.code != key.hashCode()) {
        changed
            .computeIfAbsent(filed.store, _ -> Collections.newSetFromMap(new IdentityHashMap<>(4)))
            .add(key);
      }
    });
    return changed.entrySet().stream()
        .filter(each -> hasAny(each.getKey(), each.getValue()) && isStored.test(each.getKey()))
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(null);
  }

  /** A correct command has mostly removed the keys, which spares the scan. */
  private static boolean hasAny(Store store, Set<Object> wanted) {
    if (store.isMarked()) {
      store.changes().removed().stream()
          .filter(Store.Removed::isKey)
          .forEach(each -> wanted.remove(each.value()));
    }
    boolean[] has = {false};
    if (!wanted.isEmpty()) {
      store.forEach((key, _) -> has[0] |= wanted.contains(key));
    }
    return has[0];
  }

  void endCall() {
    keys = Map.of();
    misled = null;
  }
}
