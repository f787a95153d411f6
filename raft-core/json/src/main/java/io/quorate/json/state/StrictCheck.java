// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import io.quorate.json.JsonSharing;
import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.JdkValues;
import io.quorate.json.store.Kind;
import io.quorate.json.store.Store;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a call that the {@link CommitCheck} has accepted leaves the state that plain Java objects
 * would have. A replay runs without this check, so <b>it must change nothing</b>.
 */
@SuppressWarnings("ReferenceEquality")
final class StrictCheck {
  private final Places places;
  private final Journal journal;
  private final Changes changes;
  private final References references;
  private final Object state;
  private final JsonSharing sharing;

  /** The untracked collections that have been found in order, so that no key scans them again. */
  private Set<Object> ordered = Set.of();

  StrictCheck(
      Places places, Changes changes, References references, Object state, JsonSharing sharing) {
    this.places = places;
    this.changes = changes;
    this.references = references;
    this.state = state;
    this.sharing = sharing;
    journal = places.journal;
  }

  /** Returns the place that would differ, with the reason and the repair, or null. */
  @Nullable
  String fault() {
    String fault = references.mayBeLive.isEmpty() ? null : faultOfLiveParts();
    if (fault == null && references.hasRepeats() && sharing != JsonSharing.ALLOW) {
      fault = faultOfCounters();
    }
    if (fault == null && places.hasMutableKeys) {
      fault = faultOfKeys();
    }
    Parents parents = journal.parents;
    return fault == null && parents != null ? faultOfHolders(parents) : fault;
  }

  /**
   * Returns in how many stored places an object lies. The cheap looks may blame one that has left
   * the state or that only an index has, so this walk confirms each failure.
   */
  private int placesOf(Object node) {
    return placesOf(places, state, node);
  }

  private static int placesOf(Places places, Object state, Object node) {
    return new Census(places.root, state, Stream.of(node)).placesOf(node);
  }

  /**
   * Checks the keys of hash tables, which may also have led to a refusal.
   *
   * @param isGone whether a store has certainly left the state
   */
  static @Nullable String faultOfHashes(Places places, Object state, Predicate<Store> isGone) {
    Store store = places.journal.hashes.misfiled(
        each -> !isGone.test(each) && placesOf(places, state, each) > 0);
    return store == null
        ? null
        : CommitCheck.faultOfKey(Objects.requireNonNull(places.journal.formOf(store)));
  }

  private @Nullable String faultOfLiveParts() {
    for (Changes.Placed each : references.mayBeLive) {
      Object value = each.value();
      boolean isLive = value instanceof Map.Entry<?, ?> entry
          ? isOfStoredMap(entry)
          : sharing != JsonSharing.ALLOW
              && isView(CollectionUnwrapper.unwrap(value).collection());
      if (isLive && !journal.isOld(value) && placesOf(References.keyOf(value)) > 0) {
        return each.place().name
            + (value instanceof Map.Entry
                ? ": it is a live entry of a map, and would come back as a copy. Store a record,"
                    + " or Map.entry(key, value)."
                : ": it is a view of another collection, and would come back as a copy. Create a"
                    + " view in a method, or store a copy.");
      }
    }
    return null;
  }

  /** A tracked map has the JDK's default views for the methods that begin with "sequenced". */
  private static boolean isView(Object collection) {
    return (Store.of(collection) == null && Store.isOwn(collection.getClass()))
        || collection.getClass().getNestHost() == SequencedMap.class;
  }

  /** Returns false for a copy, and for the entry of a map that the call has only used itself. */
  private boolean isOfStoredMap(Map.Entry<?, ?> entry) {
    Class<?> host = entry.getClass().getNestHost();
    if (Store.isOwn(host)) {
      return true;
    }
    return JdkValues.isOfJdk(host)
        && host != AbstractMap.class
        && Stream.concat(
                journal.saved.stream()
                    .filter(saved -> saved.form().place.isStored())
                    .map(Journal.Saved::object),
                references.stored())
            .anyMatch(each -> host.isInstance(each)
                && each instanceof Map<?, ?> map
                && map.entrySet().contains(entry));
  }

  private @Nullable String faultOfCounters() {
    for (Changes.Placed each : references.shared()) {
      if (hasCounter(each.place(), each.value()) && placesOf(References.keyOf(each.value())) > 1) {
        return each.place().name + ": this " + References.nameOf(each.value()) + " has an atomic"
            + " variable, and is also stored in another place, which would get its own copy."
            + " Store it once and refer to it by a key.";
      }
    }
    return null;
  }

