// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A hash table of immutable rows, with a digest and with captures that copy no row.
 *
 * <p>The table consists of shards. A capture shares them with the table, and the first write to a
 * shared shard copies it. So the cost of a capture is spread over the commands that follow.
 *
 * @param <K> type of the keys, which are comparable so that colliding hash codes stay cheap
 * @param <V> type of the rows
 */
final class Table<K extends Comparable<K>, V extends Table.Row> {
  private static final int SHARD_BITS = 8;
  private static final int SHARDS = 1 << SHARD_BITS;

  private final List<Map<K, V>> shards = new ArrayList<>(Collections.nCopies(SHARDS, Map.of()));

  /** The shards that no capture knows, and that may therefore change. */
  private final BitSet owned = new BitSet(SHARDS);

  private int size;
  private long digest;

  /** An immutable row. */
  interface Row {
    /** Returns a hash of the whole row, with its key. */
    long hash();

    /** Writes the whole row, with its key. */
    Encoder write(Encoder out);
  }

  /** The rows of a table at one moment. Any thread can read them. */
  record Rows(int size, List<? extends Map<?, ? extends Row>> shards) {}

  @Nullable
  V get(K key) {
    return shards.get(shardOf(key)).get(key);
  }

  void put(K key, V row) {
    forget(writable(key).put(key, row));
    size++;
    digest += row.hash();
  }

  void remove(K key) {
    forget(writable(key).remove(key));
  }

  int size() {
    return size;
  }

  long digest() {
    return digest;
  }

  Rows capture() {
    owned.clear();
    return new Rows(size, List.copyOf(shards));
  }

  private void forget(@Nullable V row) {
    if (row != null) {
      size--;
      digest -= row.hash();
    }
  }

  private Map<K, V> writable(K key) {
    int shard = shardOf(key);
    if (!owned.get(shard)) {
      shards.set(shard, new HashMap<>(shards.get(shard)));
      owned.set(shard);
    }
    return shards.get(shard);
  }

  /** Takes the high bits of a product, because the shard itself uses the low bits of the hash. */
  private static int shardOf(Object key) {
    return (key.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - SHARD_BITS);
  }
}
