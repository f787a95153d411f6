// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a call has put into the objects and the collections of the state, and what it has removed.
 */
final class Changes {
  /**
   * A value that is new in its place.
   *
   * @param holder the entry of the object that has it, or the store that has it
   * @param position the index of the part, or its {@link Store.Added}
   * @param depth number of JSON levels that enclose it
   */
  record Addition(
      Object holder, Object position, Place place, @Nullable Object value, int depth) {
    /** Returns the object or the store that has the value. */
    Object container() {
      return holder instanceof Journal.Saved saved ? saved.object() : holder;
    }

    Addition in(Place other) {
      return new Addition(holder, position, other, value, depth);
    }

    Addition with(Object other) {
      return new Addition(holder, position, place, other, depth);
    }

    /** Returns whether the holder may hash the value. */
    boolean isKey() {
      return position instanceof Store.Added added
          ? added.isKey()
          : container() instanceof Set || container() instanceof Map;
    }
  }

  /** A value with a stored place that it has, or has left. */
  record Placed(Place place, Object value) {}

  final List<Addition> additions = new ArrayList<>();
  final List<Placed> removals = new ArrayList<>();

  /** The changed objects that have a creator or a format of their own, or only a content. */
  final List<Journal.Saved> changedWhole = new ArrayList<>();

  /** Whether the fields or the content of any object outside the stores may have changed. */
  boolean hasChangedObjects;

  /** Whether anything stored may have changed. */
  boolean hasStoredChange;

  /** Whether anything may have changed whose JSON a serializer or an annotation decides. */
  boolean hasCoveredChange;

  private final Journal journal;

  Changes(Journal journal) {
    this.journal = journal;
    for (int i = 0; i < journal.saved.size(); i++) {
      if (journal.saved.get(i).hasChanged()) {
        addChangesOf(journal.saved.get(i));
      }
    }
    for (int i = 0; i < journal.written.size(); i++) {
      addChangesOf(journal.written.get(i));
    }
  }

  private void note(Place place) {
    hasStoredChange |= place.isStored();
    hasCoveredChange |= place.role == Place.Role.COVERED;
  }

  private void addChangesOf(Journal.Saved saved) {
    Form form = saved.form();
    @Nullable Object[] before = saved.parts();
    @Nullable Object[] now = form.shape.read(saved.object());
    hasChangedObjects = true;
    int fields = form.shape.fields.length;
    if (form.hasCreator || form.hasOwnFormat || form.shape.childrenOf(now) < now.length) {
      changedWhole.add(saved);
    }
    for (int i = 0; i < fields; i++) {
      if (!form.shape.isSame(before[i], now[i], i)) {
        note(form.placeOf(i));
        if (!form.placeOf(i).isTrivial && isFirst(saved, before[i], now[i])) {
          remove(form.placeOf(i), before[i]);
          add(saved, i, form.placeOf(i), now[i], saved.depth());
        }
      }
    }
    if (form.shape.contents != null) {
      note(form.place);
      addContent(saved, now);
    }
  }

  /** A later entry of the same object may show a value that it had only during the call. */
  @SuppressWarnings("ReferenceEquality")
  private boolean isFirst(Journal.Saved saved, @Nullable Object before, @Nullable Object now) {
    return (Shape.of(before).isValue && Shape.of(now).isValue)
        || journal.firstOf(saved.object()) == saved;
  }

  private void addContent(Journal.Saved saved, @Nullable Object[] now) {
    Form form = saved.form();
    int first = form.shape.fields.length;
    List<Store.Added> added = new ArrayList<>();
    List<Store.Removed> removed = new ArrayList<>();
    for (int i = first; i < form.shape.childrenOf(now); i++) {
      added.add(new Store.Added(now[i], form.placeOf(i) != form.values, null, i));
    }
    for (int i = first; i < form.shape.childrenOf(saved.parts()); i++) {
      removed.add(new Store.Removed(saved.parts()[i], form.placeOf(i) != form.values));
    }
    Store.Changes net = Store.withoutMoves(added, removed);
    net.removed().forEach(each -> remove(each.isKey() ? form.keys : form.values, each.value()));
    net.added()
        .forEach(each ->
            add(saved, each.index(), form.placeOf(each.index()), each.value(), saved.depth()));
  }

  private void addChangesOf(Store store) {
    Form form = requireNonNull(journal.formOf(store));
    note(form.place);
    boolean isTrivial = form.place.isStored()
        ? form.keys.isTrivial && form.values.isTrivial && !store.hasNullKey()
        : !journal.hasStoredMutables();
    if (isTrivial) {
      return;
    }
    Store.Changes net = store.changes();
    for (Store.Removed each : net.removed()) {
      remove(each.isKey() ? form.keys : form.values, each.value());
    }
    for (Store.Added each : net.added()) {
      Place place = each.isKey() ? form.keys : form.values;
      if (!place.isTrivial || each.value() == null) {
        add(store, each, place, each.value(), store.depth);
      }
    }
  }

  private void add(Object holder, Object position, Place place, @Nullable Object value, int depth) {
    if (place.isStored() || !Shape.of(value).isValue) {
      additions.add(new Addition(holder, position, place, value, depth));
    }
  }

  private void remove(Place place, @Nullable Object value) {
    if (value != null && place.isStored() && !place.isImmutable) {
      removals.add(new Placed(place, value));
    }
  }
}
