// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.CollectionBehaviour;
import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.Layout;
import io.quorate.json.format.NewValues;
import io.quorate.json.format.Reflection;
import io.quorate.json.format.mapper.Mappers;
import io.quorate.json.format.mapper.TrackedInstances;
import io.quorate.json.store.Kind;
import io.quorate.json.store.Owner;
import io.quorate.json.store.Store;
import io.quorate.json.store.Tracked;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes values part of the state: it replaces their collections by tracked ones. A stored
 * collection also gets the class and the order that a restore would give it, and a shared value
 * gets a copy in each further place.
 *
 * <p>A new object is stored as a copy, because it may come from the settings or a static field. It
 * keeps its identity if an index may refer to it. A record is built anew, and every reference to it
 * among the new values is replaced.
 */
@SuppressWarnings("ReferenceEquality")
final class Adoption {
  private final Places places;
  private final Journal journal;
  private final Pins pins;

  /** The counts of a commit, or null for a whole state, which has no record to build anew. */
  private final @Nullable References references;

  /** What each object has become. A whole state is a tree, so it needs only a few entries. */
  private final IdentityHashMap<Object, Object> adopted = new IdentityHashMap<>(4);

  /** The replaced objects whose holders have not yet taken the replacements. */
  private final List<Object> offered = new ArrayList<>(0);

  /** The work for the transient fields, which must find the stored values converted. */
  private final Deque<Runnable> later = new ArrayDeque<>(0);

  /** Gets each collection in a transient field, with its replacement. It may refuse that. */
  BiPredicate<Object, Object> onTransientField = (plain, tracked) -> true;

  /** The values that have got a copy in a further place. */
  final List<Twins.Copy> copies = new ArrayList<>(0);

  /** Whether a part of a stored object has been replaced. */
  boolean hasConvertedStored;

  /**
   * Whether the present value lies in a collection that can have objects which no call has saved.
   */
  private boolean mayBeOld;

  /** Whether the present value is part of a key, whose hash may be that of its identity. */
  private boolean isInKey;

  Adoption(Places places, Pins pins, @Nullable References references) {
    this.places = places;
    this.pins = pins;
    this.references = references;
    journal = places.journal;
  }

  private static boolean converts(Place place) {
    return place.isStored();
  }

  /** Adopts the values of the transient fields that the stored values have had. */
  void finish() {
    while (!later.isEmpty()) {
      later.pop().run();
    }
  }

  /** Returns what a place must have instead of a value, which is mostly the value itself. */
  @Nullable
  Object adopt(Place place, @Nullable Object value, int depth) {
    if (value == null || place.isImmutable || depth > Mappers.MAX_DEPTH) {
      return value;
    } else if (place.formOf(value).isValue) {
      noteIfContainer(place, value);
      return value;
    } else if (places.outsiders.contains(value)) {
      return converts(place) ? copy(place, value, depth) : value;
    }
    boolean needsCopy = references != null && converts(place) && references.needsCopy(value);
    Object result = needsCopy && journal.isOld(value) ? value : adoptOnce(place, value, depth);
    if (needsCopy) {
      Object copy = copy(place, result, depth);
      copies.add(new Twins.Copy(place, result, copy));
      return copy;
    } else if (!place.isStored()) {
      Form owner = journal.formOf(Store.of(result));
      places.hasIndexes |= owner == null || owner.place.isStored();
    }
    return result;
  }

  /** Shows each object that has been replaced, with its replacement. */
  void forEachAdopted(BiConsumer<Object, Object> action) {
    adopted.forEach(action);
  }

  /** Works like {@link #adopt} for the key of a map, or the element of a set. */
  @Nullable
  Object adoptKey(Place place, @Nullable Object key, int depth) {
    boolean wasInKey = isInKey;
    isInKey = true;
    Object result = adopt(place, key, depth);
    isInKey = wasInKey;
    return result;
  }

  private void noteIfContainer(Place place, Object value) {
    if (place.isStored() && (value instanceof Collection || value instanceof Map)) {
      var _ = places.canFreeze(CollectionUnwrapper.innermost(value));
    }
  }

  private Object copy(Place place, Object value, int depth) {
    Object copy;
    try {
      copy = place.role == Place.Role.CHECKED
          ? NewValues.copyOf(place.type(), value)
          : requireNonNull(new Copier().copy(value));
    } catch (IOException | RuntimeException _) {
      return value; // Only a timer gets here, because a command has been checked.
    }
    return adoptOnce(place, copy, depth);
  }