  private static boolean hasCounter(Place place, Object value) {
    Form form = place.formOf(value);
    boolean[] has = {form.type.getPackageName().equals("java.util.concurrent.atomic")};
    if (!form.isValue && !form.layout().hasIdentity) {
      form.forEachStored(value, (where, part) -> has[0] = has[0] || hasCounter(where, part));
    }
    return has[0];
  }

  /** Checks the changed keys of hash tables, heaps and untracked collections. */
  private @Nullable String faultOfKeys() {
    String fault = faultOfHashes(places, state, references::isGone);
    if (fault != null) {
      return fault;
    }
    for (Store store : journal.written) {
      Form form = Objects.requireNonNull(journal.formOf(store));
      if (store.kind() == Kind.HEAP
          && form.hasMutableKeys
          && !store.isHeap(/* isWhole= */ false)
          && placesOf(store) > 0) {
        return CommitCheck.faultOfKey(form);
      }
    }
    for (int i = 0; changes.hasChangedObjects && i < journal.saved.size(); i++) {
      Journal.Saved saved = journal.saved.get(i);
      if (saved.form().hasMutableKeys
          && keysOf(saved.object()).stream()
              .anyMatch(key -> hasChanged(key) && !fitsUntracked(key, saved.object()))
          && placesOf(saved.object()) > 0) {
        return CommitCheck.faultOfKey(saved.form());
      }
    }
    return null;
  }

  private boolean hasChanged(@Nullable Object key) {
    Journal.Saved saved = key == null ? null : journal.firstOf(key);
    return saved != null && saved.hasChanged();
  }

  private static Set<?> keysOf(Object container) {
    return container instanceof Map<?, ?> map
        ? map.keySet()
        : container instanceof Set<?> set ? set : Set.of();
  }

  @SuppressWarnings("unchecked")
  private boolean fitsUntracked(Object key, Object container) {
    if (!(keysOf(container) instanceof SortedSet<?> sorted)) {
      return keysOf(container).isEmpty() || keysOf(container).contains(key);
    }
    if (!ordered.isEmpty() && ordered.contains(container)) {
      return true;
    }
    var order = (Comparator<Object>)
        Objects.requireNonNullElse(sorted.comparator(), Comparator.naturalOrder());
    Object[] all = sorted.toArray();
    if (IntStream.range(1, all.length).anyMatch(i -> order.compare(all[i - 1], all[i]) >= 0)) {
      return false;
    }
    ordered = ordered.isEmpty() ? Collections.newSetFromMap(new IdentityHashMap<>(2)) : ordered;
    ordered.add(container);
    return true;
  }

  /** Checks the holders of what has changed, where the call has not passed through them. */
  private @Nullable String faultOfHolders(Parents parents) {
    Set<Object> done = Collections.newSetFromMap(new IdentityHashMap<>());
    // What has left its holder has been checked in its new place.
    changes.removals.forEach(each -> done.add(References.keyOf(each.value())));
    Set<Object> exposed = Collections.newSetFromMap(new IdentityHashMap<>());
    journal.exposedKeys.forEach(each -> exposed.add(each.key()));
    return Stream.concat(
            journal.written.stream(),
            journal.saved.stream().filter(Journal.Saved::hasChanged).map(Journal.Saved::object))
        .toList()
        .stream()
        .map(changed -> faultOfHolders(parents, changed, done, exposed))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private @Nullable String faultOfHolders(
      Parents parents, Object changed, Set<Object> done, Set<Object> exposed) {
    Object node = changed;
    for (Parents.Link link = parents.of(node); link != null; link = parents.of(node)) {
      Object holder = link.get();
      if (holder == null || !done.add(node)) {
        break;
      }
      String fault = null;
      if (link.isKey && !exposed.contains(node) && !(node instanceof Store)) {
        boolean fits =
            holder instanceof Store store ? parents.fits(node, store) : fitsUntracked(node, holder);
        fault = fits ? null : CommitCheck.faultOfKey(link.form);
      } else if (link.form.checksParts && journal.firstOf(holder) == null) {
        // The commit's own check would remember what it finds, and convert that.
        fault =
            new CommitCheck(places, changes, state, sharing).faultOfEnclosing(holder, link.form);
      }
      if (fault != null && placesOf(holder) > 0 && placesOf(node) > 0) {
        return fault;
      }
      node = holder;
    }
    return null;
  }
}
