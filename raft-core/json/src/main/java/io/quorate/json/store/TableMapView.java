// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The behaviour of a {@code HashMap} or a {@code ConcurrentHashMap}, which is that of its table.
 */
@SuppressWarnings("NullAway") // A map returns null for a missing key.
final class TableMapView<K, V> extends AbstractMap<K, V> {
  private final TableStore store;

  TableMapView(TableStore store) {
    this.store = store;
  }

  private Map<K, V> table() {
    return store.map();
  }

  /** Runs a method of the table itself, because each one grows and orders it in its own way. */
  @SuppressWarnings("ReferenceEquality")
  private V write(K key, Function<Map<K, V>, V> method) {
    V old = get(key);
    store.beforeWrite(key);
    int size = size();
    V result = method.apply(table());
    V now = table().get(key);
    store.noteWrite(size() > size ? key : null, now == old ? null : now);
    return result;
  }

  @Override
  public int size() {
    return store.size();
  }

  @Override
  public boolean containsKey(Object key) {
    return table().containsKey(key);
  }

  @Override
  public V get(Object key) {
    return store.valueOut(key, table().get(key));
  }

  @Override
  public V put(K key, V value) {
    return write(key, table -> table.put(key, value));
  }

  @Override
  public void putAll(Map<? extends K, ? extends V> others) {
    Map<K, V> all = new LinkedHashMap<>(others);
    all.forEach((key, value) -> {
      store.beforeWrite(key);
      store.noteWrite(containsKey(key) ? null : key, value);
    });
    table().putAll(all);
  }

  @Override
  public V putIfAbsent(K key, V value) {
    return write(key, table -> table.putIfAbsent(key, value));
  }

  @Override
  public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
    return write(key, table -> table.compute(key, function));
  }

  @Override
  public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
    return write(key, table -> table.computeIfAbsent(key, function));
  }

  @Override
  public V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
    return write(key, table -> table.merge(key, value, function));
  }

  @Override
  @SuppressWarnings("unchecked")
  public V remove(Object key) {
    return write((K) key, table -> table.remove(key));
  }

  @Override
  public void clear() {
    store.keys().forEach(store::beforeWrite);
    table().clear();
  }

  @Override
  public Set<K> keySet() {
    return new TableSetView<>(store);
  }

  @Override
  public Collection<V> values() {
    return new TableValues<>(super.values());
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new Entries<>(this);
  }

  @Override
  public Object clone() {
    return new HashMap<>(this);
  }

  private static final class Entries<E> extends AbstractSet<E> implements Unsplit<E> {
    private final TableMapView<?, ?> map;

    Entries(TableMapView<?, ?> map) {
      this.map = map;
    }

    @Override
    public int size() {
      return map.size();
    }

    @Override
    @SuppressWarnings("unchecked")
    public Iterator<E> iterator() {
      return (Iterator<E>) map.entries();
    }

    @Override
    public Spliterator<E> spliterator() {
      return Unsplit.over(this, Spliterator.DISTINCT);
    }
  }

  private Iterator<Entry<K, V>> entries() {
    store.beforeIteration();
    return new TableSetView.Walk<>(
        store,
        table().entrySet().iterator(),
        Entry::getKey,
        entry -> new WritingEntry<>(
            this,
            store,
            store.keyOut(entry.getKey(), -1),
            store.valueOut(entry.getKey(), entry.getValue())));
  }
}