  private Object adoptOnce(Place place, Object value, int depth) {
    Form form = place.formOf(value);
    // Each place gets its own conversion of an unmodifiable list, but an index may refer to one.
    boolean isConstant = form.shape.contents != null && !form.shape.isMutable;
    Object known = adopted.isEmpty() || (isConstant && converts(place)) ? null : adopted.get(value);
    if (known != null) {
      return known;
    }
    boolean isRemembered =
        !isConstant && (references != null || !place.isStored() || form.layout().hasIdentity);
    if (isRemembered) {
      adopted.put(value, value);
    }
    boolean wasOld = mayBeOld;
    mayBeOld |=
        (value instanceof Collection || value instanceof Map) && Kind.of(value.getClass()) == null;
    Object result =
        value instanceof Tracked ? ofTracked(form, value, depth) : ofPlain(form, value, depth);
    mayBeOld = wasOld;
    if (result != value && !isConstant) {
      adopted.put(value, result);
      if (references != null || places.hasTransients()) {
        offered.add(value);
      }
    }
    return result;
  }

  private Object ofTracked(Form form, Object shell, int depth) {
    Store store = Store.of(shell);
    Form before = journal.formOf(store);
    if (store == null || (before == null && store.owner() != Owner.NONE)) {
      // It is a range of a set, or belongs to another state.
      return converts(form.place) || store != null ? ofPlain(form, shell, depth) : shell;
    } else if (before != null && !form.place.isStored()) {
      if (references == null && !before.place.isStored()) {
        attach(store, before, depth); // A setup may have filled it.
      }
      return shell;
    } else if (before != null
        && converts(form.place)
        && (!before.place.isStored() || kindOf(form, shell) != store.kind())) {
      return ofPlain(form, shell, depth);
    }
    boolean isSettled = references != null
        && before != null
        && before.place.isLike(form.place)
        && (store.depth == depth + 1 || !form.place.isRecursive());
    if (before != null) {
      journal.beforeMove(store);
    }
    if (isSettled) {
      store.setOwner(form);
    } else {
      attach(store, form, depth);
    }
    return shell;
  }

  private void attach(Store store, Form form, int depth) {
    store.depth = depth + 1;
    if (!form.keys.isImmutable || !form.values.isImmutable) {
      store.replaceAll(
          key -> adoptKey(form.keys, key, depth + 1),
          value -> adopt(form.values, value, depth + 1));
    }
    store.setOwner(form);
  }

  private Object ofPlain(Form form, Object value, int depth) {
    Place place = form.place;
    Journal.Saved old = references == null ? null : journal.firstOf(value);
    boolean isContainer = value instanceof Collection || value instanceof Map;
    if (!place.isStored() && (old != null || places.likelyFormOf(value) != form)) {
      return value;
    } else if (isContainer && (old == null || converts(place)) && !pins.contains(place, value)) {
      Object converted = convert(form, value, depth);
      if (converted != null) {

        return converted;
      }
    } else if (old != null
        && !isContainer
        && (!converts(place)
            || (!old.isDoubtful() && old.form().place.isLike(place) && !place.isRecursive()))) {
      return value;
    }
    return ofParts(form, value, depth);
  }

  /** Returns the kind that a collection gets in its place, or null if it stays as it is. */
  private @Nullable Kind kindOf(Form form, Object collection) {
    return Kind.of(classOf(form, collection));
  }

  private Class<?> classOf(Form form, Object collection) {
    Class<?> own = collection instanceof Tracked ? form.type.getSuperclass() : form.type;
    if (!converts(form.place)) {
      return CollectionBehaviour.hasAccessOrder(collection) ? Object.class : own;
    }
    Class<?> restored = NewValues.restoredClassOf(form.place.type(), collection);
    return restored != null
        ? restored
        : CollectionBehaviour.hasAccessOrder(collection)
            ? Object.class
            : TrackedInstances.classFor(own);
  }

  private @Nullable Object convert(Form form, Object collection, int depth) {
    Class<?> type = classOf(form, collection);
    Kind kind = Kind.of(type);
    Object content = collection;
    if (converts(form.place)
        && type != ConcurrentHashMap.class
        && CollectionBehaviour.isHashTable(collection)
        && (kind != null || type != form.type)) {
      content = sorted(form, collection);
    }
    if (kind == null) {
      // This JDK has no shell for the class, or the class has no kind.
      Object plain = converts(form.place) && type != form.type && type != Object.class
          ? form.place.type().createEmpty(collection instanceof Map)
          : null;
      return plain == null || plain.getClass() != type
          ? null
          : ofParts(
              form.place.formOf(plain), Contents.fill(plain, Contents.elementsOf(content)), depth);
    }
    Comparator<?> order = kind == Kind.TREE_MAP || kind == Kind.TREE_SET || kind == Kind.HEAP
        ? CollectionBehaviour.comparatorOf(collection)
        : null;
    if (kind.isTable() && converts(form.place)) {
      content = new LinkedHashMap<>((Map<?, ?>) collection); // Others may still have the original.
    }
    Store store = Store.of(
        kind,
        content,
        converts(form.place) && Comparator.naturalOrder().equals(order) ? null : order);
    Object shell = store.newShell();
    adopted.put(collection, form.shape.isMutable ? shell : collection);
    attach(store, form.place.formOf(shell), depth);
    return shell;
  }

