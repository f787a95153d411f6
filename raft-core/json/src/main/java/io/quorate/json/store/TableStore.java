// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static java.util.Objects.requireNonNull;

import io.quorate.Changes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A store around a hash table of the JDK, which logs its changes. A transient field needs the order
 * of that very table, and a {@code ConcurrentHashMap} has views that no subclass can replace.
 */
@SuppressWarnings({"unchecked", "ReferenceEquality"})
final class TableStore extends Store {
  private static final Object ABSENT = new Object();

  /** A key with its value before a change, or {@link #ABSENT}. */
  private record Write(@Nullable Object key, @Nullable Object old) {}

  /** A map or a set, or the pairs of a fork that nobody has used yet. */
  private Object table;

  /** The changes since the mark, or null without one. */
  private @Nullable List<Write> log;

  /** The whole content at the mark, once the application has got the table itself. */
  private @Nullable List<Write> whole;

  private int markedSize;

  /** Whether the order depends only on the keys, and not on how the table has grown. */
  private boolean isCanonical;

  /** Whether a view of the table may outlive its call, so that the table must stay. */
  private boolean isPinned;

  TableStore(Kind kind, Object table) {
    super(kind);
    this.table = table;
  }

  static Object newTable(Kind kind) {
    return kind == Kind.HASH_SET
        ? new HashSet<>()
        : kind == Kind.HASH_MAP ? new HashMap<>() : new ConcurrentHashMap<>();
  }

  static TableStore around(Kind kind, Object content) {
    return new TableStore(kind, content.getClass() == kind.type ? content : copyOf(kind, content));
  }

  private static Object copyOf(Kind kind, Object content) {
    Object copy = newTable(kind);
    if (content instanceof Map<?, ?> map) {
      map.forEach(((Map<Object, Object>) copy)::put);
    } else {
      ((Set<Object>) copy).addAll((Collection<?>) content);
    }
    return copy;
  }

  @Override
  public Object view() {
    noteUse();
    if (table instanceof Pair[]) {
      Owner copies = owner;
      owner = Owner.NONE;
      Object copy = kind == Kind.HASH_SET ? new LinkedHashSet<>() : newTable(kind);
      forEach((key, value) -> put(
          copy,
          key == null ? null : copies.handOutKey(this, key, -1),
          value == null ? null : copies.handOutValue(this, key, value)));
      table = copy;
    }
    return kind.isMap() ? new TableMapView<>(this) : new TableSetView<>(this);
  }

  <K, V> Map<K, V> map() {
    return (Map<K, V>) table;
  }

  <K> Set<K> keys() {
    return table instanceof Map ? this.<K, Object>map().keySet() : (Set<K>) table;
  }

  private static void put(Object table, @Nullable Object key, @Nullable Object value) {
    if (table instanceof Map) {
      ((Map<@Nullable Object, @Nullable Object>) table).put(key, value);
    } else {
      ((Set<@Nullable Object>) table).add(key);
    }
  }

  private @Nullable Object valueOf(@Nullable Object key) {
    return !keys().contains(key) ? ABSENT : kind.isMap() ? map().get(key) : null;
  }

  /** Logs the present value of a key, which the application is about to change. */
  void beforeWrite(@Nullable Object key) {
    Object old = valueOf(key);
    owner.beforeWrite(this);
    isCanonical = false;
    if (log != null && whole == null) {
      log.add(new Write(old == ABSENT ? key : storedKey(key), old));
    }
  }

  /** Returns the table's own key, which can differ from an equal one in fields beside its id. */
  private @Nullable Object storedKey(@Nullable Object key) {
    if (key == null || key instanceof String || key instanceof Number) {
      return key;
    }
    Probe probe = new Probe(key);
    return keys().contains(probe) ? probe.found : key;
  }

  /** A hash table calls {@code equals} of the key that it looks for, with each candidate. */
  private static final class Probe {
    private final Object key;
    private @Nullable Object found;

    Probe(Object key) {
      this.key = key;
    }

    @Override
    public boolean equals(@Nullable Object candidate) {
      found = candidate;
      return key.equals(candidate);
    }

    @Override
    public int hashCode() {
      return key.hashCode();
    }
  }

  /**
   * Gives the table an order that a restored one has too, before the application sees its order.
   */
  void beforeIteration() {
    Map<?, ?> sorted = kind != Kind.CONCURRENT_MAP || isCanonical || isPinned || whole != null
        ? null
        : owner.sorted(map());
    if (sorted != null) {
      owner.beforeWrite(this);
      table = copyOf(kind, sorted);
      isCanonical = true;
    }
  }

  /** Returns the table for a method that no view has, which may read and change everything. */
  Object expose() {
    beforeIteration();
    owner.beforeWrite(this);
    isPinned |= log == null;
    if (log != null && whole == null) {
      Map<@Nullable Object, Write> marked = new LinkedHashMap<>();
      forEach((key, value) -> marked.put(keyOut(key, -1), new Write(key, valueOut(key, value))));
      marked.putAll(firstWrites());
      whole = marked.values().stream().filter(each -> each.old != ABSENT).toList();
      isCanonical = false;
    }
    return table;
  }

