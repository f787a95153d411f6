// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The store of a {@code PriorityQueue}. That class has a final {@code spliterator()}, which reads
 * its own array, so this store keeps that array equal to its tree.
 *
 * <p>No method sets a position of the array. But a poll moves the elements of one path up, and puts
 * the last element at its end, and a comparator can choose that path. So one poll for each level
 * rewrites a path.
 */
final class HeapStore extends TreeStore {
  private final Steering steering = new Steering();
  private @Nullable HeapView<?> shell;

  /** The ends of the paths that have changed since the mark, or null if all may have. */
  private @Nullable List<Integer> paths;

  HeapStore(@Nullable Comparator<?> comparator) {
    super(Kind.HEAP, comparator);
  }

  @Override
  public HeapView<?> view() {
    if (shell == null) {
      shell = new HeapView<>(this, steering);
      showAll();
    }
    return shell;
  }

  void showAll() {
    paths = null;
    steering.begin(0, 0);
    if (shell != null) {
      shell.clearArray();
      show(-1);
    }
  }

  /** Gives the array the size of the tree, and its elements from the root to a position. */
  void show(int position) {
    if (shell == null) {
      return;
    }
    // An overflow of the stack can leave anything in the array, so a rollback then rewrites it.
    List<Integer> changed = paths;
    paths = null;
    while (shell.sizeOfArray() < size()) {
      shell.appendToArray(at(shell.sizeOfArray()));
    }
    while (shell.sizeOfArray() > size()) {
      shift(shell, 1); // The root is on every path.
    }
    int end = position + 1;
    while (end > size()) {
      end /= 2;
    }
    for (int up = levelOf(end); up >= 0; up--) {
      shell.appendToArray(at((end >> up) - 1));
      shift(shell, end);
    }
    if (changed != null) {
      changed.add(position);
      paths = changed;
    }
  }

  private void shift(HeapView<?> array, int end) {
    steering.begin(end, array.sizeOfArray() - 1);
    array.pollFromArray();
    steering.begin(0, 0);
  }

  private static int levelOf(int node) {
    return 31 - Integer.numberOfLeadingZeros(node);
  }

  /**
   * Leads the element of a poll to one node, and leaves that of an offer at the end. The root is 1.
   */
  private static final class Steering implements Comparator<Object> {
    private int end;
    private int nodes;
    private int node;
    private boolean hasChosenChild;

    void begin(int target, int size) {
      end = target;
      nodes = size;
      node = 1;
      hasChosenChild = false;
    }

    @Override
    public int compare(Object unusedOne, Object unusedOther) {
      if (node >= end) {
        return 0;
      }
      int next = end >> (levelOf(end) - levelOf(node) - 1);
      hasChosenChild = !hasChosenChild && 2 * node < nodes;
      node = hasChosenChild ? node : next;
      return hasChosenChild ? next % 2 : 1;
    }
  }

  @Override
  void reset(@Nullable Object[] elements) {
    super.reset(elements);
    showAll();
  }

  @Override
  public void replace(Added added, Object value) {
    super.replace(added, value);
    show(added.index());
  }

  @Override
  public void mark() {
    paths = isMarked() ? paths : new ArrayList<>();
    super.mark();
  }

  @Override
  public void commit() {
    super.commit();
    paths = null;
  }

  @Override
  public void endRollback() {
    super.endRollback();
    List<Integer> changed = paths;
    paths = null;
    if (changed == null) {
      showAll();
    } else {
      changed.forEach(this::show);
    }
  }
}
