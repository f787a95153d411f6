// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.format.mapper.Mappers;
import io.quorate.json.store.Kind;
import io.quorate.json.store.Store;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The holder of each stored object that lies in a key, or in an object whose constructor checks it.
 * A transient index leads a call straight to such an object, past the holders that must bear its
 * change.
 *
 * <p>A link may outlive its holder's place in the state, so a verdict must confirm that place.
 */
@SuppressWarnings("IdentityHashMapUsage") // Most calls need no table.
final class Parents {
  /**
   * The holder of an object, which it refers to.
   *
   * <p>The reference is weak, because the holder would keep its own entry alive.
   */
  static final class Link extends WeakReference<Object> {
    final Form form;
    final boolean isKey;

    Link(Object holder, Form form, boolean isKey) {
      super(holder);
      this.form = form;
      this.isKey = isKey;
    }
  }

  /** By the object, or by its store if it is a tracked collection. */
  private final WeakIdentityMap<Link> links = new WeakIdentityMap<>();

  /** What the present call has reached. */
  private Set<Object> reached = Set.of();

  /** A copy of each element of a heap among those, from before any change. */
  private Map<Object, Object> before = Map.of();

  /** Walks through a whole state. */
  Parents(Place root, Object state) {
    Form form = root.formOf(state);
    form.forEachStored(state, (where, part) -> add(state, form, where, part, _ -> false, 0));
  }

  @Nullable
  Link of(Object node) {
    return links.get(node);
  }

  /**
   * Notes the new holder of a value.
   *
   * @param isOld whether an object has been stored before, and so needs no walk if it only moves
   */
  void add(Object holder, Form of, Place place, Object value, Predicate<Object> isOld, int depth) {
    Form form = place.isImmutable ? null : place.formOf(value);
    if (form == null || form.isValue || form.isConstant() || depth > 2 * Mappers.MAX_DEPTH) {
      return;
    }
    Object node = References.keyOf(value);
    boolean isKey = of.isKey(place);
    boolean isLinked = isKey || of.checksParts || links.get(holder) != null;
    boolean wasLinked = links.remove(node);
    if (isLinked) {
      links.put(node, new Link(holder, of, isKey));
    }
    // An object with an identity may be part of a cycle, and has no one holder.
    if (form.layout().hasIdentity) {
      links.remove(node);
    } else if (isLinked != wasLinked || !isOld.test(node)) {
      form.forEachStored(value, (where, part) -> add(node, form, where, part, isOld, depth + 1));
    }
  }

  /** Notes that a value has left its holder. */
  void remove(Object value) {
    links.remove(References.keyOf(value));
  }

  /** Remembers the keys that enclose an object or a store, before the call can change it. */
  void onReached(Object first, KeyHashes hashes) {
    Object node = first;
    for (Link link = links.get(node); link != null; link = links.get(node)) {
      if (reached.isEmpty()) {
        reached = Collections.newSetFromMap(new IdentityHashMap<>(4));
        before = new IdentityHashMap<>(4);
      }
      Object holder = link.get();
      if (holder == null || !reached.add(node)) {
        return;
      } else if (link.isKey && holder instanceof Store store && !(node instanceof Store)) {
        if (store.kind() == Kind.HEAP) {
          before.put(node, new Copier().copy(node));
        } else if (store.kind().isHashed()) {
          hashes.onReached(store, node);
        }
      }
      node = holder;
    }
  }

  /** Returns whether a key that may have changed still fits its place in a store. */
  @SuppressWarnings("unchecked")
  boolean fits(Object key, Store store) {
    Object earlier = before.isEmpty() ? null : before.get(key);
    if (store.kind() == Kind.HEAP) {
      // Only a search of the whole heap would find the position of the key.
      return (earlier instanceof Comparable && ((Comparable<Object>) earlier).compareTo(key) == 0)
          || store.isHeap(/* isWhole= */ true);
    }
    return store.fits(key, -1);
  }

  /** Forgets the present call. */
  void endCall() {
    reached = Set.of();
    before = Map.of();
  }
}
