// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An entry that reads and writes its map, as long as that has the key. */
final class WritingEntry<K, V> implements Map.Entry<K, V> {
  private final Map<K, V> map;
  private final Store store;
  private final K key;
  private V value;

  /** The store's count of writes when the value was read, which saves a scan its lookups. */
  private int writes;

  WritingEntry(Map<K, V> map, Store store, K key, V value) {
    this.map = map;
    this.store = store;
    this.key = key;
    this.value = value;
    writes = store.writes;
  }

  @Override
  public K getKey() {
    return key;
  }

  @Override
  public V getValue() {
    if (writes != store.writes) {
      writes = store.writes;
      value = map.getOrDefault(key, value);
    }
    return value;
  }

  @Override
  public V setValue(V next) {
    V old = getValue();
    map.replace(key, next);
    value = next;
    writes = store.writes;
    return old;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Map.Entry<?, ?> entry
        && Objects.equals(key, entry.getKey())
        && Objects.equals(getValue(), entry.getValue());
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(key) ^ Objects.hashCode(getValue());
  }

  @Override
  public String toString() {
    return key + "=" + getValue();
  }
}
