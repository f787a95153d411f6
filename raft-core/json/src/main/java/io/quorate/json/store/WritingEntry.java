// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.AbstractMap;
import java.util.Map;

/** An entry whose {@code setValue} reaches its map, as long as that has the key. */
final class WritingEntry<K, V> extends AbstractMap.SimpleEntry<K, V> {
  private static final long serialVersionUID = 1;

  private final transient Map<K, V> map;

  WritingEntry(Map<K, V> map, K key, V value) {
    super(key, value);
    this.map = map;
  }

  @Override
  public V setValue(V value) {
    map.replace(getKey(), value);
    return super.setValue(value);
  }
}