  /** Returns a set or a map in the order of the JSON of its keys. */
  static Object sorted(Form form, Object table) {
    try {
      return NewValues.sorted(form.place.type(), table);
    } catch (IOException | RuntimeException noJson) {
      return table;
    }
  }

  private Object ofParts(Form form, Object value, int depth) {
    Shape shape = form.shape;
    noteIfContainer(form.place, value);
    if (value instanceof Tracked
        || (shape.contents != null
            && (form.isWrapper
                || shape.contents.width() == 0
                || (form.keys.isImmutable && form.values.isImmutable)))) {
      return value;
    }
    @Nullable Object[] parts = shape.read(value);
    @Nullable Object[] before = parts.clone();
    int firstOffer = offered.size();
    boolean hasChanged = false;
    boolean hasConstants = false;
    for (int i = 0; i < parts.length; i++) {
      Place place = form.placeOf(i);
      if (place.isStored()
          || (!form.place.isStored() && (i >= shape.fields.length || !shape.isWritable()))) {
        parts[i] = adopt(place, parts[i], depth + form.levels + (place.isStored() ? 0 : 1));
        hasChanged |= parts[i] != before[i];
        hasConstants |= parts[i] != before[i] && !Shape.of(before[i]).isMutable;
      }
    }
    if (form.place.isStored() && (mayBeOld ? hasChanged : places.hasNestedTransients)) {
      // The kept parts of a new object could lead back to it, and so keep it in memory.
      journal.keep(value, shape, mayBeOld ? before : Frozen.NEW);
    }
    Object result = needsOwnCopy(form, value)
        ? shape.withFields(parts)
        : hasChanged ? withParts(form, value, before, parts, hasConstants, depth) : value;
    if (result == value && hasChanged) {
      // An index must refer to what the state has, so a holder that stays as it is undoes them.
      List<Object> settled = offered.subList(firstOffer, offered.size());
      if (!shape.has(value, parts)) {
        settled.forEach(each -> adopted.put(each, each));
      }
      settled.clear();
    }
    for (int i = 0; shape.isWritable() && i < shape.fields.length; i++) {
      int field = i;
      if (!form.placeOf(i).isStored()
          && !Shape.of(parts[i]).isValue
          && !shape.fields[i].isSynthetic()) {
        later.add(() -> adoptTransientField(result, shape, field));
      }
    }
    return result;
  }

  private boolean needsOwnCopy(Form form, Object value) {
    return references != null
        && converts(form.place)
        && !mayBeOld
        && !isInKey
        && form.shape.contents == null
        && form.shape.isWritable()
        && form.layout().kind == Layout.Kind.OBJECT
        && !form.layout().hasIdentity
        && !pins.mayBeIndexed(value)
        && !journal.isOld(value);
  }

  /**
   * Gives an object its converted parts.
   *
   * @param hasConstants whether a part was unmodifiable, so that the object may be a static
   *     constant
   */
  private Object withParts(
      Form form,
      Object value,
      @Nullable Object[] before,
      @Nullable Object[] parts,
      boolean hasConstants,
      int depth) {
    Shape shape = form.shape;
    boolean mayBeShared =
        hasConstants && references != null && converts(form.place) && form.layout().isValue;
    if (shape.isWritable() && !mayBeShared) {
      hasConvertedStored |= form.place.isStored();
      shape.write(value, parts);
      return value;
    } else if ((references == null && shape.isRecord())
        || value instanceof Collection
        || value instanceof Map) {
      return value;
    }
    Object rebuilt;
    try {
      rebuilt = shape.create(value, parts);
    } catch (IllegalStateException _) {
      return value; // Its constructor rejects it, which fails a command before it gets here.
    }
    @Nullable Object[] made = shape.read(rebuilt);
    for (int i = 0; i < made.length; i++) {
      if (!shape.isSame(made[i], parts[i], i)) {
        if (!converts(form.place)) {
          return value;
        }
        // A restore keeps what the constructor has made, and cannot replace it either.
        Object part = made[i];
        if (part != null) {
          adopted.replace(before[i], part);
        }
        if (part != null && !(part instanceof Tracked) && !form.placeOf(i).formOf(part).isValue) {
          var _ = new Adoption(places, pins, null)
              .ofParts(form.placeOf(i).formOf(part), part, depth + form.levels);
        }
      }
    }
    return rebuilt;
  }

  private void adoptTransientField(Object owner, Shape shape, int field) {
    Object value = Reflection.read(shape.fields[field], owner);
    Object result = adopt(places.transients, value, 0);
    if (value != null
        && result != null
        && result != value
        && onTransientField.test(value, result)) {
      shape.writeField(owner, field, result);
    }
  }
}
