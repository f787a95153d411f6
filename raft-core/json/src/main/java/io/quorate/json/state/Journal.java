// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.Reflection;
import io.quorate.json.store.Owner;
import io.quorate.json.store.Store;
import io.quorate.json.store.Tracked;
import io.quorate.runtime.hook.StrictChecks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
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
 * <p>The methods that a call causes are synchronized, because it may hand the state to a parallel
 * stream over a copy.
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

  /** The place that a store had before a commit gave it another one. */
  private record Move(Store store, Owner owner, int depth) {}

  private final Places places;
  private final StrictChecks strict;

  /** The frozen states that are open. Any thread may remove one. */
  final List<Frozen<?>> frozen = new CopyOnWriteArrayList<>();

  Twins twins = new Twins(frozen);

  /** Null until a strict check needs them. */
  @Nullable
  Parents parents;

  final KeyHashes hashes = new KeyHashes();

  /** The stores with twins that the call has used. */
  Set<Store> usedTwins = Set.of();

  /** Why a loop of the call has thrown, which the application may have caught. Otherwise null. */
  @Nullable
  String faultOfLoop;

  /** The stores that have built their hash indexes from keys that the call may have changed. */
  private List<Store> hashed = List.of();

  private List<Move> moves = List.of();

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
  private boolean isMuted;

  Journal(Places places, StrictChecks strict) {
    this.places = places;
    this.strict = strict;
  }

  synchronized void begin(Phase kind, Object state) {
    phase = kind;
    call++;
    reach(state, places.root, 0, /* mayRepeat= */ true);
  }

  /** Stops saving, because the application's code has returned. */
  void close() {
    phase = Phase.END;
  }

  /** Returns whether the application's code is running, and so may change what it gets. */
  boolean isSaving() {
    return phase == Phase.COMMAND || phase == Phase.QUERY;
  }

  synchronized void beforeWrite(Store store) {
    if (store.isMarked()) {
      return;
    }
    if (!frozen.isEmpty() && isStored(store)) {
      frozen.forEach(each -> each.keep(store));
    }
    if (phase != Phase.IDLE) {
      tellParents(store);
      // The mark comes last, because the stack can overflow, and no rollback may miss a mark.
      written.add(store);
      store.mark();
    }
  }

  synchronized void onStored(Object value) {
    if (isSaving()) {
      stored = stored.isEmpty() ? Collections.newSetFromMap(new IdentityHashMap<>(4)) : stored;
      stored.add(value);
    }
  }

  private void tellParents(Object node) {
    Parents known = parents;
    if (known != null) {
      observe(() -> known.onReached(node, hashes));
    }
  }

  synchronized void tellHashes(Store store, Object key, KeyHashes.Event event) {
    if (store.kind().isHashed() && !Shape.of(key).isValue) {
      observe(() -> event.tell(hashes, store, key));
    }
  }

  /**
   * Lets a strict check call methods of a key during a command. Neither what those read nor what
   * they throw may count as the command's work.
   */
  private void observe(Runnable check) {
    if (phase == Phase.COMMAND && strict.isOn() && !isMuted) {
      isMuted = true;
      try {
        check.run();
      } catch (RuntimeException e) {
        throw strict.fail(e);
      } finally {
        isMuted = false;
      }
    }
  }

  synchronized void onTwinUsed(Store store) {
    if (phase != Phase.IDLE && phase != Phase.QUERY && !isMuted) {
      usedTwins = usedTwins.isEmpty() ? new LinkedHashSet<>() : usedTwins;
      usedTwins.add(store);
    }
  }

  void beforeMove(Store store) {
    if (phase != Phase.IDLE) {
      moves = moves.isEmpty() ? new ArrayList<>() : moves;
      moves.add(new Move(store, store.owner(), store.depth));
    }
  }

  synchronized void onIndexed(Store store) {
    if (phase != Phase.IDLE) {
      hashed = hashed.isEmpty() ? new ArrayList<>() : hashed;
      hashed.add(store);
    }
  }

  /** A command may store the message, so it gets one only if it must fail in any case. */
  synchronized ConcurrentModificationException onChangedDuringLoop(Place place) {
    if (phase == Phase.COMMAND ? !strict.isOn() : phase != Phase.QUERY) {
      return new ConcurrentModificationException();
    }
    faultOfLoop = place.name + ": it has changed during a loop over it. A field of an interface"
        + " type holds a plain collection, even if it was given a concurrent one. Use removeIf,"
        + " or loop over a copy.";
    return new ConcurrentModificationException(faultOfLoop);
  }

  /**
   * Saves what a store hands out.
   *
   * @param key its key, or the element itself
   * @param keyIndex the position of a key, or {@link #NO_KEY} for a value
   */
  synchronized void onHandedOut(
      Store store, Place place, @Nullable Object key, Object value, int keyIndex) {
    if (!isSaving() || isMuted || (!stored.isEmpty() && stored.contains(value))) {
      return;
    }
    // To look up each object would double the time of a scan, and a scan repeats none.
    reach(value, place, store.depth, /* mayRepeat= */ !store.isRepeating(call));
    if (phase == Phase.QUERY) {
      return;
    } else if (place.role == Place.Role.COVERED) {
      touched = touched.isEmpty() ? new IdentityHashMap<>() : touched;
      touched.computeIfAbsent(store, _ -> new ArrayList<>()).add(key);
    }
    if (keyIndex != NO_KEY && place.isStored() && !place.formOf(value).isValue) {
      exposedKeys.add(new ExposedKey(store, value, keyIndex));
      tellHashes(store, value, KeyHashes::onReached);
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
    return !place.isImmutable && !(part instanceof Tracked) && !place.formOf(part).isValue;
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
      Object inner =
          form.isConstant() ? value : CollectionUnwrapper.unwrap(value).collection();
      return !CollectionUnwrapper.isWrapper(inner.getClass())
          && save(inner, place, depth, isBelowDoubt, false);
    }
    if (phase == Phase.QUERY && isDeadEnd(value, form)) {
      return false; // A scan of records needs no memory.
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
    tellParents(value);
    saved.add(
        new Saved(value, form, parts, depth + form.levels, isBelowDoubt || !place.isStored()));
    return leadsOn;
  }

  /** Returns whether an object has only final fields, of which none leads on. */
  private boolean isDeadEnd(Object value, Form form) {
    boolean isDeadEnd = !form.shape.isMutable && form.shape.contents == null;
    for (int i = 0; isDeadEnd && i < form.shape.fields.length; i++) {
      Place place = form.placeOf(i);
      Object part = place.isImmutable ? null : Reflection.read(form.shape.fields[i], value);
      isDeadEnd = part == null || !leadsOn(place, part);
    }
    return isDeadEnd || form.isConstant();
  }

  private static @Nullable Object[] partsOf(Object value, Form form) {
    if (form.isConstant()) {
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

  /** Takes the call back, and ends it. */
  synchronized void rollBack() {
    phase = Phase.END;
    for (Store store : written) {
      if (store.isMarked()) {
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
          each.form.shape.write(each.object, each.parts);
        }
      }
    }
    for (int i = written.size() - 1; i >= 0; i--) {
      if (written.get(i).isMarked()) {
        written.get(i).endRollback();
      }
    }
    hashed.forEach(Store::dropIndex);
    for (Saved each : saved) {
      if (!each.form.keys.isImmutable) {
        each.form.shape.refile(each.object, each.parts);
      }
    }
    for (Move move : moves.reversed()) {
      move.store.setOwner(move.owner);
      move.store.depth = move.depth;
    }
    end();
  }

  boolean isStored(Store store) {
    return requireNonNull(formOf(store)).place.isStored();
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
    usedTwins = Set.of();
    hashed = List.of();
    moves = List.of();
    faultOfLoop = null;
    hashes.endCall();
    if (parents != null) {
      parents.endCall();
    }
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
