// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sequence as a B-tree. A change copies the path to its leaf, and shares the rest. So
 * an earlier root is an earlier version, to which a rollback can return, and which another thread
 * can read.
 *
 * <p>A node is an {@code Object[]} with elements, or a {@link Branch}. All leaves have the same
 * depth, and only the root can be empty.
 */
final class Tree {
  static final Object EMPTY = new Object[0];

  private static final int WIDTH = 32;

  /** Number of children that {@link #diff} skips to find one that both versions share. */
  private static final int LOOKAHEAD = 2 * WIDTH;

  /**
   * An inner node.
   *
   * @param ends number of elements up to the end of each child
   * @param firsts first element of each child
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Branch(Object[] children, int[] ends, Object[] firsts) {
    static Branch of(Object... children) {
      int[] ends = new int[children.length];
      Object[] firsts = new Object[children.length];
      for (int i = 0; i < children.length; i++) {
        ends[i] = (i == 0 ? 0 : ends[i - 1]) + size(children[i]);
        firsts[i] = first(children[i]);
      }
      return new Branch(children, ends, firsts);
    }

    /** Returns the child with this element, or the last one for the index behind the end. */
    int childAt(int index) {
      int found = Arrays.binarySearch(ends, index);
      return Math.min(found < 0 ? ~found : found + 1, ends.length - 1);
    }

    int start(int child) {
      return child == 0 ? 0 : ends[child - 1];
    }

