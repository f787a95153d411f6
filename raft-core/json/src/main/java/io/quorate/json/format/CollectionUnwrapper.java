// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.json.store.SerialForm;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the collection behind {@code Collections.unmodifiableList}, {@code synchronizedMap} and
 * their siblings. Reflection cannot read their fields, but serialization shows each object that
 * they refer to. Nothing is stored or deserialized.
 */
public final class CollectionUnwrapper extends ObjectOutputStream {
  private final Object outermost;
  private @Nullable Object wrapped;
  private boolean isReadOnly;

  /**
   * The innermost collection or map.
   *
   * @param isReadOnly whether any of its wrappers forbids changes
   */
  public record Content(Object collection, boolean isReadOnly) {}

  private CollectionUnwrapper(Object outermost) throws IOException {
    super(OutputStream.nullOutputStream());
    this.outermost = outermost;
    enableReplaceObject(true);
  }

  /** Returns whether a class only guards another collection. */
  public static boolean isWrapper(Class<?> type) {
    return isReadOnly(type)
        || type.getName().startsWith("java.util.Collections$Synchronized")
        || type.getName().startsWith("java.util.Collections$Checked");
  }

  /** Returns whether a class is that of {@code newSetFromMap}, which unwraps to its map. */
  public static boolean isSetFromMap(Class<?> type) {
    return type.getName().equals("java.util.Collections$SetFromMap");
  }

  private static boolean isReadOnly(Class<?> type) {
    return type.getName().startsWith("java.util.Collections$Unmodifiable");
  }

  /** Returns the collection behind all wrappers, which may be the argument. */
  @SuppressWarnings("ReferenceEquality")
  public static Object innermost(Object value) {
    boolean wraps = isWrapper(value.getClass()) || isSetFromMap(value.getClass());
    Object inner = wraps ? unwrap(value).collection() : value;
    return inner != value && isSetFromMap(inner.getClass()) ? innermost(inner) : inner;
  }

  /** Returns the collection behind a wrapper. */
  public static Content unwrap(Object wrapper) {
    try (CollectionUnwrapper out = new CollectionUnwrapper(wrapper)) {
      out.writeObject(wrapper);
      return new Content(out.wrapped == null ? wrapper : out.wrapped, out.isReadOnly);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  protected @Nullable Object replaceObject(Object next) {
    if (next == outermost || isWrapper(next.getClass())) {
      isReadOnly |= isReadOnly(next.getClass());
      return next;
    }
    Object collection = next instanceof SerialForm tracked ? tracked.shell() : next;
    if (wrapped == null && (collection instanceof Collection || collection instanceof Map)) {
      wrapped = collection;
    }
    return null;
  }
}
