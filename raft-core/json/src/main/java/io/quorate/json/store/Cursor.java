// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** A position in a {@link TreeStore}, which keeps its leaf at hand, and notices other changes. */
class Cursor {
  final TreeStore store;

  /** Position of the next element. */
  int index;

  /** Position of the element that was returned last, or -1. */
  int last = -1;

  private int modCount;
  private @Nullable Object root;
  private Object[] leaf = {};
  private int start;

  Cursor(TreeStore store, int index) {
    this.store = store;
    this.index = index;
    modCount = store.modCount;
  }

  @SuppressWarnings("ReferenceEquality")
  final Object read(int position) {
    if (root != store.root || position < start || position - start >= leaf.length) {
      root = store.root;
      Tree.Leaf found = Tree.leafAt(store.root, position);
      leaf = found.elements();
      start = found.start();
    }
    return leaf[position - start];
  }

  /** Returns the element at a position as the next one, or throws as an iterator does. */
  final Object take(int position, boolean exists) {
    requireUnchanged();
    if (!exists) {
      throw new NoSuchElementException();
    }
    last = position;
    return read(position);
  }

  final void requireUnchanged() {
    if (modCount != store.modCount) {
      throw store.owner.onChangedDuringLoop();
    }
  }

  /** Returns the position of the element that an iterator may remove or replace now. */
  final int requireLast() {
    if (last < 0) {
      throw new IllegalStateException();
    }
    requireUnchanged();
    return last;
  }

  /** Notes a change by this iterator. */
  final void onChanged() {
    last = -1;
    modCount = store.modCount;
  }
}
