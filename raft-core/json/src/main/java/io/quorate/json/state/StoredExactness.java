// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.CollectionBehaviour;
import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.DeclaredType;
import io.quorate.json.format.Exactness;
import io.quorate.json.format.NewValues;
import io.quorate.json.store.Store;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The shortcut of the check for what a call has stored. */
@SuppressWarnings("ReferenceEquality")
final class StoredExactness extends Exactness {
  private final Journal journal;
  private @Nullable Copier copier;

  /**
   * Whether a value was old, a creator could change one, or a collection was no list, so that equal
   * elements could merge.
   */
  private boolean needsCopies;

  /** The tracked collections of which a creator makes hash tables, which a restore sorts. */
  final List<Object> rehashed = new ArrayList<>(0);

  StoredExactness(Journal journal) {
    this.journal = journal;
  }

  /** The changes within an old object are checked on their own. */
  @Override
  protected boolean isKnown(DeclaredType type, Object value) {
    Form form = journal.formOf(Store.of(value));
    if (form == null && !Shape.of(value).isValue) {
      Journal.Saved saved = journal.firstOf(value);
      form = saved == null || saved.isDoubtful() || saved.form().shape.contents != null
          ? null
          : saved.form();
    }
    needsCopies |= form != null;
    return form != null && form.place.role == Place.Role.CHECKED && form.place.type() == type;
  }

  @Override
  protected boolean keepsContainer(DeclaredType type, Object container) {
    needsCopies |= !(container instanceof List);
    return !CollectionUnwrapper.isWrapper(container.getClass())
        && !CollectionBehaviour.isView(container)
        && NewValues.restoredClassOf(type, container) != null;
  }

  @Override
  protected boolean needsCopies() {
    return needsCopies;
  }

  @Override
  protected @Nullable Object isolate(DeclaredType type, Object value) {
    needsCopies = true;
    try {
      return copier().copy(value);
    } catch (RuntimeException _) {
      return null;
    }
  }

  private Copier copier() {
    copier = copier == null ? new Copier() : copier;
    return copier;
  }

  @Override
  protected boolean isKept(Object original, Object given, Object made) {
    Store store = Store.of(original);
    if (made == given && store != null && requireNonNull(Store.of(made)).isUnchangedForkOf(store)) {
      return true;
    }
    Shape shape = Shape.of(original);
    if (!(made instanceof Collection || made instanceof Map) || shape.contents == null) {
      return made == given
          && (shape.contents == null
              || shape.contents.width() == 0
              || hasSameElements(shape.read(original), shape.read(made)));
    }
    boolean isHashed = CollectionBehaviour.isHashTable(made);
    if (isHashed && store != null && !store.kind().isTable()) {
      rehashed.add(original);
    }
    // A constructor that makes another kind of collection is rare enough for the whole check.
    boolean isSameKind = made == given
        || made.getClass() == original.getClass()
        || (made instanceof List
            && original instanceof List
            && CollectionBehaviour.isUnmodifiable(made.getClass()));
    return isSameKind
        && CollectionBehaviour.comparatorOf(made) == null
        && hasSameElements(Contents.elementsOf(original), Contents.elementsOf(made));
  }

  private boolean hasSameElements(@Nullable Object[] originals, @Nullable Object[] made) {
    return haveSame(Arrays.asList(originals), Arrays.asList(made), copier()::originalOf);
  }
}