  private Map<@Nullable Object, Write> firstWrites() {
    Map<@Nullable Object, Write> firsts = new LinkedHashMap<>();
    requireNonNull(log).forEach(write -> firsts.putIfAbsent(write.key, write));
    return firsts;
  }

  @Override
  public int size() {
    return table instanceof Pair[] pairs ? pairs.length : keys().size();
  }

  @Override
  public boolean hasNullKey() {
    return kind == Kind.HASH_MAP && map().containsKey(null);
  }

  @Override
  public void forEach(BiConsumer<@Nullable Object, @Nullable Object> action) {
    if (table instanceof Pair[] pairs) {
      Arrays.stream(pairs).forEach(pair -> action.accept(pair.key(), pair.value()));
    } else if (kind.isMap()) {
      map().forEach(action);
    } else {
      keys().forEach(key -> action.accept(key, null));
    }
  }

  @Override
  public void forSome(int count, BiConsumer<@Nullable Object, @Nullable Object> action) {
    keys().stream().limit(count).forEach(key -> action.accept(key, valueOf(key)));
  }

  @Override
  public Object forIteration() {
    TreeStore inOrder = new TreeStore(kind.isMap() ? Kind.LINKED_MAP : Kind.LINKED_SET, null);
    inOrder.root = Tree.of(Arrays.copyOf((Pair[]) table, size(), Object[].class));
    return inOrder.view();
  }

  @Override
  public void discard() {
    table = new Object();
  }

  @Override
  public void replaceAll(
      UnaryOperator<@Nullable Object> keys, UnaryOperator<@Nullable Object> values) {
    if (kind.isMap()) {
      owner.beforeWrite(this);
      map().replaceAll((key, value) -> values.apply(value));
    }
  }

  @Override
  public void replace(Added added, Object value) {
    if (!added.isKey()) {
      map().replace(added.key(), value);
    }
  }

  @Override
  public void mark() {
    if (log == null) {
      markedSize = size();
      log = new ArrayList<>();
    }
  }

  @Override
  public boolean isMarked() {
    return log != null;
  }

  @Override
  public int markedSize() {
    return markedSize;
  }

  @Override
  public Changes changes() {
    List<Added> added = new ArrayList<>();
    List<Removed> removed = new ArrayList<>();
    BiConsumer<@Nullable Object, @Nullable Object> add = (key, value) -> {
      added.add(new Added(key, true, key, -1));
      added.add(new Added(value, false, key, -1));
    };
    if (whole != null) {
      forEach(add);
    }
    for (Write write :
        whole != null ? whole : log != null ? firstWrites().values() : List.<Write>of()) {
      if (write.old != ABSENT) {
        removed.add(new Removed(write.key, true));
        removed.add(new Removed(write.old, false));
      }
      if (whole == null && valueOf(write.key) != ABSENT) {
        add.accept(write.key, valueOf(write.key));
      }
    }
    return withoutMoves(added, removed);
  }

  @Override
  public boolean differsFromMark(BiPredicate<@Nullable Object, @Nullable Object> isEqual) {
    return markedSize != size()
        || (whole != null ? whole : firstWrites().values())
            .stream().anyMatch(write -> !isEqual.test(write.old, valueOf(write.key)));
  }

  @Override
  public void commit() {
    log = null;
    whole = null;
  }

  @Override
  public void beginRollback() {
    if (whole != null) {
      keys().clear();
      return;
    }
    for (Write write : requireNonNull(log)) {
      if (write.old == ABSENT) {
        keys().remove(write.key);
      }
    }
  }

  @Override
  public void endRollback() {
    // A key that was removed, changed and added again has its earlier hash code only now.
    for (Write write : whole != null ? whole : firstWrites().values()) {
      if (write.old != ABSENT) {
        put(table, write.key, write.old);
      }
    }
    isCanonical = false;
    commit();
  }

  @Override
  public boolean fits(Object key, int index) {
    return keys().contains(key);
  }

  /** The fork has only an array at first, so that it runs no code of the application. */
  @Override
  public Store fork(Owner owner) {
    List<Pair> pairs = new ArrayList<>(size());
    forEach((key, value) -> pairs.add(new Pair(key, value, 0)));
    TableStore copy = new TableStore(kind, pairs.toArray(Pair[]::new));
    copy.owner = owner;
    return copy;
  }

  @Override
  public boolean isUnchangedForkOf(Store original) {
    return table instanceof Pair[];
  }

  @Override
  public Store excerpt(Collection<@Nullable Object> keys, Owner owner) {
    TableStore copy = new TableStore(
        kind,
        keys.stream()
            .filter(keys()::contains)
            .map(key -> new Pair(key, valueOf(key), 0))
            .toArray(Pair[]::new));
    copy.owner = owner;
    return copy;
  }
}
