// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.JsonSharing;
import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.Layout;
import io.quorate.json.format.Reflection;
import io.quorate.json.format.mapper.Mappers;
import io.quorate.json.store.Store;
import io.quorate.json.store.Tracked;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts in how many stored places each mutable object lies after a call. Before the call, each lay
 * in one. So only what the call has added and removed needs a look.
 *
 * <p>A snapshot stores an object once for each place. A value such as a record may lie in several,
 * and then gets a copy in each further one. Any other object must not.
 */
@SuppressWarnings({"ReferenceEquality", "IdentityHashMapUsage"})
final class References {
  /** What is known about one object. */
  static final class Count {
    final Form form;
    final boolean isOld;
    int places;

    /** The new places, in the order in which they were found. */
    final List<Place> added = new ArrayList<>(2);

    /** Whether one of its places has kept the object itself. */
    private boolean isTaken;

    Count(Form form, boolean isOld) {
      this.form = form;
      this.isOld = isOld;
      places = isOld ? 1 : 0;
    }
  }

  private final Journal journal;
  private final boolean copiesAll;

  /** By the object, or by its store if it is a tracked collection. */
  private Map<Object, Count> counts = Map.of();

  /** The objects that have had two places at some time, in the order in which they were found. */
  private final List<Object> repeated = new ArrayList<>();

  /** The collections behind new unmodifiable wrappers, with the places of those. */
  private final List<Changes.Placed> viewed = new ArrayList<>();

  /** The entries of maps and the unmodifiable wrappers that have got a place. */
  final List<Changes.Placed> mayBeLive = new ArrayList<>();

  References(Journal journal, JsonSharing sharing) {
    this.journal = journal;
    copiesAll = sharing == JsonSharing.ALLOW;
  }

  /** Returns what stands for an object here, and in the journal's list of stores. */
  static Object keyOf(Object value) {
    return Objects.requireNonNullElse(Store.of(value), value);
  }

  /** Returns the objects and the stores that these changes have taken out of the state. */
  static List<Object> goneAfter(Journal journal, Changes changes) {
    // The counts of the commit itself must stay as they are, because they decide what it converts.
    References all = new References(journal, JsonSharing.ALLOW);
    all.addAll(changes);
    changes.removals.forEach(each -> all.remove(each.place(), each.value()));
    return all.counts.keySet().stream().filter(all::isGone).toList();
  }

  void addAll(Changes changes) {
    for (Changes.Addition each : changes.additions) {
      if (each.value() != null && each.place().isStored()) {
        count(each.place(), each.value(), 1, 0);
      }
    }
  }

  void remove(Place place, Object value) {
    count(place, value, -1, 0);
  }

  private void count(Place place, Object value, int step, int depth) {
    Form form = place.isImmutable ? null : place.formOf(value);
    if (form == null || form.isValue || depth > 2 * Mappers.MAX_DEPTH) {
      return;
    }
    if (form.isWrapper) {
      CollectionUnwrapper.Content inner = CollectionUnwrapper.unwrap(value);
      if (!inner.isReadOnly()) {
        count(place, inner.collection(), step, depth + 1);
        return;
      } else if (step > 0) {
        viewed.add(new Changes.Placed(place, inner.collection()));
        mayBeLive.add(new Changes.Placed(place, value));
      }
    } else if (step > 0 && form.layout().kind == Layout.Kind.ENTRY) {
      mayBeLive.add(new Changes.Placed(place, value));
    }
    // An Optional or an unmodifiable list is only the sum of its elements.
    if (form.shape.isMutable || form.shape.contents == null) {
      counts = counts.isEmpty() ? new IdentityHashMap<>(4) : counts;
      Count count = counts.computeIfAbsent(keyOf(value), _ -> new Count(form, isStored(value)));
      count.places += step;
      if (step > 0) {
        count.added.add(place);
      }
      if (step > 0 && count.places == 2) {
        repeated.add(value);
      }
      if (count.places != Math.max(step, 0)) {
        return;
      }
    }
    form.forEachStored(value, (where, part) -> count(where, part, step, depth + 1));
  }

  private boolean isStored(Object value) {
    if (value instanceof Tracked) {
      Form form = journal.formOf(Store.of(value));
      return form != null && form.place.isStored();
    }
    Journal.Saved saved = journal.firstOf(value);
    return saved != null && (saved.form().place.isStored() || saved.form().shape.contents != null);
  }

  /** Returns whether the removals may decide anything. */
  boolean hasRepeats() {
    return !repeated.isEmpty() || !viewed.isEmpty();
  }

