// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.store.Store;
import java.lang.ref.WeakReference;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * The collections that a setup has created and put into transient fields. Tracked ones have taken
 * their places, but the setup may have handed them to other code, such as a gauge. So each gets the
 * changes of its replacement, for as long as anybody refers to it.
 */
@SuppressWarnings("unchecked")
final class Mirrors {
  private record Mirror(Object tracked, WeakReference<Object> plain) {}

  private final IdentityHashMap<Store, Mirror> all = new IdentityHashMap<>();

  /** Adds a collection with its replacement, and returns whether that may take its place. */
  boolean add(Object plain, Object tracked) {
    if (plain instanceof Queue) {
      return false; // Other code may take elements from it.
    }
    Store store = Store.of(tracked);
    if (store != null && !store.kind().isTable()) {
      Contents.refill(plain, Contents.elementsOf(tracked));
      all.put(store, new Mirror(tracked, new WeakReference<>(plain)));
    }
    return true;
  }

  /** Passes on the changes of a call. */
  void update(List<Store> written) {
    for (int i = 0; !all.isEmpty() && i < written.size(); i++) {
      Mirror mirror = all.get(written.get(i));
      Object plain = mirror == null ? null : mirror.plain.get();
      if (mirror == null || plain == null) {
        all.remove(written.get(i));
      } else {
        update(written.get(i), mirror.tracked, plain);
      }
    }
  }

  private static void update(Store store, Object tracked, Object plain) {
    Store.Changes changes = store.changes();
    if (plain instanceof Map<?, ?> map) {
      changes.removed().stream()
          .filter(Store.Removed::isKey)
          .forEach(key -> map.remove(key.value()));
      changes
          .added()
          .forEach(each ->
              ((Map<Object, Object>) plain).put(each.key(), ((Map<?, ?>) tracked).get(each.key())));
    } else if (plain instanceof Set<?> set) {
      changes.removed().forEach(each -> set.remove(each.value()));
      changes.added().forEach(each -> ((Set<Object>) plain).add(each.value()));
    } else if (changes.removed().isEmpty()
        && !changes.added().isEmpty()
        && changes.added().get(0).index() == store.markedSize()) {
      changes.added().forEach(each -> ((List<Object>) plain).add(each.value()));
    } else {
      Contents.refill(plain, Contents.elementsOf(tracked));
    }
  }
}
