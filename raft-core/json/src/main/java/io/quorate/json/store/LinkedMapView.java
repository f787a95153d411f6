// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.LinkedHashMap;
import java.util.SequencedCollection;
import java.util.SequencedSet;

/**
 * The behaviour of a {@code LinkedHashMap} in the order of insertion. Its values and its entries
 * are sequenced, which those of a {@code TreeMap} are not.
 *
 * <p>The three methods whose names begin with "sequenced" return the default views of the JDK,
 * because the class of a view decides whether a command may store it, and logs depend on that.
 */
final class LinkedMapView<K, V> extends MapView<K, V> {
  LinkedMapView(TreeStore store, boolean isReversed) {
    super(store, isReversed);
  }

  @Override
  public LinkedMapView<K, V> reversed() {
    return new LinkedMapView<>(store, !isReversed);
  }

  @Override
  public V putFirst(K key, V value) {
    return putAtEnd(!isReversed, key, value);
  }

  @Override
  public V putLast(K key, V value) {
    return putAtEnd(isReversed, key, value);
  }

  private V putAtEnd(boolean isFront, K key, V value) {
    if (store.size() > 0 && store.find(key) == (isFront ? 0 : store.size() - 1)) {
      return put(key, value); // Nothing moves, so open iterators stay valid.
    }
    Pair old = removeKey(key);
    store.insertPair(
        isFront ? 0 : store.size(), old == null ? key : store.keyOut(old.key(), -1), value);
    return valueOf(old);
  }

  @Override
  public SequencedCollection<V> values() {
    return new SequencedValues<>(this);
  }

  @Override
  public SequencedSet<Entry<K, V>> entrySet() {
    return new SequencedEntries<>(this);
  }

  /** The two ends can be written, except in a reversed map, where the JDK returns copies. */
  @Override
  public SequencedSet<Entry<K, V>> sequencedEntrySet() {
    return isReversed
        ? super.sequencedEntrySet()
        : new WritableEnds<K, V>(store, false).sequencedEntrySet();
  }

  @Override
  public Object clone() {
    return new LinkedHashMap<>(this);
  }

  /** The default view of the entries takes its two ends from these methods. */
  private static final class WritableEnds<K, V> extends MapView<K, V> {
    WritableEnds(TreeStore store, boolean isReversed) {
      super(store, isReversed);
    }

    @Override
    public WritableEnds<K, V> reversed() {
      return new WritableEnds<>(store, !isReversed);
    }

    @Override
    public Entry<K, V> firstEntry() {
      return new End<>(entrySet().iterator().next());
    }

    @Override
    public Entry<K, V> lastEntry() {
      return reversed().firstEntry();
    }
  }

  /** A copy of an entry that writes through. Logs rely on it not showing later changes. */
  @SuppressWarnings("serial")
  private static final class End<K, V> extends SimpleEntry<K, V> {
    private final Entry<K, V> live;

    End(Entry<K, V> live) {
      super(live);
      this.live = live;
    }

    @Override
    public V setValue(V value) {
      super.setValue(value);
      return live.setValue(value);
    }
  }

  private static final class SequencedValues<V> extends Values<V>
      implements SequencedCollection<V> {
    SequencedValues(MapView<?, V> map) {
      super(map);
    }

    @Override
    public SequencedCollection<V> reversed() {
      return new SequencedValues<>(map.reversed());
    }
  }

  private static final class SequencedEntries<K, V> extends Entries<K, V>
      implements SequencedSet<Entry<K, V>> {
    SequencedEntries(MapView<K, V> map) {
      super(map);
    }

    @Override
    public SequencedSet<Entry<K, V>> reversed() {
      return new SequencedEntries<>(map.reversed());
    }
  }
}
