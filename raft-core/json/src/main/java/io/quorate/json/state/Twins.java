// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.PathWalk;
import io.quorate.json.format.Reading;
import io.quorate.json.store.Store;
import java.lang.reflect.Array;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The mutable objects and collections of one state that plain Java would have as one. A value in
 * two places gets a copy in each, and the parts of those copies are <em>twins</em>. No command sees
 * the difference unless one of them changes.
 *
 * <p>A twin that has left the state stays in its group, because an index may still refer to it.
 * Only the applying thread changes anything here.
 */
@SuppressWarnings("ReferenceEquality")
final class Twins {
  /** The copies of one object. */
  static final class Group {
    /** Number of its twins that are stored. */
    int stored;

    /** Whether the last stored twin has changed, so that the others show an earlier content. */
    boolean isOutdated;
  }

  /** What is known about an object that has had a twin. */
  static final class Twin {
    /** Null once the object has changed. */
    @Nullable
    Group group;

    boolean isStored;
  }

  /** A value that a commit has copied for a further place. */
  record Copy(Place place, Object original, Object copy) {}

  private final List<Frozen<?>> frozen;

  /** The twins that are no stores. A store refers to its own. */
  private final WeakIdentityMap<Twin> objects = new WeakIdentityMap<>();

  private volatile boolean hasObjects;
  private boolean hasAny;

  /** Number of the groups with at least two stored twins. */
  private int shared;

  Twins(List<Frozen<?>> frozen) {
    this.frozen = frozen;
  }

  /** Returns whether this state has ever had a twin. */
  boolean hasAny() {
    return hasAny;
  }

  /** Returns whether two twins of any group are stored. */
  boolean areShared() {
    return shared > 0;
  }

  /** Returns what can change in an object: its store, or the object itself. Otherwise null. */
  static @Nullable Object nodeOf(Object value) {
    Shape shape = Shape.of(value);
    if (!shape.isMutable || (value.getClass().isArray() && Array.getLength(value) == 0)) {
      return null;
    }
    return References.keyOf(
        CollectionUnwrapper.isWrapper(value.getClass())
            ? CollectionUnwrapper.unwrap(value).collection()
            : value);
  }

  /** Returns the entry of a store or an object, or null. Any thread may call it. */
  @Nullable
  Twin of(@Nullable Object node) {
    if (node instanceof Store store) {
      return (Twin) store.twin;
    } else if (node == null || !hasObjects) {
      return null;
    }
    synchronized (objects) {
      return objects.get(node);
    }
  }

  /** Returns the group of a store or an object, or null. */
  @Nullable
  Group groupOf(@Nullable Object node) {
    Twin twin = of(node);
    return twin == null ? null : twin.group;
  }

  /** Makes a stored object or store a twin of the others in a group. */
  void join(Object node, Group group) {
    Twin known = of(node);
    Twin twin = known != null ? known : new Twin();
    onGone(twin);
    setGroup(twin, group);
    twin.isStored = true;
    shared += ++group.stored == 2 ? 1 : 0;
    hasAny = true;
    if (node instanceof Store store) {
      store.twin = twin;
    } else if (known == null) {
      synchronized (objects) {
        objects.put(node, twin);
      }
      hasObjects = true;
    }
  }

  /** Notes that a twin has left the state. */
  void onGone(Twin twin) {
    if (twin.isStored && twin.group != null) {
      shared -= twin.group.stored-- == 2 ? 1 : 0;
    }
    twin.isStored = false;
  }

  /** Notes that a twin has changed, and so is an object of its own from now on. */
  void onChanged(Twin twin) {
    onGone(twin);
    if (twin.group != null) {
      twin.group.isOutdated = twin.group.stored == 0;
      setGroup(twin, null);
    }
  }

  /** Notes that a commit has put an equal object in the place of another one. */
  void onReplaced(Object old, Object replacement) {
    Twin twin = old == replacement ? null : of(nodeOf(old));
    Object node = twin == null ? null : nodeOf(replacement);
    if (twin != null && twin.group != null && node != null) {
      join(node, twin.group);
      onGone(twin);
    }
  }

  private void setGroup(Twin twin, @Nullable Group group) {
    frozen.forEach(each -> each.keep(twin, new Object[] {twin.group}));
    twin.group = group;
  }

  /** Makes twins of the parts of the values that one commit has copied. */
  void add(List<Copy> copies) {
    IdentityHashMap<Object, Object> originals = new IdentityHashMap<>();
    for (Copy each : copies) {
      Map<Long, Object> byPath = new HashMap<>();
      PathWalk.forEach(each.place.type(), each.original, Reading.DIRECT, (part, path) -> {
        byPath.put(path, part);
      });
      PathWalk.forEach(each.place.type(), each.copy, Reading.DIRECT, (part, path) -> {
        Object node = nodeOf(part);
        Object original = byPath.containsKey(path) ? nodeOf(byPath.get(path)) : null;
        if (node != null && original != null && node != original) {
          originals.put(node, original);
        }
      });
    }
    originals.forEach((node, source) -> {
      Object first = source;
      while (originals.containsKey(first)) { // The original may itself be a part of a copy.
        first = originals.get(first);
      }
      Group group = groupOf(first);
      if (group == null) {
        group = new Group();
        join(first, group);
      }
      join(node, group);
    });
  }
}
