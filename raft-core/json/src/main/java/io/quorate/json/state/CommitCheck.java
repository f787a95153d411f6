// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.JsonSharing;
import io.quorate.json.format.Difference;
import io.quorate.json.format.NewValues;
import io.quorate.json.format.mapper.Mappers;
import io.quorate.json.store.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a snapshot would restore the state that a call has left. It looks only at what the call
 * has changed, and changes nothing itself.
 *
 * <p>Servers replay their logs with these verdicts, so <b>no verdict may ever change</b>. Each
 * depends only on the values and on their declared types.
 */
final class CommitCheck {
  private final Places places;
  private final Journal journal;
  private final Changes changes;
  private final Object state;
  private final JsonSharing sharing;
  final References references;
  final StoredExactness exactness;

  /** The walk through the whole state, if one has been necessary. */
  private @Nullable Census census;

  private boolean hasRemovals;

  CommitCheck(Places places, Changes changes, Object state, JsonSharing sharing) {
    this.places = places;
    this.changes = changes;
    this.state = state;
    this.sharing = sharing == JsonSharing.ALLOW ? sharing : JsonSharing.WARN;
    journal = places.journal;
    references = new References(journal, sharing);
    exactness = new StoredExactness(journal);
  }

  /** Returns the place that a restore would change, with the reason and the repair, or null. */
  @Nullable
  String fault() {
    if (journal.hasDoubt() && changes.additions.stream().anyMatch(this::isAmbiguous)) {
      takeCensus();
    }
    references.addAll(changes);
    if (references.hasRepeats()) {
      countRemovals();
    }
    // The cheap look may blame an object that has left the state, or that only an index has.
    String fault = firstFault();
    if (fault != null && !hasRemovals) {
      countRemovals();
      fault = firstFault();
    }
    if (fault != null && journal.hasDoubt()) {
      takeCensus();
      fault = firstFault();
    }
    return fault;
  }

  private boolean isAmbiguous(Changes.Addition addition) {
    return addition.holder() instanceof Journal.Saved saved
        && saved.isDoubtful()
        && places.isAmbiguous(saved.form());
  }

  private void countRemovals() {
    hasRemovals = true;
    changes.removals.forEach(each -> references.remove(each.place(), each.value()));
  }

  private void takeCensus() {
    Census all = new Census(
        places.root,
        state,
        Stream.of(
                journal.saved.stream().map(Journal.Saved::object),
                journal.written.stream(),
                references.doubtful().stream())
            .<Object>flatMap(each -> each));
    references.doubtful().forEach(key -> references.correct(key, all.placesOf(key)));
    changes.additions.replaceAll(each -> {
      Form form = all.formOf(each.container());
      if (form == null) {
        return each.in(places.transients);
      }
      return each.position() instanceof Integer part ? each.in(form.placeOf(part)) : each;
    });
    census = all;
  }

  /** Returns the form of an object in its stored place, or null if it has none. */
  private @Nullable Form storedFormOf(Object container, Form likely) {
    if (census != null) {
      return census.formOf(container);
    }
    return references.isGone(container) || !likely.place.isStored() ? null : likely;
  }

  private @Nullable String firstFault() {
    for (Changes.Addition each : changes.additions) {
      if (each.place().isStored()
          && !references.isGone(each.container())
          && isTooDeep(each.place(), each.value(), each.depth())) {
        return each.place().name + ": " + Difference.TOO_DEEP;
      }
    }
    String fault = references.fault();
    for (int i = 0; fault == null && i < changes.additions.size(); i++) {
      fault = faultOf(changes.additions.get(i));
    }
    for (int i = 0; fault == null && i < changes.changedWhole.size(); i++) {
      fault = faultOfChanged(changes.changedWhole.get(i));
    }
    for (int i = 0; fault == null && changes.hasStoredChange && i < journal.saved.size(); i++) {
      fault = faultOfEnclosing(journal.saved.get(i));
    }
    return fault != null ? fault : faultOfKeys();
  }

  private boolean isTooDeep(Place place, @Nullable Object value, int depth) {
    if (value == null || place.isTrivial) {
      return false;
    }
    Form form = place.formOf(value);
    if (depth + form.levels > Mappers.MAX_DEPTH) {
      return true;
    } else if (form.layout().hasIdentity
        || (!form.isValue && !place.isRecursive() && journal.isOld(value))) {
      return false;
    }
    boolean[] isTooDeep = {false};
    // A reference that contains itself adds no level to the JSON.
    int below = depth
        + (value instanceof AtomicReference<?> cell && cell.get() instanceof AtomicReference
            ? 1
            : form.levels);
    form.forEachStored(
        value, (where, part) -> isTooDeep[0] = isTooDeep[0] || isTooDeep(where, part, below));
    return isTooDeep[0];
  }

