// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonBackReference;
import io.quorate.json.store.Owner;
import io.quorate.json.store.Store;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.IdentityHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes copies of objects of a state, for code of the application that must not change them. A
 * tracked collection copies an element only when it hands that out, so a copy costs little.
 */
class Copier implements Owner {

  /** The copy of each object, or null while that is being made. */
  private final IdentityHashMap<Object, @Nullable Object> copies = new IdentityHashMap<>(4);

  private final IdentityHashMap<Object, Object> originals = new IdentityHashMap<>(4);

  /** Returns the store for the copy of a tracked collection. */
  Store contentOf(Store store) {
    return store.fork(this);
  }

  /** Returns a copy whose transient fields refer to what those of the original do. */
  final @Nullable Object copy(@Nullable Object value) {
    Shape shape = Shape.of(value);
    if (value == null || shape.isValue) {
      return value;
    } else if (copies.containsKey(value)) {
      return Objects.requireNonNullElse(copies.get(value), value);
    }
    Store store = Store.of(value);
    Object copy = store != null ? contentOf(store).newShell() : shape.createBlank();
    copies.put(value, copy);
    if (store == null) {
      @Nullable Object[] parts = shape.read(value);
      for (int i = 0; i < shape.childrenOf(parts); i++) {
        boolean isStored = i >= shape.fields.length || isStored(shape.fields[i]);
        parts[i] = isStored ? copy(parts[i]) : parts[i];
      }
      if (copy == null) {
        copy = shape.create(value, parts);
        copies.put(value, copy);
      } else {
        shape.write(copy, parts);
      }
    }
    originals.put(copy, value);
    return copy;
  }

  static boolean isStored(Field field) {
    return !Modifier.isTransient(field.getModifiers())
        && !field.isSynthetic()
        && !field.isAnnotationPresent(JsonBackReference.class);
  }

  /** Returns the object of which this is a copy, or the argument if it is none. */
  final @Nullable Object originalOf(@Nullable Object copy) {
    return originals.getOrDefault(copy, copy);
  }

  @Override
  public final Object handOutValue(Store store, @Nullable Object key, Object value) {
    return originals.containsKey(value) ? value : requireNonNull(copy(value));
  }

  @Override
  public final Object handOutKey(Store store, Object key, int index) {
    return handOutValue(store, key, key);
  }

  @Override
  public final boolean handsOutCopies() {
    return true;
  }
}
