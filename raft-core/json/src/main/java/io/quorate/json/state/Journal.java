// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.store.Store;
import io.quorate.json.store.Tracked;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * What the present call may have changed, with what it was before. A call can change only what it
 * reaches from the state, so the journal saves each object before the call gets it. That walk ends
 * at the tracked collections, which report what they hand out, and save themselves at their first
 * change.
 *
 * <p>The methods that a call causes are synchronized, because it may use a parallel stream.
 */
final class Journal {
  /** The index of what is no key. */
  static final int NO_KEY = -2;

  /** Number of entries above which the memory of the lists is not kept for the next call. */
  private static final int KEPT_ENTRIES = 1024;

  /** What is running. */
  enum Phase {
    IDLE,
    COMMAND,

    /** A scan must stay fast, so a query saves only the state itself and untracked collections. */
    QUERY,

    /** The library reads and converts what a call has left. */
    END
  }

  /**
   * An object as it was when the call reached it.
   *
   * @param depth number of JSON levels that enclose its parts
   * @param isDoubtful whether it was reached through a transient field, so that it may not be
   *     stored
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Saved(Object object, Form form, @Nullable Object[] parts, int depth, boolean isDoubtful) {
    boolean hasChanged() {
      return form.shape.isMutable && !form.shape.has(object, parts);
    }
  }

  /** A key that the call has got, and that may no longer fit its place if it changes. */
  record ExposedKey(Store store, Object key, int index) {}

  private final Places places;

  /** The frozen states that are open. Any thread may remove one. */
  final List<Frozen<?>> frozen = new CopyOnWriteArrayList<>();

  /** The objects in the order in which they were reached. One without children may repeat. */
  ArrayList<Saved> saved = new ArrayList<>();

  /** The stores that the call has changed, in that order. */
  ArrayList<Store> written = new ArrayList<>();

  ArrayList<ExposedKey> exposedKeys = new ArrayList<>();

  /** The keys or the elements that the call has got from each store in a covered place. */
  Map<Store, List<@Nullable Object>> touched = Map.of();

  /** The mutable objects that the call has put into stores. Each is new, or has been saved. */
  private Set<Object> stored = Set.of();

  /** The first entry of each object among the first {@link #indexed} ones. */
  private Map<Object, Saved> firsts = Map.of();

  private int indexed;
  private int call;
  private Phase phase = Phase.IDLE;
  private boolean hasDoubt;

  Journal(Places places) {
    this.places = places;
  }

  synchronized void begin(Phase kind, Object state) {
    phase = kind;
    call++;
    reach(state, places.root, 0, /* mayRepeat= */ true);
  }

  /** Stops saving, because the application's code has returned. */
  synchronized void close() {
    phase = Phase.END;
  }

  /** Returns whether the present call needs the objects of this place saved. */
  boolean saves(Place place) {
    return phase == Phase.COMMAND || (phase == Phase.QUERY && place.holdsUntracked());
  }

  synchronized void beforeWrite(Store store) {
    if (phase != Phase.IDLE && !store.mark()) {
      return;
    } else if (phase != Phase.IDLE) {
      written.add(store);
    }
    if (!frozen.isEmpty() && isStored(store)) {
      frozen.forEach(each -> each.keep(store));
    }
  }

  synchronized void onStored(Object value) {
    if (phase == Phase.COMMAND || phase == Phase.QUERY) {
      stored = stored.isEmpty() ? Collections.newSetFromMap(new IdentityHashMap<>(4)) : stored;
      stored.add(value);
    }
  }

  /**
   * Saves what a store hands out.
   *
   * @param key its key, or the element itself
   * @param keyIndex the position of a key, or {@link #NO_KEY} for a value
   */
  synchronized void onHandedOut(
      Store store, Place place, @Nullable Object key, Object value, int keyIndex) {
    if (!saves(place) || (!stored.isEmpty() && stored.contains(value))) {
      return;
    }
    // To look up each object would double the time of a scan, and a scan repeats none.
    reach(value, place, store.depth, /* mayRepeat= */ !store.isRepeating(call));
    if (place.role == Place.Role.COVERED) {
      touched = touched.isEmpty() ? new IdentityHashMap<>() : touched;
      touched.computeIfAbsent(store, _ -> new ArrayList<>()).add(key);
    }
    if (keyIndex != NO_KEY && place.isStored() && !place.formOf(value).isValue) {
      exposedKeys.add(new ExposedKey(store, value, keyIndex));
    }
  }

  /**
   * Saves an object and all that it leads to. The list is the queue, because a chain can be long.
   */
  private void reach(Object first, Place where, int depth, boolean mayRepeat) {
    int next = saved.size();
    if (!save(first, where, depth, false, mayRepeat)) {
      return;
    }
    for (; next < saved.size(); next++) {
      Saved parent = saved.get(next);
      for (int i = 0; i < parent.form.shape.childrenOf(parent.parts); i++) {
        Object part = parent.parts[i];
        if (part != null && leadsOn(parent.form.placeOf(i), part)) {
          save(
              part,
              parent.form.placeOf(i),
              parent.depth,
              parent.isDoubtful,
              /* mayRepeat= */ false);
        }
      }
    }
  }

  private boolean leadsOn(Place place, Object part) {
    return !place.isImmutable
        && !(part instanceof Tracked)
        && (phase == Phase.COMMAND || (place.isStored() && !part.getClass().isArray()))
        && !place.formOf(part).isValue;
  }