  private @Nullable String faultOf(Changes.Addition addition) {
    Place place = addition.place();
    if (place.role != Place.Role.CHECKED || references.isGone(addition.container())) {
      return null;
    }
    Journal.Saved saved = addition.holder() instanceof Journal.Saved object ? object : null;
    Form holder =
        saved != null ? saved.form() : requireNonNull(journal.formOf((Store) addition.holder()));
    if (place == holder.keys && Map.class.isAssignableFrom(holder.type)) {
      Difference ofKey = NewValues.differenceOfKey(place.type(), addition.value());
      return ofKey == null
          ? null
          : holder.place.name + ": "
              + (addition.value() == null ? "" : "a key cannot be stored, because ")
              + ofKey.reason();
    }
    String fault = exactness.holds(place.type(), addition.value())
        ? null
        : faultOf(place, addition.value(), sharing);
    // A creator may turn what JSON gives it into what the field has.
    return fault != null && saved != null && holder.hasCreator
        ? faultOf(holder.place, saved.object(), sharing)
        : fault;
  }

  private static @Nullable String faultOf(
      Place place, @Nullable Object value, JsonSharing sharing) {
    Difference difference = NewValues.differenceOf(place.type(), value, sharing);
    return difference == null ? null : difference.text(place.name);
  }

  /** Checks an object whose own fields or content have changed. */
  private @Nullable String faultOfChanged(Journal.Saved saved) {
    Form form = storedFormOf(saved.object(), saved.form());
    if (form == null || form.place.role != Place.Role.CHECKED) {
      return null;
    } else if (form.hasCreator || form.hasOwnFormat) {
      // The look at the enclosing objects checks the others.
      return form.hasMutableParts() ? null : faultOfEnclosing(saved.object(), form);
    }
    return exactness.holds(form.place.type(), saved.object())
        ? null
        : faultOf(form.place, saved.object(), sharing);
  }

  /** Checks an object whose creator or serializer may not bear a change of what it encloses. */
  private @Nullable String faultOfEnclosing(Journal.Saved saved) {
    Form likely = saved.form();
    Form form =
        likely.hasCreator || likely.hasOwnFormat ? storedFormOf(saved.object(), likely) : null;
    return form != null && form.hasMutableParts() ? faultOfEnclosing(saved.object(), form) : null;
  }

  @Nullable
  String faultOfEnclosing(Object value, Form form) {
    boolean isSure = (!form.hasCreator || exactness.isKeptByCreator(form.layout(), value))
        && (!form.hasOwnFormat || !changes.hasCoveredChange || hasExactExcerpt(value, form));
    return isSure ? null : faultOf(form.place, value, JsonSharing.ALLOW);
  }

  /** Checks a copy that has only those elements of its collections that the call has touched. */
  private boolean hasExactExcerpt(Object value, Form form) {
    Copier excerpts = new Copier() {
      @Override
      Store contentOf(Store store) {
        List<@Nullable Object> keys =
            new ArrayList<>(journal.touched.getOrDefault(store, List.of()));
        Form owner = journal.formOf(store);
        if (owner == null) {
          return super.contentOf(store);
        } else if (owner.place.role == Place.Role.COVERED) {
          store.changes().added().forEach(added -> keys.add(added.key()));
        }
        return store.excerpt(keys, this);
      }
    };
    try {
      return faultOf(form.place, excerpts.copy(value), JsonSharing.ALLOW) == null;
    } catch (RuntimeException _) {
      return false;
    }
  }

  /** Checks the keys and the elements of sets and heaps that may have changed in their places. */
  private @Nullable String faultOfKeys() {
    List<Journal.ExposedKey> keys = new ArrayList<>(0);
    for (Changes.Addition each : changes.additions) {
      if (each.position() instanceof Store.Added added
          && added.isKey()
          && each.place().isStored()
          && each.value() != null
          && !each.place().formOf(each.value()).isValue) {
        keys.add(new Journal.ExposedKey((Store) each.holder(), each.value(), added.index()));
      }
    }
    if (changes.hasStoredChange && !journal.exposedKeys.isEmpty()) {
      Set<Object> gone = Collections.newSetFromMap(new IdentityHashMap<>());
      changes.removals.forEach(each -> gone.add(each.value()));
      journal.exposedKeys.stream()
          .filter(each -> !gone.contains(each.key()) && mayHaveChanged(each.key()))
          .forEach(keys::add);
    }
    for (Journal.ExposedKey each : keys) {
      if (!each.store().fits(each.key(), each.index()) && !references.isGone(each.store())) {
        return faultOfKey(requireNonNull(journal.formOf(each.store())));
      }
    }
    return null;
  }

  static String faultOfKey(Form holder) {
    return holder.place.name + ": an element or a key has changed, so that it is out of place or"
        + " equal to another one. Remove it, change it, and add it again.";
  }

  private boolean mayHaveChanged(Object key) {
    Journal.Saved saved = journal.firstOf(key);
    return saved == null || saved.form().hasMutableParts() || saved.hasChanged();
  }
}
