// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.AbstractSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The keys of a table, or the behaviour of a {@code HashSet}. */
final class TableSetView<E> extends AbstractSet<E> implements Unsplit<E> {
  private final TableStore store;

  TableSetView(TableStore store) {
    this.store = store;
  }

  @Override
  public int size() {
    return store.size();
  }

  @Override
  public boolean contains(Object key) {
    return store.keys().contains(key);
  }

  @Override
  public boolean add(E key) {
    store.beforeWrite(key);
    boolean isNew = store.keys().add(key);
    store.noteWrite(isNew ? key : null, null);
    return isNew;
  }

  @Override
  public boolean remove(Object key) {
    store.beforeWrite(key);
    return store.keys().remove(key);
  }

  @Override
  public Iterator<E> iterator() {
    return new Walk<E, E>(
        store, store.<E>keys().iterator(), key -> key, key -> store.keyOut(key, -1));
  }

  @Override
  public Spliterator<E> spliterator() {
    return Unsplit.over(this, Spliterator.DISTINCT);
  }

  @Override
  public Object clone() {
    return new HashSet<>(this);
  }

  /** An iterator over a table that logs its removals. */
  static final class Walk<T, R> implements Iterator<R> {
    private final TableStore store;
    private final Iterator<T> plain;
    private final Function<T, ?> keyOf;
    private final Function<T, R> out;
    private @Nullable Object lastKey;
    private boolean hasLast;

    Walk(TableStore store, Iterator<T> plain, Function<T, ?> keyOf, Function<T, R> out) {
      this.store = store;
      this.plain = plain;
      this.keyOf = keyOf;
      this.out = out;
    }

    @Override
    public boolean hasNext() {
      return plain.hasNext();
    }

    @Override
    public R next() {
      T next = plain.next();
      lastKey = keyOf.apply(next);
      hasLast = true;
      return out.apply(next);
    }

    @Override
    public void remove() {
      if (hasLast) {
        store.beforeWrite(lastKey);
      }
      plain.remove();
      store.keys().remove(lastKey); // A later iteration may have replaced the table.
    }
  }
}
