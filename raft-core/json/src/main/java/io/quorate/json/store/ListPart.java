// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.AbstractList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.RandomAccess;
import java.util.Spliterator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A range or the reverse of a tracked list. It is the JDK's view, except that it never splits. */
final class ListPart<E> extends AbstractList<E> implements RandomAccess, Unsplit<E> {
  private final List<E> view;

  /** The list of which this one is the reverse, or null. */
  private final @Nullable List<E> reverse;

  ListPart(List<E> view, @Nullable List<E> reverse) {
    this.view = view;
    this.reverse = reverse;
  }

  @Override
  public Spliterator<E> spliterator() {
    return new Whole<>(view.spliterator());
  }

  @Override
  public List<E> subList(int from, int to) {
    return new ListPart<>(view.subList(from, to), null);
  }

  @Override
  public List<E> reversed() {
    return reverse != null ? reverse : new ListPart<>(view.reversed(), this);
  }

  @Override
  public int size() {
    return view.size();
  }

  @Override
  public E get(int index) {
    return view.get(index);
  }

  @Override
  public E set(int index, E element) {
    return view.set(index, element);
  }

  @Override
  public void add(int index, E element) {
    view.add(index, element);
  }

  @Override
  public boolean addAll(Collection<? extends E> elements) {
    return view.addAll(elements);
  }

  @Override
  public boolean addAll(int index, Collection<? extends E> elements) {
    return view.addAll(index, elements);
  }

  @Override
  public E remove(int index) {
    return view.remove(index);
  }

  @Override
  public boolean removeIf(Predicate<? super E> filter) {
    return view.removeIf(filter);
  }

  @Override
  public void clear() {
    view.clear();
  }

  @Override
  public void replaceAll(UnaryOperator<E> operator) {
    view.replaceAll(operator);
  }

  @Override
  public void sort(Comparator<? super E> order) {
    view.sort(order);
  }

  @Override
  public Iterator<E> iterator() {
    return view.iterator();
  }

  @Override
  public ListIterator<E> listIterator(int index) {
    return view.listIterator(index);
  }
}
