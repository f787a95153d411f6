// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.JdkValues;
import io.quorate.json.store.Store;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What one call of a timer has done to the stored state. */
public enum Progress {
  /** It has changed nothing, or has only replaced values by equal ones. */
  NONE,

  /** It has changed something. */
  CHANGED,

  /** It has left fewer elements in the collections, which it cannot do without end. */
  SHRUNK;

  static Progress of(Journal journal) {
    boolean hasChanged = false;
    long growth = 0;
    for (Store store : journal.written) {
      if (requireNonNull(journal.formOf(store)).place.isStored()) {
        growth += store.size() - store.markedSize();
        hasChanged = hasChanged || growth != 0 || store.differsFromMark(Progress::isEqual);
      }
    }
    for (Journal.Saved saved : journal.saved) {
      hasChanged =
          hasChanged || (saved.form().place.isStored() && saved.hasChanged() && hasChanged(saved));
    }
    return growth < 0 ? SHRUNK : hasChanged ? CHANGED : NONE;
  }

  private static boolean hasChanged(Journal.Saved saved) {
    Form form = saved.form();
    @Nullable Object[] now = form.shape.read(saved.object());
    return form.shape.contents != null
        || IntStream.range(0, now.length)
            .anyMatch(i -> form.placeOf(i).isStored() && !isEqual(now[i], saved.parts()[i]));
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isEqual(@Nullable Object one, @Nullable Object other) {
    return one == other
        || (one != null && JdkValues.isImmutable(one.getClass()) && one.equals(other));
  }
}
