// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A store whose content is a {@link Tree}: of elements for a list or a heap, and of {@link Pair}s
 * for a map or a set. So its whole version is one reference.
 */
@SuppressWarnings({"unchecked", "ReferenceEquality"})
sealed class TreeStore extends Store permits HeapStore {
  /** Size up to which a hash table needs no index. */
  private static final int UNINDEXED = 8;

  Object root = Tree.EMPTY;

  /** Number of changes that make an iterator fail. */
  int modCount;

  /** The root at the mark, or null. */
  private @Nullable Object marked;

  /** The comparator, or the index of a hash table from keys to pairs, or null. */
  private @Nullable Object lookup;

  TreeStore(Kind kind, @Nullable Comparator<?> comparator) {
    super(kind);
    lookup = comparator;
  }

  static TreeStore of(Kind kind, @Nullable Comparator<?> comparator) {
    return kind == Kind.HEAP ? new HeapStore(comparator) : new TreeStore(kind, comparator);
  }

  TreeStore fill(Object content) {
    Object[] all = (content instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) content)
        .toArray(new Object[0]);
    for (int i = 0; kind.hasPairs() && i < all.length; i++) {
      all[i] = kind.isMap() && all[i] instanceof Map.Entry<?, ?> entry
          ? new Pair(entry.getKey(), entry.getValue(), i)
          : new Pair(all[i], null, i);
    }
    root = Tree.of(all);
    return this;
  }

  @Override
  public Object view() {
    noteUse();
    return switch (kind) {
      case ARRAY_LIST -> new ListView<>(this);
      case LINKED_LIST, ARRAY_DEQUE -> new DequeView<>(this);
      case TREE_MAP -> new SortedView<>(this);
      case TREE_SET -> new SortedKeyView<>(new SortedView<>(this));
      case LINKED_MAP -> new LinkedMapView<>(this, false);
      default -> new LinkedSetView<>(new LinkedMapView<>(this, false));
    };
  }

  @Override
  public int size() {
    return Tree.size(root);
  }

  Object at(int index) {
    return Tree.get(root, index);
  }

  Pair pairAt(int index) {
    return (Pair) at(index);
  }

  void set(int index, @Nullable Object element) {
    // The key stays, and the application need not have seen it.
    noteWrite(null, kind.hasPairs() ? valueOf(element) : element);
    root = Tree.set(root, index, element);
    addToIndex(element);
  }

  /** Puts an element that the store has already, and that the application need not have seen. */
  void move(int index, Object element) {
    owner.beforeWrite(this);
    root = Tree.set(root, index, element);
  }

  void insert(int index, @Nullable Object element) {
    noteWrite(keyOf(element), valueOf(element));
    root = Tree.insert(root, index, element);
    modCount++;
    addToIndex(element);
  }

  void removeAt(int index) {
    owner.beforeWrite(this);
    removeFromIndex(hasIndex() ? at(index) : null);
    root = Tree.remove(root, index);
    modCount++;
  }

  /** Replaces the content by elements or pairs that it has had, or that the owner knows. */
  void reset(@Nullable Object[] elements) {
    owner.beforeWrite(this);
    root = Tree.of(elements);
    modCount++;
    dropIndex();
  }

  // Keys

  private boolean isSortedByComparator() {
    return kind.isSorted() || kind == Kind.HEAP;
  }

  @Nullable
  Comparator<Object> comparator() {
    return isSortedByComparator() ? (Comparator<Object>) lookup : null;
  }

  int compare(@Nullable Object one, @Nullable Object other) {
    return lookup == null
        ? ((Comparable<@Nullable Object>) requireNonNull(one)).compareTo(other)
        : ((Comparator<@Nullable Object>) lookup).compare(one, other);
  }

  /** Returns the position of a key, or the complement of the position at which it would go. */
  int find(@Nullable Object key) {
    if (!kind.isSorted()) {
      Pair pair = pairOf(key);
      return pair == null
          ? ~size()
          : Tree.search(root, other -> Integer.compare(pair.order(), ((Pair) other).order()));
    }
    copyIfForeign();
    if (lookup == null) {
      Comparable<@Nullable Object> wanted = (Comparable<@Nullable Object>) requireNonNull(key);
      return Tree.search(root, other -> wanted.compareTo(((Pair) other).key()));
    }
    return Tree.search(root, other -> compare(key, ((Pair) other).key()));
  }

  @Nullable
  Pair pairOf(@Nullable Object key) {
    if (kind.isSorted()) {
      int index = find(key);
      return index < 0 ? null : pairAt(index);
    }
    copyIfForeign();
    Pair pair = size() > UNINDEXED ? index().get(key) : scanFor(key);
    if (pair != null && pair.key() != null) {
      owner.onKeyFound(this, pair.key());
    }
    return pair;
  }

  private @Nullable Pair scanFor(@Nullable Object key) {
    for (int i = 0; i < size(); i++) {
      Pair pair = pairAt(i);
      if (key == pair.key()
          || (key != null
              && key.equals(pair.key())
              && key.hashCode() == Objects.hashCode(pair.key()))) {
        return pair;
      }
    }
    return null;
  }

  /** Replaces the objects by the owner's copies, before the application's code compares them. */
  void copyIfForeign() {
    if (owner.handsOutCopies()) {
      Owner copies = owner;
      owner = Owner.NONE;
      replaceAll(
          key -> key == null ? null : copies.handOutKey(this, key, -1),
          value -> value == null ? null : copies.handOutValue(this, null, value));
    }
  }

  private Map<@Nullable Object, Pair> index() {
    Map<@Nullable Object, Pair> keys = (Map<@Nullable Object, Pair>) lookup;
    if (keys == null) {
      keys = new HashMap<>(size() + size() / 3 + 1);
      for (Object pair : Tree.toArray(root)) {
        keys.put(((Pair) pair).key(), (Pair) pair);
      }
      owner.onIndexed(this);
      lookup = keys;
    }
    return keys;
  }

  private boolean hasIndex() {
    return lookup != null && !isSortedByComparator();
  }

  /** The store has no index meanwhile, because an overflow of the stack could leave it damaged. */
  private void addToIndex(@Nullable Object element) {
    if (hasIndex()) {
      Pair pair = (Pair) requireNonNull(element);
      Map<@Nullable Object, Pair> keys = index();
      lookup = null;
      keys.put(pair.key(), pair);
      lookup = keys;
    }
  }

  private void removeFromIndex(@Nullable Object pair) {
    if (hasIndex()) {
      Map<@Nullable Object, Pair> keys = index();
      lookup = null;
      // The index lacks the pair if its key has changed since it was added.
      lookup = keys.remove(keyOf(pair)) == pair ? keys : null;
    }
  }

  @Override
  public void dropIndex() {
    lookup = hasIndex() ? null : lookup;
  }

  /** Inserts a new key at a position, which for a hash table is one of its ends. */
  void insertPair(int index, @Nullable Object key, @Nullable Object value) {
    long order = 0;
    if (kind.isSorted() && size() == 0) {
      var _ = compare(key, key); // It throws for a key that cannot be compared.
    } else if (!kind.isSorted() && size() > 0) {
      order = index == 0 ? pairAt(0).order() - 1L : pairAt(index - 1).order() + 1L;
    }
    if (order == (int) order) {
      insert(index, new Pair(key, value, (int) order));
      return;
    }
    Object[] all = Tree.toArray(root);
    Arrays.setAll(all, i -> new Pair(((Pair) all[i]).key(), ((Pair) all[i]).value(), i));
    reset(all);
    insertPair(index, key, value);
  }

  // The owner's methods

  @Override
  public boolean hasNullKey() {
    return kind == Kind.LINKED_MAP && pairOf(null) != null;
  }

  @Override
  public void forEach(BiConsumer<@Nullable Object, @Nullable Object> action) {
    for (Cursor cursor = new Cursor(this, 0); cursor.index < size(); ) {
      Object element = cursor.read(cursor.index++);
      action.accept(keyOf(element), valueOf(element));
    }
  }

  @Override
  public void forSome(int count, BiConsumer<@Nullable Object, @Nullable Object> action) {
    for (long i = 0; i < count; i++) {
      Object element = at((int) (i * size() / count));
      action.accept(keyOf(element), valueOf(element));
    }
  }

  @Override
  public Object forIteration() {
    return kind.hasPairs() ? view() : new ListView<>(this);
  }

  @Override
  public void discard() {
    root = new Object();
  }

  private @Nullable Object keyOf(@Nullable Object element) {
    return kind.hasPairs()
        ? ((Pair) requireNonNull(element)).key()
        : kind.hasKeys() ? element : null;
  }

  private @Nullable Object valueOf(@Nullable Object element) {
    return kind.hasPairs()
        ? ((Pair) requireNonNull(element)).value()
        : kind.hasKeys() ? null : element;
  }

  private @Nullable Object with(
      @Nullable Object element, @Nullable Object key, @Nullable Object value) {
    if (key == keyOf(element) && value == valueOf(element)) {
      return element;
    }
    return element instanceof Pair pair && kind.hasPairs()
        ? new Pair(key, value, pair.order())
        : kind.hasKeys() ? key : value;
  }

  @Override
  public void replaceAll(
      UnaryOperator<@Nullable Object> keys, UnaryOperator<@Nullable Object> values) {
    @Nullable Object[] all = Tree.toArray(root);
    boolean hasChanged = false;
    for (int i = 0; i < all.length; i++) {
      Object element = all[i];
      all[i] = with(element, keys.apply(keyOf(element)), values.apply(valueOf(element)));
      hasChanged |= all[i] != element;
    }
    if (hasChanged) {
      int before = modCount;
      reset(all);
      modCount = before;
    }
  }

  @Override
  public void replace(Added added, Object value) {
    Object element = at(added.index());
    if (added.isKey() && hasIndex()) {
      index().remove(keyOf(element));
    }
    set(
        added.index(),
        added.isKey()
            ? with(element, value, valueOf(element))
            : with(element, keyOf(element), value));
  }

  @Override
  public void mark() {
    marked = isMarked() ? marked : root;
  }

  @Override
  public boolean isMarked() {
    return marked != null;
  }

  @Override
  public int markedSize() {
    return Tree.size(requireNonNull(marked));
  }

  @Override
  public Changes changes() {
    List<Added> added = new ArrayList<>();
    List<Removed> removed = new ArrayList<>();
    boolean hasValues = kind.isMap() || !kind.hasKeys();
    diff(
        element -> {
          if (kind.hasKeys()) {
            removed.add(new Removed(keyOf(element), true));
          }
          if (hasValues) {
            removed.add(new Removed(valueOf(element), false));
          }
        },
        (element, index) -> {
          if (kind.hasKeys()) {
            added.add(new Added(keyOf(element), true, keyOf(element), index));
          }
          if (hasValues) {
            added.add(
                new Added(valueOf(element), false, kind.isMap() ? keyOf(element) : element, index));
          }
        });
    return withoutMoves(added, removed);
  }

  @Override
  public boolean differsFromMark(BiPredicate<@Nullable Object, @Nullable Object> isEqual) {
    Object before = requireNonNull(marked);
    boolean[] differs = {Tree.size(before) != size()};
    diff(old -> {}, (element, index) -> {
      Object old = differs[0] ? null : Tree.get(before, index);
      differs[0] = differs[0]
          || !isEqual.test(keyOf(old), keyOf(element))
          || !isEqual.test(valueOf(old), valueOf(element));
    });
    return differs[0];
  }

  private void diff(Consumer<@Nullable Object> onOld, ObjIntConsumer<@Nullable Object> onNew) {
    Tree.diff(marked == null ? root : marked, root, onOld, onNew);
  }

  @Override
  public void commit() {
    marked = null;
  }

  @Override
  public void beginRollback() {
    if (hasIndex()) {
      diff(old -> {}, (pair, index) -> removeFromIndex(pair));
    }
  }

  @Override
  public void endRollback() {
    if (hasIndex()) {
      diff(this::addToIndex, (pair, index) -> {});
    }
    root = requireNonNull(marked);
    marked = null;
    modCount++;
    if (hasIndex() && index().size() != size()) {
      dropIndex();
    }
  }

  @Override
  public boolean fits(Object key, int index) {
    boolean isThere = index >= 0 && index < size() && keyOf(at(index)) == key;
    if (kind == Kind.HEAP) {
      return !isThere || isHeapAround(index);
    } else if (!kind.isSorted()) {
      return hasOneEntryFor(key);
    }
    int at = isThere ? index : find(key);
    if (at < 0 || keyOf(at(at)) != key) {
      // The key has changed so that no search finds it.
      return IntStream.range(1, size()).allMatch(i -> isOrdered(i - 1, i, -1));
    }
    return isOrdered(at - 1, at, -1) && isOrdered(at, at + 1, -1);
  }

  @Override
  public boolean isHeap(boolean isWhole) {
    if (isWhole) {
      return IntStream.range(1, size()).allMatch(i -> isOrdered((i - 1) / 2, i, 0));
    }
    boolean[] isHeap = {true};
    diff(old -> {}, (element, index) -> isHeap[0] = isHeap[0] && isHeapAround(index));
    return isHeap[0];
  }

  private boolean isHeapAround(int index) {
    return isOrdered((index - 1) / 2, index, 0)
        && isOrdered(index, 2 * index + 1, 0)
        && isOrdered(index, 2 * index + 2, 0);
  }

  private boolean isOrdered(int first, int second, int most) {
    return first < 0 || second >= size() || compare(keyOf(at(first)), keyOf(at(second))) <= most;
  }

  private boolean hasOneEntryFor(Object key) {
    Pair pair = pairOf(key);
    if (size() > UNINDEXED && pair != null && pair.key() == key) {
      return true;
    }
    dropIndex();
    boolean areDistinct = index().size() == size();
    lookup = size() > UNINDEXED ? lookup : null;
    return areDistinct;
  }

  @Override
  public Store fork(Owner owner) {
    TreeStore copy = of(kind, comparator());
    copy.root = root;
    copy.owner = owner;
    return copy;
  }

  @Override
  public boolean isUnchangedForkOf(Store original) {
    return original instanceof TreeStore other && other.root == root;
  }

  @Override
  public Store excerpt(Collection<@Nullable Object> keys, Owner owner) {
    TreeStore copy = of(kind, comparator());
    if (kind.hasPairs()) {
      copy.root = Tree.of(keys.stream()
          .mapToInt(this::find)
          .filter(index -> index >= 0)
          .sorted()
          .distinct()
          .mapToObj(this::at)
          .toArray());
    } else {
      ((Collection<@Nullable Object>) copy.view()).addAll(keys);
    }
    copy.owner = owner;
    return copy;
  }
}
