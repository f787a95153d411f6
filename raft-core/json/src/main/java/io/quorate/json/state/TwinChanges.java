// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.PathWalk;
import io.quorate.json.format.Reading;
import io.quorate.json.state.Twins.Group;
import io.quorate.json.state.Twins.Twin;
import io.quorate.json.store.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one call has done to {@link Twins}, and whether plain Java would have done the same. */
@SuppressWarnings("ReferenceEquality")
final class TwinChanges {
  private final Journal journal;
  private final Twins twins;

  /** The twins that the call may have read, with their places. */
  private final Map<Twin, Place> used = new LinkedHashMap<>();

  private final List<Twin> changed = new ArrayList<>();
  private final List<Twin> gone = new ArrayList<>();

  /** Looks at a call that has returned, before the commit itself reads any collection. */
  TwinChanges(Journal journal) {
    this.journal = journal;
    twins = journal.twins;
    for (Store store : journal.usedTwins) {
      add(store, requireNonNull(journal.formOf(store)), false);
    }
    for (Store store : journal.written) {
      if (store.twin != null) {
        add(store, requireNonNull(journal.formOf(store)), Progress.hasChanged(store));
      }
    }
    for (Journal.Saved saved : journal.saved) {
      if (saved.form().shape.isMutable && twins.groupOf(saved.object()) != null) {
        add(saved.object(), saved.form(), Progress.hasChanged(saved));
      }
    }
  }

  private void add(Object node, Form form, boolean hasChanged) {
    Twin twin = twins.of(node);
    if (twin != null && twin.group != null) {
      used.put(twin, form.place);
      if (hasChanged) {
        changed.add(twin);
      }
    }
  }

  /** Finds the twins that have left the state. */
  void findGone(Changes changes) {
    if (changes.removals.isEmpty() || (!twins.areShared() && changed.isEmpty())) {
      return;
    }
    for (Object node : References.goneAfter(journal, changes)) {
      Twin twin = twins.of(node);
      if (twin != null && twin.isStored) {
        gone.add(twin);
      }
    }
  }

  /** Returns the place of a twin that the call may have read after another one changed, or null. */
  @Nullable
  String faultOfReads() {
    Map<Group, Integer> readers = new HashMap<>();
    for (Map.Entry<Twin, Place> each : used.entrySet()) {
      Group group = requireNonNull(each.getKey().group);
      readers.merge(group, 1, Integer::sum);
      if (group.isOutdated) {
        return each.getValue().name + ": an index has the copy of a value that lay in two places,"
            + " and the stored one has changed since. Let the index have keys.";
      }
    }
    for (Twin twin : changed) {
      if (readers.getOrDefault(twin.group, 0) > 1) {
        return faultOf(twin);
      }
    }
    return null;
  }

  /** Returns the place of a twin that has changed while another one is stored or read, or null. */
  @Nullable
  String fault(Place root, Object state) {
    String fault = faultOfReads();
    if (fault != null || changed.isEmpty()) {
      return fault;
    }
    // No two changed twins have the same group, because each has been read.
    Map<Group, Twin> byGroup = new LinkedHashMap<>();
    Map<Group, Integer> others = new HashMap<>();
    for (Twin twin : changed) {
      Group group = requireNonNull(twin.group);
      byGroup.put(group, twin);
      others.put(group, group.stored - (twin.isStored ? 1 : 0));
    }
    for (Twin twin : gone) {
      if (byGroup.get(twin.group) != twin) {
        others.computeIfPresent(twin.group, (_, count) -> count - 1);
      }
    }
    byGroup.keySet().removeIf(group -> others.getOrDefault(group, 0) <= 0);
    if (byGroup.isEmpty()) {
      return null;
    }
    // The counts rest on guesses about the objects of an index, so a walk confirms the failure.
    List<Twin> guilty = new ArrayList<>();
    PathWalk.forEach(root.type(), state, Reading.DIRECT, (part, _) -> {
      Twin other = twins.of(Twins.nodeOf(part));
      Twin twin = other == null ? null : byGroup.get(other.group);
      if (twin != null && twin != other && guilty.isEmpty()) {
        guilty.add(twin);
      }
    });
    return guilty.isEmpty() ? null : faultOf(guilty.getFirst());
  }

  private String faultOf(Twin twin) {
    return requireNonNull(used.get(twin)).name + ": it has changed in one place, but a command has"
        + " stored it in another place too, which has its own copy. Store it once and refer to it"
        + " by a key, or put a changed copy in its place.";
  }

  /** Passes the changes on to the twins, when the call can no longer fail. */
  void keep() {
    gone.forEach(twins::onGone);
    changed.forEach(twins::onChanged);
  }
}
