// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.JsonSharing;
import io.quorate.json.store.Store;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The end of a call that keeps its changes. */
final class Commit {
  private final Places places;
  private final Journal journal;
  private final Changes changes;
  private final CommitCheck check;
  private final JsonSharing sharing;
  private final Object state;

  /** Null if the state has never had a twin. */
  private final @Nullable TwinChanges twins;

  /** The additions with the values that they have in the end, if {@link Parents} needs them. */
  private final List<Changes.Addition> adopted = new ArrayList<>(0);

  private @Nullable Adoption adoption;

  Commit(Places places, Object state, JsonSharing sharing) {
    this.places = places;
    journal = places.journal;
    this.state = state;
    twins = journal.twins.hasAny() ? new TwinChanges(journal) : null;
    changes = new Changes(journal);
    check = new CommitCheck(places, changes, state, sharing);
    this.sharing = sharing;
  }

  /**
   * Returns what a snapshot would refuse of the changes, or null. Call it before {@link #adopt}.
   */
  @Nullable
  String fault() {
    String fault = changes.hasStoredChange ? check.fault() : null;
    if (twins != null) {
      twins.findGone(changes);
    }
    return fault;
  }

  /**
   * Returns what plain Java objects would have done otherwise, or null. Call it after the above.
   */
  @Nullable
  String strictFault() {
    String fault = twins == null ? null : twins.fault(places.root, state);
    return fault != null
        ? fault
        : new StrictCheck(places, changes, check.references, state, sharing).fault();
  }

  /** Converts the new values. The call can still be taken back. */
  void adopt() {
    if (!changes.additions.isEmpty()) {
      Pins pins = new Pins(places, journal::isOld);
      if (places.hasTransients()) {
        changes.additions.forEach(each -> pins.scan(each.place(), each.value(), 0));
      }
      adoption = new Adoption(places, pins, check.references);
      adopt(adoption, /* areStored= */ true);
      adopt(adoption, /* areStored= */ false);
      adoption.finish();
    }
    for (Object table : check.exactness.rehashed) {
      Form form = requireNonNull(journal.formOf(Store.of(table)));
      Contents.refill(table, Contents.elementsOf(Adoption.sorted(form, table)));
    }
  }

  /** Updates what the strict checks of later calls need. No rollback takes that back. */
  void keep() {
    keepParents();
    if (twins != null) {
      twins.keep();
    }
    if (adoption != null && !adoption.copies.isEmpty()) {
      journal.twins.add(adoption.copies);
    }
    if (adoption != null && journal.twins.hasAny()) {
      adoption.forEachAdopted(journal.twins::onReplaced);
    }
  }

  private void keepParents() {
    Parents parents = journal.parents;
    if (parents == null) {
      return;
    }
    journal.parents = null; // If an error ends this method, the next command walks the state.
    changes.removals.forEach(each -> parents.remove(each.value()));
    for (Changes.Addition each : adopted) {
      Form holder = each.holder() instanceof Journal.Saved saved
          ? saved.form()
          : requireNonNull(journal.formOf((Store) each.holder()));
      Object value = requireNonNull(each.value());
      parents.add(each.container(), holder, each.place(), value, check.references::isOld, 0);
    }
    journal.parents = parents;
  }

  @SuppressWarnings("ReferenceEquality")
  private void adopt(Adoption adoption, boolean areStored) {
    Map<Journal.Saved, @Nullable Object[]> replaced = Map.of();
    for (Changes.Addition each : changes.additions) {
      if (each.place().isStored() != areStored || check.references.isGone(each.container())) {
        continue;
      }
      int depth = areStored ? each.depth() : 0;
      Object value = each.isKey()
          ? adoption.adoptKey(each.place(), each.value(), depth)
          : adoption.adopt(each.place(), each.value(), depth);
      if (areStored && value != null && journal.parents != null) {
        adopted.add(each.with(value));
      }
      if (value == null || value == each.value()) {
        continue;
      }
      if (each.holder() instanceof Journal.Saved saved) {
        replaced = replaced.isEmpty() ? new IdentityHashMap<>(4) : replaced;
        replaced
            .computeIfAbsent(saved, _ -> saved.form().shape.read(saved.object()))[
            (Integer) each.position()] = value;
      } else {
        ((Store) each.holder()).replace((Store.Added) each.position(), value);
      }
    }
    replaced.forEach((saved, parts) -> saved.form().shape.write(saved.object(), parts));
  }
}