  /** Saves one object unless that has been done, and returns whether it leads to further ones. */
  private boolean save(
      Object value, Place place, int depth, boolean isBelowDoubt, boolean mayRepeat) {
    if (!place.isStored() && places.outsiders.contains(value)) {
      return false;
    }
    hasDoubt |= !place.isStored();
    Form form = place.isStored() ? place.formOf(value) : places.likelyFormOf(value);
    if (form.isValue || value instanceof Tracked) {
      return false;
    } else if (form.isWrapper) {
      boolean isConstant =
          !form.shape.isMutable && form.keys.isImmutable && form.values.isImmutable;
      Object inner = isConstant ? value : CollectionUnwrapper.unwrap(value).collection();
      return !CollectionUnwrapper.isWrapper(inner.getClass())
          && save(inner, place, depth, isBelowDoubt, false);
    }
    boolean isLookedUp = !mayRepeat || form.shape.contents != null;
    if (isLookedUp && firstOf(value) != null) {
      return false;
    }
    @Nullable Object[] parts = partsOf(value, form);
    if (form.place.isStored() || form.shape.contents != null) {
      keep(value, form.shape, parts);
    }
    boolean leadsOn = false;
    for (int i = 0; !leadsOn && i < form.shape.childrenOf(parts); i++) {
      Object part = parts[i];
      leadsOn = part != null && leadsOn(form.placeOf(i), part);
    }
    // If the object has been saved, what it leads to now may be new, and must not pass for old.
    if (leadsOn && !isLookedUp && firstOf(value) != null) {
      return false;
    }
    saved.add(
        new Saved(value, form, parts, depth + form.levels, isBelowDoubt || !place.isStored()));
    return leadsOn;
  }

  private static @Nullable Object[] partsOf(Object value, Form form) {
    if (form.shape.contents != null
        && !form.shape.isMutable
        && form.keys.isImmutable
        && form.values.isImmutable) {
      return new Object[0];
    }
    try {
      return form.shape.read(value);
    } catch (ConcurrentModificationException staleView) {
      return new Object[0];
    }
  }

  /** Returns how an object was when the call first reached it, or null if it is new. */
  @Nullable
  Saved firstOf(Object value) {
    firsts = indexed == 0 && !saved.isEmpty() ? new IdentityHashMap<>(saved.size()) : firsts;
    for (; indexed < saved.size(); indexed++) {
      firsts.putIfAbsent(saved.get(indexed).object, saved.get(indexed));
    }
    return indexed == 0 ? null : firsts.get(value);
  }

  /** Gives the parts of an object to the frozen states, before anything changes them. */
  void keep(Object value, Shape shape, @Nullable Object[] parts) {
    if (!frozen.isEmpty() && shape.mayChange()) {
      frozen.forEach(each -> each.keep(value, parts));
    }
  }

  /** Returns whether an object was part of the state before the call. */
  boolean isOld(Object value) {
    return value instanceof Tracked ? formOf(Store.of(value)) != null : firstOf(value) != null;
  }

  /** Returns the form of a store of this state, or null. */
  @Nullable
  Form formOf(@Nullable Store store) {
    return store != null && store.owner() instanceof Form form && form.place.places == places
        ? form
        : null;
  }

  /** Returns whether the call has stored any mutable object in a tracked collection. */
  boolean hasStoredMutables() {
    return !stored.isEmpty();
  }

  /** Returns whether the call has reached anything through a transient field. */
  boolean hasDoubt() {
    return hasDoubt;
  }

  /**
   * Takes the call back, and ends it.
   *
   * @param keepsTransients whether what it has written to transient fields stays
   */
  synchronized void rollBack(boolean keepsTransients) {
    phase = Phase.END;
    for (Store store : written) {
      if (!keepsTransients || isStored(store)) {
        store.beginRollback();
      }
    }
    // A container may hash or compare its elements, which must have their old fields by then.
    for (boolean isContainer : new boolean[] {false, true}) {
      for (int i = saved.size() - 1; i >= 0; i--) {
        Saved each = saved.get(i);
        Contents contents = each.form.shape.contents;
        if (each.form.shape.isMutable
            && isContainer == (contents != null && contents.width() > 0)) {
          restore(each, keepsTransients);
        }
      }
    }
    for (int i = written.size() - 1; i >= 0; i--) {
      if (!keepsTransients || isStored(written.get(i))) {
        written.get(i).endRollback();
      }
    }
    end();
  }

  boolean isStored(Store store) {
    return requireNonNull(formOf(store)).place.isStored();
  }

  private static void restore(Saved saved, boolean keepsTransients) {
    Shape shape = saved.form.shape;
    if (!keepsTransients || shape.contents != null) {
      shape.write(saved.object, saved.parts);
      return;
    }
    for (int i = 0; i < shape.fields.length; i++) {
      if (saved.form.placeOf(i).isStored()) {
        shape.writeField(saved.object, i, saved.parts[i]);
      }
    }
  }

  /** Keeps what the call has changed, and ends it. */
  synchronized void end() {
    phase = Phase.IDLE;
    written.forEach(Store::commit);
    saved = emptied(saved);
    written = emptied(written);
    exposedKeys = emptied(exposedKeys);
    touched = Map.of();
    stored = Set.of();
    firsts = Map.of();
    indexed = 0;
    hasDoubt = false;
  }

  @SuppressWarnings("NonApiType")
  private static <T> ArrayList<T> emptied(ArrayList<T> list) {
    if (list.size() > KEPT_ENTRIES) {
      return new ArrayList<>();
    }
    list.clear();
    return list;
  }
}
