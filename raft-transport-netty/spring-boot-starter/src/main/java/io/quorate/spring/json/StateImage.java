// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import io.quorate.spring.json.Layout.Kind;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An immutable tree of everything that a state contains. Another thread can compare it with the
 * image of a restored copy, while commands change the state. An image is null, an immutable value
 * itself, a {@link Node} or a {@link Repeated}.
 */
final class StateImage {
  private static final Object[] NONE = {};

  /**
   * A value with parts.
   *
   * @param content a text, a copy of an array of primitives, or a {@link CollectionBehaviour}
   * @param elements the elements, or the keys and the values of a map in turn
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Node(
      Layout layout,
      @Nullable Object content,
      @Nullable Object[] fields,
      @Nullable Object[] elements) {}

  /** A mutable value that has occurred before within this field, or a view of an unknown one. */
  record Repeated(@Nullable Field first) {}

  private final IdentityHashMap<Object, @Nullable Field> mutables = new IdentityHashMap<>();

  /** The collections behind unmodifiable wrappers. Several wrappers may share one. */
  private final IdentityHashMap<Object, @Nullable Field> viewed = new IdentityHashMap<>();

  private StateImage() {}

  static @Nullable Object of(DeclaredType type, @Nullable Object state) {
    return new StateImage().image(type, state, null);
  }

  private @Nullable Object image(DeclaredType type, @Nullable Object value, @Nullable Field place) {
    if (value == null || value instanceof String) {
      return value;
    }
    Layout layout = type.layoutOf(value);
    if (layout.kind == Kind.CONSTANT || layout.kind == Kind.ENUM) {
      return value;
    }
    if ((layout.kind == Kind.COLLECTION || layout.kind == Kind.MAP)
        && Wrappers.isWrapper(layout.type)) {
      Wrappers.Content content = Wrappers.unwrap(value);
      Object inner = content.collection();
      if (!content.isReadOnly() && !Wrappers.isWrapper(inner.getClass())) {
        return image(type, inner, place);
      } else if (mutables.containsKey(inner) || CollectionBehaviour.isView(inner)) {
        return new Repeated(mutables.get(inner));
      }
      viewed.put(inner, place);
    } else if (layout.kind == Kind.COLLECTION && CollectionBehaviour.isView(value)) {
      return new Repeated(null);
    }
    if (isMutable(layout, value)) {
      if (mutables.containsKey(value) || viewed.containsKey(value)) {
        return new Repeated(mutables.getOrDefault(value, viewed.get(value)));
      }
      mutables.put(value, place);
    }
    @Nullable Object[] fields = new Object[layout.fields.size()];
    for (int i = 0; i < fields.length; i++) {
      Layout.Part part = layout.fields.get(i);
      fields[i] = image(part.type(), part.of(value), part.field());
    }
    return new Node(layout, content(layout, value), fields, elements(layout, value, place));
  }

  /** Programs use a {@code byte[]} and a {@code Date} as values, and share them. */
  private static boolean isMutable(Layout layout, Object value) {
    return layout.hasMutableField
        || layout.hasIdentity
        || switch (layout.kind) {
          case COLLECTION, MAP -> !CollectionBehaviour.isUnmodifiable(layout.type);
          case ARRAY, PRIMITIVE_ARRAY -> !(value instanceof byte[]) && Array.getLength(value) > 0;
          case REFERENCE -> value instanceof AtomicReference;
          case OPAQUE ->
            value instanceof Appendable
                || layout.type.getPackageName().equals("java.util.concurrent.atomic");
          case CONSTANT, ENUM, ENTRY, OBJECT -> false;
        };
  }

  private static @Nullable Object content(Layout layout, Object value) {
    return switch (layout.kind) {
      case OPAQUE -> JdkValues.text(value);
      case COLLECTION, MAP -> CollectionBehaviour.of(value);
      case PRIMITIVE_ARRAY -> {
        int length = Array.getLength(value);
        Object copy = Array.newInstance(layout.type.getComponentType(), length);
        System.arraycopy(value, 0, copy, 0, length);
        yield copy;
      }
      case CONSTANT, ENUM, ARRAY, ENTRY, REFERENCE, OBJECT -> null;
    };
  }

  private @Nullable Object[] elements(Layout layout, Object value, @Nullable Field place) {
    return switch (layout.kind) {
      case ARRAY, COLLECTION, REFERENCE -> {
        @Nullable Object[] images = Layout.elementsOf(value).toArray(new Object[0]);
        for (int i = 0; i < images.length; i++) {
          images[i] = image(layout.elements, images[i], place);
        }
        yield images;
      }
      case MAP -> entries(layout, ((Map<?, ?>) value).entrySet(), place);
      case ENTRY -> entries(layout, List.of((Map.Entry<?, ?>) value), place);
      case CONSTANT, ENUM, OPAQUE, PRIMITIVE_ARRAY, OBJECT -> NONE;
    };
  }

  private @Nullable Object[] entries(
      Layout layout, Collection<? extends Map.Entry<?, ?>> entries, @Nullable Field place) {
    @Nullable Object[] images = new Object[2 * entries.size()];
    int next = 0;
    for (Map.Entry<?, ?> entry : entries) {
      images[next++] = image(layout.keys, entry.getKey(), place);
      images[next++] = image(layout.elements, entry.getValue(), place);
    }
    return images;
  }
}
