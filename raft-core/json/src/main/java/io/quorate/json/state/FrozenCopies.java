// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.CollectionUnwrapper;
import io.quorate.json.format.JdkValues;
import io.quorate.json.store.Owner;
import io.quorate.json.store.Store;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The copies of a {@link Frozen} state for Jackson, which runs code of the application. No copy
 * leads to an object that can change. Nothing remembers them, so they need little heap.
 */
@SuppressWarnings("ReferenceEquality")
final class FrozenCopies implements Owner {
  private final Frozen<?> frozen;

  FrozenCopies(Frozen<?> frozen) {
    this.frozen = frozen;
  }

  @Nullable
  Object copy(@Nullable Object value) {
    Shape shape = Shape.of(value);
    Store store = Store.of(value);
    boolean isContainer = value instanceof Collection || value instanceof Map;
    if (store != null) {
      return frozen.versionOf(store, this).newShell();
    } else if (value == null || (shape.isValue && !isContainer)) {
      return value;
    }
    @Nullable
    Object[] parts = isContainer && shape.fields.length == 0
        ? Contents.elementsOf(frozen.contentOf(value))
        : frozen.partsOf(value, shape).clone();
    boolean isSame = !shape.mayChange() && !CollectionUnwrapper.isWrapper(value.getClass());
    for (int i = 0; i < shape.childrenOf(parts); i++) {
      Object part = parts[i];
      boolean isStored = i >= shape.fields.length || Copier.isStored(shape.fields[i]);
      parts[i] = isStored
          ? copy(part)
          : part != null && JdkValues.isImmutable(part.getClass()) ? part : null;
      isSame &= parts[i] == part;
    }
    return isSame ? value : shape.create(value, parts);
  }

  @Override
  public Object handOutValue(Store store, @Nullable Object key, Object value) {
    return requireNonNull(copy(value));
  }

  @Override
  public Object handOutKey(Store store, Object key, int index) {
    return requireNonNull(copy(key));
  }

  @Override
  public boolean handsOutCopies() {
    return true;
  }
}
