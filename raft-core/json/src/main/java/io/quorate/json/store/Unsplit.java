// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.Collection;
import java.util.Comparator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A collection whose streams run on the calling thread. If one task of a parallel stream throws,
 * the JDK rethrows while the other tasks still run, and those would outlive the rollback.
 */
interface Unsplit<E> extends Collection<E> {
  /** Returns a sequential stream, because a parallel one could split again after it has sorted. */
  @Override
  default Stream<E> parallelStream() {
    return stream();
  }

  /** Returns a spliterator over the iterator of a collection. */
  static <E> Spliterator<E> over(Collection<E> elements, int characteristics) {
    return new Whole<>(Spliterators.spliterator(elements, characteristics));
  }

  /** A spliterator that never splits. */
  record Whole<E>(Spliterator<E> all) implements Spliterator<E> {
    @Override
    public @Nullable Spliterator<E> trySplit() {
      return null;
    }

    @Override
    public boolean tryAdvance(Consumer<? super E> action) {
      return all.tryAdvance(action);
    }

    @Override
    public void forEachRemaining(Consumer<? super E> action) {
      all.forEachRemaining(action);
    }

    @Override
    public long estimateSize() {
      return all.estimateSize();
    }

    @Override
    public int characteristics() {
      return all.characteristics();
    }

    @Override
    public Comparator<? super E> getComparator() {
      return all.getComparator();
    }
  }
}