    @SuppressWarnings("ReferenceEquality")
    Branch with(int child, Object node, int growth) {
      int[] moved = growth == 0 ? ends : ends.clone();
      for (int i = child; growth != 0 && i < moved.length; i++) {
        moved[i] += growth;
      }
      Object first = first(node);
      return new Branch(
          replaced(children, child, node),
          moved,
          firsts[child] == first ? firsts : replaced(firsts, child, first));
    }
  }

  /** A leaf, and the index of its first element. */
  @SuppressWarnings("ArrayRecordComponent")
  record Leaf(Object[] elements, int start) {}

  private record Differences(
      Consumer<@Nullable Object> onOld, ObjIntConsumer<@Nullable Object> onNew) {}

  private Tree() {}

  static int size(Object node) {
    return node instanceof Branch branch
        ? branch.ends[branch.ends.length - 1]
        : ((Object[]) node).length;
  }

  private static Object first(Object node) {
    return node instanceof Branch branch ? branch.firsts[0] : ((Object[]) node)[0];
  }

  private static Object[] partsOf(Object node) {
    return node instanceof Branch branch ? branch.children : (Object[]) node;
  }

  private static Object like(Object node, Object[] parts) {
    return node instanceof Branch ? Branch.of(parts) : parts;
  }

  /** Returns the tree of an array, which the caller must not use again. */
  static Object of(@Nullable Object[] elements) {
    Object[] level = elements;
    boolean areElements = true;
    while (level.length > WIDTH) {
      Object[] above = new Object[(level.length + WIDTH - 1) / WIDTH];
      for (int i = 0; i < above.length; i++) {
        Object[] parts =
            Arrays.copyOfRange(level, i * WIDTH, Math.min(level.length, (i + 1) * WIDTH));
        above[i] = areElements ? parts : Branch.of(parts);
      }
      level = above;
      areElements = false;
    }
    return level.length == 0 ? EMPTY : areElements ? level : Branch.of(level);
  }

  static Leaf leafAt(Object root, int index) {
    Object node = root;
    int start = 0;
    while (node instanceof Branch branch) {
      int child = branch.childAt(index - start);
      start += branch.start(child);
      node = branch.children[child];
    }
    return new Leaf((Object[]) node, start);
  }

  static Object get(Object root, int index) {
    Leaf leaf = leafAt(root, index);
    return leaf.elements[index - leaf.start];
  }

  static Object[] toArray(Object root) {
    Object[] all = new Object[size(root)];
    for (int next = 0; next < all.length; ) {
      Object[] leaf = leafAt(root, next).elements;
      System.arraycopy(leaf, 0, all, next, leaf.length);
      next += leaf.length;
    }
    return all;
  }

  /**
   * Searches a sorted sequence, with the result of {@link Arrays#binarySearch(int[], int)}.
   *
   * @param order compares what is wanted with an element
   */
  static int search(Object root, ToIntFunction<Object> order) {
    Object node = root;
    int start = 0;
    while (node instanceof Branch branch) {
      int found = search(branch.firsts, 1, order);
      if (found >= 0) {
        return start + branch.start(found);
      }
      start += branch.start(~found - 1);
      node = branch.children[~found - 1];
    }
    int found = search((Object[]) node, 0, order);
    return found >= 0 ? start + found : ~(start + ~found);
  }

  private static int search(Object[] elements, int from, ToIntFunction<Object> order) {
    int low = from;
    int high = elements.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int sign = order.applyAsInt(elements[middle]);
      if (sign == 0) {
        return middle;
      } else if (sign > 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return ~low;
  }

  static Object set(Object node, int index, @Nullable Object element) {
    if (!(node instanceof Branch branch)) {
      return replaced((Object[]) node, index, element);
    }
    int child = branch.childAt(index);
    return branch.with(child, set(branch.children[child], index - branch.start(child), element), 0);
  }

  static Object insert(Object root, int index, @Nullable Object element) {
    // A sequence that only grows at its end gets full nodes.
    int kept = index == size(root) ? WIDTH : WIDTH / 2;
    Object grown = insert(root, index, element, kept);
    return partsOf(grown).length > WIDTH ? Branch.of(split(grown, kept)) : grown;
  }

  private static Object insert(Object node, int index, @Nullable Object element, int kept) {
    if (!(node instanceof Branch branch)) {
      return spliced((Object[]) node, index, 0, new Object[] {element});
    }
    int child = branch.childAt(index);
    Object grown = insert(branch.children[child], index - branch.start(child), element, kept);
    return partsOf(grown).length > WIDTH
        ? Branch.of(spliced(branch.children, child, 1, split(grown, kept)))
        : branch.with(child, grown, 1);
  }

  private static Object[] split(Object node, int kept) {
    Object[] parts = partsOf(node);
    return new Object[] {
      like(node, Arrays.copyOf(parts, kept)),
      like(node, Arrays.copyOfRange(parts, kept, parts.length))
    };
  }

  static Object remove(Object root, int index) {
    Object rest = without(root, index);
    while (rest instanceof Branch branch && branch.children.length == 1) {
      rest = branch.children[0];
    }
    return rest;
  }

  @SuppressWarnings("ReferenceEquality")
  private static Object without(Object node, int index) {
    if (size(node) == 1) {
      return EMPTY;
    }
    if (!(node instanceof Branch branch)) {
      return spliced((Object[]) node, index, 1);
    }
    int child = branch.childAt(index);
    Object rest = without(branch.children[child], index - branch.start(child));
    if (rest == EMPTY) {
      return Branch.of(spliced(branch.children, child, 1));
    }
    // Nearly empty nodes would waste memory after most elements have gone.
    Object[] parts = partsOf(rest);
    int other = child == 0 ? 1 : child - 1;
    if (parts.length < WIDTH / 4 && other < branch.children.length) {
      Object[] beside = partsOf(branch.children[other]);
      if (parts.length + beside.length <= WIDTH) {
        Object both = like(rest, spliced(beside, other < child ? beside.length : 0, 0, parts));
        return Branch.of(spliced(branch.children, Math.min(child, other), 2, new Object[] {both}));
      }
    }
    return branch.with(child, rest, -1);
  }

  private static Object[] replaced(Object[] parts, int index, @Nullable Object part) {
    Object[] copy = parts.clone();
    copy[index] = part;
    return copy;
  }

  private static Object[] spliced(Object[] parts, int at, int removed, @Nullable Object... added) {
    Object[] copy = Arrays.copyOf(parts, parts.length - removed + added.length);
    System.arraycopy(added, 0, copy, at, added.length);
    System.arraycopy(parts, at + removed, copy, at + added.length, parts.length - at - removed);
    return copy;
  }

  /**
   * Reports the elements outside the nodes that two versions share, so it costs as much as the
   * changes did. An element that has only moved can be reported as both old and new.
   */
  static void diff(
      Object before,
      Object after,
      Consumer<@Nullable Object> onOld,
      ObjIntConsumer<@Nullable Object> onNew) {
    Differences to = new Differences(onOld, onNew);
    Object[] olds = {before};
    Object[] news = {after};
    for (int taller = height(before) - height(after);
        taller != 0;
        taller -= Integer.signum(taller)) {
      olds = taller > 0 ? childrenOf(olds, 0, olds.length) : olds;
      news = taller < 0 ? childrenOf(news, 0, news.length) : news;
    }
    diffNodes(olds, news, 0, to);
  }

  private static int height(Object node) {
    return node instanceof Branch branch ? 1 + height(branch.children[0]) : 0;
  }

  @SuppressWarnings("ReferenceEquality")
  private static void diffNodes(Object[] olds, Object[] news, int start, Differences to) {
    boolean areLeaves = !((olds.length > 0 ? olds[0] : news[0]) instanceof Branch);
    int old = 0;
    int gap = 0;
    int index = start;
    int gapIndex = start;
    for (int next = 0; next <= news.length; next++) {
      int shared = next == news.length ? olds.length : indexOf(olds, old, news[next]);
      if (shared >= 0 && (shared > old || next > gap)) {
        Object[] oldParts = childrenOf(olds, old, shared);
        Object[] newParts = childrenOf(news, gap, next);
        if (areLeaves) {
          diffElements(oldParts, newParts, gapIndex, to);
        } else {
          diffNodes(oldParts, newParts, gapIndex, to);
        }
      }
      index += next < news.length ? size(news[next]) : 0;
      if (shared >= 0) {
        old = shared + 1;
        gap = next + 1;
        gapIndex = index;
      }
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static int indexOf(Object[] nodes, int from, Object node) {
    for (int i = from; i < Math.min(nodes.length, from + LOOKAHEAD); i++) {
      if (nodes[i] == node) {
        return i;
      }
    }
    return -1;
  }

  private static Object[] childrenOf(Object[] nodes, int from, int to) {
    return to - from == 1
        ? partsOf(nodes[from])
        : Arrays.stream(nodes, from, to)
            .flatMap(node -> Arrays.stream(partsOf(node)))
            .toArray();
  }

  @SuppressWarnings("ReferenceEquality")
  private static void diffElements(Object[] olds, Object[] news, int start, Differences to) {
    int oldEnd = olds.length;
    int newEnd = news.length;
    while (oldEnd > 0 && newEnd > 0 && olds[oldEnd - 1] == news[newEnd - 1]) {
      oldEnd--;
      newEnd--;
    }
    for (int i = 0; i < Math.max(oldEnd, newEnd); i++) {
      boolean isSame = i < oldEnd && i < newEnd && olds[i] == news[i];
      if (!isSame && i < oldEnd) {
        to.onOld.accept(olds[i]);
      }
      if (!isSame && i < newEnd) {
        to.onNew.accept(news[i], start + i);
      }
    }
  }
}
