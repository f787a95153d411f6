// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.JsonSharing;
import io.quorate.json.store.Store;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The end of a call that keeps its changes. */
final class Commit {
  private final Places places;
  private final Journal journal;
  private final Changes changes;
  private final CommitCheck check;

  Commit(Places places, Object state, JsonSharing sharing) {
    this.places = places;
    journal = places.journal;
    changes = new Changes(journal);
    check = new CommitCheck(places, changes, state, sharing);
  }

  /**
   * Returns what a snapshot would refuse of the changes, or null. Call it before {@link #adopt}.
   */
  @Nullable
  String fault() {
    return changes.hasStoredChange ? check.fault() : null;
  }

  /** Converts the new values. */
  void adopt() {
    if (!changes.additions.isEmpty()) {
      Pins pins = new Pins(places, journal::isOld);
      if (places.hasTransients()) {
        changes.additions.forEach(each -> pins.scan(each.place(), each.value(), 0));
      }
      Adoption adoption = new Adoption(places, pins, check.references);
      adopt(adoption, /* areStored= */ true);
      adopt(adoption, /* areStored= */ false);
      adoption.finish();
    }
    for (Object table : check.exactness.rehashed) {
      Form form = requireNonNull(journal.formOf(Store.of(table)));
      Contents.refill(table, Contents.elementsOf(Adoption.sorted(form, table)));
    }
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
