// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.Spliterator;

/** The values of a table. They are the JDK's view, except that they never split. */
final class TableValues<V> extends AbstractCollection<V> implements Unsplit<V> {
  private final Collection<V> all;

  TableValues(Collection<V> all) {
    this.all = all;
  }

  @Override
  public int size() {
    return all.size();
  }

  @Override
  public void clear() {
    all.clear();
  }

  @Override
  public Iterator<V> iterator() {
    return all.iterator();
  }

  @Override
  public Spliterator<V> spliterator() {
    return Unsplit.over(this, 0);
  }
}
