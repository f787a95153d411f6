// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.format.CollectionBehaviour;
import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.JdkValues;
import io.quorate.json.format.mapper.Mappers;
import io.quorate.json.store.Store;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The plain collections that must not be replaced by tracked ones, because a view, a wrapper or a
 * lambda refers to them. They stay right, because a transaction saves them whole.
 */
final class Pins {
  private final Places places;
  private final Predicate<Object> isOld;
  private final Set<Object> pinned = Collections.newSetFromMap(new IdentityHashMap<>(4));
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(4));

  /** Whether there is a view of the JDK, which does not tell the collection behind it. */
  private final Set<Object> indexed = Collections.newSetFromMap(new IdentityHashMap<>(4));

  private boolean hasView;

  Pins(Places places, Predicate<Object> isOld) {
    this.places = places;
    this.isOld = isOld;
  }

  /** Returns whether a collection in this place must stay. */
  boolean contains(Place place, Object collection) {
    return (hasView && !place.isStored()) || (!pinned.isEmpty() && pinned.contains(collection));
  }

  /** Returns whether anything but the stored state may refer to a new object. */
  boolean mayBeIndexed(Object value) {
    return places.hasNestedTransients || places.hasForeignHolders || indexed.contains(value);
  }

  /** Looks for views in a new value, at any depth. */
  void scan(Place place, @Nullable Object value, int depth) {
    if (value == null
        || place.isImmutable
        || depth > 2 * Mappers.MAX_DEPTH
        || places.outsiders.contains(value)) {
      return;
    }
    Form form = place.formOf(value);
    if (!place.isStored() && !form.isValue) {
      indexed.add(value);
      places.hasIndexes |= !(value instanceof Collection || value instanceof Map);
    }
    if (form.isValue
        || isOld.test(value)
        || (!place.isStored() && places.likelyFormOf(value) != form)) {
      return;
    } else if (form.isWrapper || isViewOfPlain(value)) {
      Object inner = form.isWrapper ? CollectionUnwrapper.unwrap(value).collection() : value;
      if (!place.isStored()) {
        pinned.add(inner);
        hasView |= isViewOfPlain(inner);
      }
      return;
    } else if ((!place.isStored() || form.layout().hasIdentity || depth > 50) && !seen.add(value)) {
      return;
    }
    Store store = Store.of(value);
    if (store != null) {
      if (!form.keys.isImmutable || !form.values.isImmutable) {
        store.forEach((key, element) -> {
          scan(form.keys, key, depth + 1);
          scan(form.values, element, depth + 1);
        });
      }
      return;
    }
    @Nullable Object[] parts = form.shape.read(value);
    boolean pinsParts = form.type.isHidden() || form.type.isAnonymousClass();
    for (int i = 0; i < form.shape.childrenOf(parts); i++) {
      Object part = parts[i];
      pinsParts |= part != null
          && i < form.shape.fields.length
          && !form.placeOf(i).isStored()
          && isViewOfPlain(part);
      scan(form.placeOf(i), part, depth + 1);
    }
    if (pinsParts) {
      pinned.addAll(Arrays.asList(parts));
    }
  }

  /** Returns whether an object is a view that may show a collection which is not tracked. */
  private static boolean isViewOfPlain(Object value) {
    Class<?> type = value.getClass();
    return (value instanceof Collection || value instanceof Map)
        && JdkValues.isOfJdk(type)
        && !Store.isOwn(type)
        && type.getEnclosingClass() != null
        && type.getEnclosingClass() != AbstractList.class
        && type.getEnclosingClass() != Arrays.class
        && (!CollectionBehaviour.isUnmodifiable(type)
            && !CollectionUnwrapper.isWrapper(type)
            && !CollectionUnwrapper.isSetFromMap(type))
        && !(value instanceof ConcurrentHashMap.KeySetView<?, ?>);
  }
}
