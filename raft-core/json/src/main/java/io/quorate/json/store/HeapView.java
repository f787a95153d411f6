// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A tracked {@code PriorityQueue}, which is its own shell. Each operation leaves the elements at
 * the positions of the JDK's binary heap, because those decide between equal priorities when a log
 * is replayed.
 */
@SuppressWarnings({"serial", "NullAway", "ReferenceEquality"}) // An empty queue returns null.
final class HeapView<E> extends PriorityQueue<E> implements Tracked {
  private final transient HeapStore store;

  HeapView(HeapStore store, Comparator<Object> steering) {
    super(1, steering);
    this.store = store;
  }

  @Override
  public Source quorateSource() {
    return store;
  }

  int sizeOfArray() {
    return super.size();
  }

  @SuppressWarnings("unchecked")
  void appendToArray(Object element) {
    super.offer((E) element);
  }

  void pollFromArray() {
    super.poll();
  }

  void clearArray() {
    super.clear();
  }

  private Object writeReplace() {
    return SerialForm.of(this);
  }

  @Override
  public boolean add(E element) {
    return offer(element);
  }

  @Override
  public Stream<E> stream() {
    return StreamSupport.stream(Unsplit.over(this, Spliterator.NONNULL), false);
  }

  @Override
  public Stream<E> parallelStream() {
    return stream();
  }

  @Override
  public void forEach(Consumer<? super E> action) {
    iterator().forEachRemaining(action);
  }

  @Override
  public Object[] toArray() {
    return stream().toArray();
  }

  @Override
  public <T> T[] toArray(T[] array) {
    return stream().toList().toArray(array);
  }

  @Override
  public Comparator<? super E> comparator() {
    return store.comparator();
  }

  @Override
  public int size() {
    store.noteUse();
    return store.size();
  }

  @Override
  public E peek() {
    return isEmpty() ? null : store.keyOut(store.at(0), 0);
  }

  @Override
  public boolean offer(E element) {
    store.copyIfForeign();
    requireNonNull(comparator() == null ? (Comparable<?>) element : element);
    int place = placeAbove(size(), element);
    store.insert(size(), element);
    moveUp(size() - 1, place, element);
    store.show(size() - 1);
    return true;
  }

  /** Compares before anything moves, so that an exception leaves the heap whole. */
  private int placeAbove(int from, Object element) {
    int place = from;
    while (place > 0 && store.compare(element, store.at((place - 1) / 2)) < 0) {
      place = (place - 1) / 2;
    }
    return place;
  }

  private void moveUp(int from, int place, Object element) {
    for (int at = from; at > place; at = (at - 1) / 2) {
      store.move(at, store.at((at - 1) / 2));
    }
    if (place != from) {
      store.move(place, element);
    }
  }

  /** Puts an element at a position or below it, and returns its place. */
  private int sink(int from, Object element) {
    int place = from;
    while (place < size() / 2) {
      int child = 2 * place + 1;
      if (child + 1 < size() && store.compare(store.at(child), store.at(child + 1)) > 0) {
        child++;
      }
      if (store.compare(element, store.at(child)) <= 0) {
        break;
      }
      store.move(place, store.at(child));
      place = child;
    }
    store.move(place, element);
    return place;
  }

  /** Removes an element, and returns the last one if that has moved in front of this position. */
  private @Nullable Object removeAt(int index) {
    store.copyIfForeign();
    Object last = store.at(size() - 1);
    store.removeAt(size() - 1);
    int below = index == size() ? index : sink(index, last);
    int above = index == size() || below != index ? index : placeAbove(index, last);
    moveUp(index, above, last);
    store.show(below);
    return above == index ? null : last;
  }

  @Override
  public E poll() {
    E first = peek();
    if (first != null) {
      removeAt(0);
    }
    return first;
  }

  @Override
  public boolean contains(Object element) {
    return new ListView<>(store).contains(element);
  }

  @Override
  public boolean remove(Object element) {
    int index = new ListView<>(store).indexOf(element);
    if (index >= 0) {
      removeAt(index);
    }
    return index >= 0;
  }

  @Override
  public boolean removeIf(Predicate<? super E> filter) {
    store.copyIfForeign();
    Object[] kept = stream().filter(filter.negate()).toArray();
    if (kept.length == size()) {
      return false;
    }
    store.reset(kept);
    for (int i = size() / 2 - 1; i >= 0; i--) {
      sink(i, store.at(i));
    }
    store.showAll();
    return true;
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
  public void clear() {
    store.reset(new Object[0]);
  }

  @Override
  public Object clone() {
    PriorityQueue<E> copy = new PriorityQueue<>(comparator());
    copy.addAll(this);
    return copy;
  }

  @Override
  public Iterator<E> iterator() {
    return new Elements();
  }

  private final class Elements extends Cursor implements Iterator<E> {
    /** The elements that a removal has moved behind the iterator. It returns them at the end. */
    private final Queue<Object> missed = new ArrayDeque<>(0);

    private @Nullable Object lastMissed;

    Elements() {
      super(HeapView.this.store, 0);
    }

    @Override
    public boolean hasNext() {
      return index < size() || !missed.isEmpty();
    }

    @Override
    public E next() {
      if (index < size() || missed.isEmpty()) {
        return store.keyOut(take(index, index < size()), index++);
      }
      requireUnchanged();
      lastMissed = missed.remove();
      return store.keyOut(lastMissed, -1);
    }

    @Override
    public void remove() {
      requireUnchanged();
      if (lastMissed != null) {
        removeAt(IntStream.range(0, size())
            .filter(i -> read(i) == lastMissed)
            .findFirst()
            .orElseThrow());
        lastMissed = null;
      } else {
        Object moved = removeAt(requireLast());
        if (moved == null) {
          index--;
        } else {
          missed.add(moved);
        }
      }
      onChanged();
    }
  }
}