  /** Returns whether an object or a store has left the state. */
  boolean isGone(Object container) {
    Count count = counts.get(container);
    return count != null && count.places <= 0;
  }

  /** Returns whether an object or a store that has got a place has had one before the call. */
  boolean isOld(Object key) {
    Count count = counts.get(key);
    return count != null && count.isOld;
  }

  /** Returns the counted objects and stores that have a place. */
  Stream<Object> stored() {
    return counts.keySet().stream().filter(key -> !isGone(key));
  }

  /** Returns the values that lie in several places, each with its newest one. */
  List<Changes.Placed> shared() {
    List<Changes.Placed> shared = new ArrayList<>();
    for (Object value : repeated) {
      Count count = requireNonNull(counts.get(keyOf(value)));
      if (count.places > 1) {
        shared.add(new Changes.Placed(count.added.getLast(), value));
      }
    }
    return shared;
  }

  /** Returns the objects and the stores whose counts may rest on a guess. */
  List<Object> doubtful() {
    return Stream.concat(repeated.stream(), viewed.stream().map(Changes.Placed::value))
        .map(References::keyOf)
        .toList();
  }

  /** Replaces a count by the result of a walk through the whole state. */
  void correct(Object key, int places) {
    Count count = counts.get(key);
    if (count != null) {
      count.places = places;
    } else if (places == 0) {
      viewed.removeIf(view -> keyOf(view.value()) == key);
    }
  }

  /** Returns why the state cannot be stored as it is, or null. */
  @Nullable
  String fault() {
    for (Object value : repeated) {
      Count count = requireNonNull(counts.get(keyOf(value)));
      if (count.places > 1 && !count.form.layout().hasIdentity && !isCopied(value, count)) {
        return count.added.getLast().name + ": this mutable " + nameOf(value)
            + " is also stored in " + otherPlaceOf(value, count) + ", and would come back as two"
            + " objects. Store it once and refer to it by a key, or store a copy. Let a record copy"
            + " its lists with List.copyOf. Declare an index transient, and rebuild it in withSetup.";
      }
    }
    for (Changes.Placed view : viewed) {
      Count count = counts.get(keyOf(view.value()));
      if (!copiesAll
          && (count == null
              ? isStored(view.value()) && Shape.of(view.value()).isMutable
              : count.places > 0)) {
        return view.place().name + ": it is a view of another stored collection, and would come"
            + " back as a copy. Create a view in a method, or store a copy.";
      }
    }
    return null;
  }

  static String nameOf(Object value) {
    return (value instanceof Tracked ? value.getClass().getSuperclass() : value.getClass())
        .getSimpleName();
  }

  private String otherPlaceOf(Object value, Count count) {
    Form form = journal.formOf(Store.of(value));
    Journal.Saved saved = journal.firstOf(value);
    if (count.added.size() > 1) {
      return count.added.get(0).name;
    }
    return form != null
        ? form.place.name
        : saved != null ? saved.form().place.name : "another place";
  }

  /** Returns whether preview 9 lets a program share an object, which then gets copies. */
  private boolean isCopied(Object value, Count count) {
    Layout layout = count.form.layout();
    return copiesAll
        || layout.isValue
        || value instanceof byte[]
        || (value.getClass().isArray() && Array.getLength(value) == 0)
        || (layout.kind == Layout.Kind.OPAQUE
            && !(value instanceof Appendable
                || value instanceof Number
                || value instanceof AtomicBoolean))
        || isInOneProperty(value, count);
  }

  /** Returns whether only Kotlin's {@code copy()} has shared an object. */
  private boolean isInOneProperty(Object value, Count count) {
    Field property = count.added.get(0).dataProperty;
    return property != null
        && count.added.stream().allMatch(place -> property.equals(place.dataProperty))
        && (count.places <= count.added.size()
            || journal.saved.stream()
                .anyMatch(saved -> property.getDeclaringClass().isInstance(saved.object())
                    && Reflection.read(property, saved.object()) == value));
  }

  /** Returns whether the next new place of an object must get a copy. Ask once for each place. */
  boolean needsCopy(Object value) {
    Count count = repeated.isEmpty() ? null : counts.get(keyOf(value));
    if (count == null
        || count.places < 2
        || count.form.layout().hasIdentity
        || !isCopied(value, count)) {
      return false;
    }
    boolean isTaken = count.isTaken || count.places > count.added.size();
    count.isTaken = true;
    return isTaken;
  }
}
