// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static java.util.Objects.requireNonNull;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Spliterator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The behaviour of an {@code ArrayList}. */
class ListView<E> extends AbstractList<E> implements RandomAccess, Unsplit<E> {
  final TreeStore store;

  ListView(TreeStore store) {
    this.store = store;
  }

  final E out(@Nullable Object element) {
    return store.valueOut(element, element);
  }

  @Override
  public int size() {
    return store.size();
  }

  @Override
  public E get(int index) {
    return out(store.at(Objects.checkIndex(index, size())));
  }

  @Override
  public E set(int index, E element) {
    E old = get(index);
    store.set(index, element);
    return old;
  }

  @Override
  public void add(int index, E element) {
    store.insert(Objects.checkIndex(index, size() + 1), element);
  }

  @Override
  public boolean addAll(Collection<? extends E> elements) {
    return addAll(size(), elements);
  }

  @Override
  public boolean addAll(int index, Collection<? extends E> elements) {
    int next = Objects.checkIndex(index, size() + 1);
    for (E element : new ArrayList<E>(elements)) { // It may be this very list.
      add(next++, element);
    }
    return next > index;
  }

  @Override
  public E remove(int index) {
    E old = get(index);
    store.removeAt(index);
    return old;
  }

  @Override
  public boolean remove(Object element) {
    int index = indexOf(element);
    if (index >= 0) {
      store.removeAt(index);
    }
    return index >= 0;
  }

  @Override
  public boolean contains(Object element) {
    return indexOf(element) >= 0;
  }

  @Override
  public int indexOf(Object element) {
    store.copyIfForeign();
    Cursor cursor = new Cursor(store, 0);
    for (int i = 0; i < size(); i++) {
      if (Objects.equals(element, cursor.read(i))) {
        return i;
      }
    }
    return -1;
  }

  @Override
  public void clear() {
    store.reset(new Object[0]);
  }

  @Override
  public boolean removeIf(Predicate<? super E> filter) {
    Object[] kept = stream().filter(filter.negate()).toArray();
    boolean removes = kept.length < size();
    if (removes) {
      store.reset(kept);
    }
    return removes;
  }

  @Override
  public boolean removeAll(Collection<?> others) {
    return removeIf(others::contains);
  }

  @Override
  public boolean retainAll(Collection<?> others) {
    requireNonNull(others);
    return removeIf(element -> !others.contains(element));
  }

  @Override
  public void sort(Comparator<? super E> order) {
    List<E> sorted = new ArrayList<>(this);
    sorted.sort(order);
    store.reset(sorted.toArray());
  }

  @Override
  public Spliterator<E> spliterator() {
    return Unsplit.over(this, Spliterator.ORDERED);
  }

  @Override
  public List<E> subList(int from, int to) {
    return new ListPart<>(super.subList(from, to), null);
  }

  @Override
  public Iterator<E> iterator() {
    return new Elements(0);
  }

  @Override
  public ListIterator<E> listIterator(int index) {
    return new Elements(Objects.checkIndex(index, size() + 1));
  }

  @Override
  public Object clone() {
    return new ArrayList<>(this);
  }

  private final class Elements extends Cursor implements ListIterator<E> {
    Elements(int index) {
      super(ListView.this.store, index);
    }

    @Override
    public boolean hasNext() {
      // The two classes differ after a removal that bypasses the iterator.
      return store.kind == Kind.ARRAY_LIST ? index != size() : index < size();
    }

    @Override
    public E next() {
      E element = out(take(index, index < size()));
      index++;
      return element;
    }

    @Override
    public boolean hasPrevious() {
      return index > 0;
    }

    @Override
    public E previous() {
      E element = out(take(index - 1, index > 0));
      index--;
      return element;
    }

    @Override
    public int nextIndex() {
      return index;
    }

    @Override
    public int previousIndex() {
      return index - 1;
    }

    @Override
    public void remove() {
      store.removeAt(requireLast());
      index = last;
      onChanged();
    }

    @Override
    public void set(E element) {
      store.set(requireLast(), element);
    }

    @Override
    public void add(E element) {
      requireUnchanged();
      store.insert(index++, element);
      onChanged();
    }
  }
}
