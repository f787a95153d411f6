// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The shortcut of the check that reads a value back from its JSON. It recognizes the usual values
 * that certainly come back alike, and never finds a fault: for any other value, the check decides.
 *
 * <p>This class judges what is sent. A subclass judges what a typed state stores.
 */
public class Exactness {
  static final Exactness IN_TRANSIT = new Exactness();

  /** A deeper value may have a cycle. */
  private static final int MAX_DEPTH = 100;

  /** Jackson refuses some larger scales. */
  private static final int MAX_SCALE = 9999;

  private static final Set<Class<?>> COUNTERS =
      Set.of(AtomicBoolean.class, AtomicInteger.class, AtomicLong.class);

  /** Creates the shortcut for what is sent. */
  protected Exactness() {}

  /** Returns whether a value needs no look, because it has been checked with this type before. */
  protected boolean isKnown(DeclaredType type, Object value) {
    return false;
  }

  /** Returns true only if a collection or a map comes back alike when its elements do. */
  protected boolean keepsContainer(DeclaredType type, Object container) {
    return container instanceof List && type.is(List.class);
  }

  /** Returns whether copies of the values so far could show a fault even without a creator. */
  protected boolean needsCopies() {
    return false;
  }

  /** Returns a copy of a mutable value for a creator, which could change it, or null. */
  protected @Nullable Object isolate(DeclaredType type, Object value) {
    return value instanceof List<?> list && type.layoutOf(list).elements.isImmutable()
        ? new ArrayList<>(list)
        : null;
  }

  /** Returns true only if what a creator has put into a field is alike to the original value. */
  protected boolean isKept(Object original, Object given, Object made) {
    return original instanceof List<?> list
        && made instanceof List<?> copy
        && haveSame(list, copy, UnaryOperator.identity());
  }

  /** Returns whether two collections have the very same elements in the same order. */
  @SuppressWarnings("ReferenceEquality") // The equals of an application may ignore a field.
  protected static boolean haveSame(
      Collection<?> one, Collection<?> other, UnaryOperator<@Nullable Object> original) {
    Iterator<?> others = other.iterator();
    return one.size() == other.size()
        && one.stream().allMatch(element -> element == original.apply(others.next()));
  }

  /** Returns true only if a value comes back alike. */
  public final boolean holds(DeclaredType type, @Nullable Object value) {
    return holds(type, value, 0);
  }

  private boolean holds(DeclaredType type, @Nullable Object value, int depth) {
    if (value == null) {
      return type.keepsNull();
    } else if (type.isScalar(value)) {
      return !(value instanceof BigDecimal number) || Math.abs((long) number.scale()) <= MAX_SCALE;
    } else if (depth == MAX_DEPTH) {
      return false;
    }
    Layout layout = type.layoutOf(value);
    return switch (layout.kind) {
      case OBJECT ->
        isKnown(type, value) || (layout.isPlain() && ofObject(layout, value, depth + 1));
      case COLLECTION, MAP -> isKnown(type, value) || ofContainer(layout, value, depth + 1);
      case PRIMITIVE_ARRAY -> type.is(layout.type);
      case OPAQUE -> type.is(layout.type) && COUNTERS.contains(layout.type);
      case REFERENCE ->
        value instanceof Optional<?> optional
            && type.is(Optional.class)
            && layout.elements.keepsNull()
            && (optional.isEmpty() || holds(layout.elements, optional.get(), depth + 1));
      default -> false;
    };
  }

  private boolean ofContainer(Layout layout, Object container, int depth) {
    if (!JdkValues.isOfJdk(layout.type) || !keepsContainer(layout.declared, container)) {
      return false;
    }
    Collection<?> elements =
        container instanceof Map<?, ?> map ? map.values() : (Collection<?>) container;
    for (Object key : container instanceof Map<?, ?> map ? map.keySet() : Set.of()) {
      if (key == null || !layout.keys.isTrivial() || !layout.keys.isScalar(key)) {
        return false;
      }
    }
    for (Object element : elements) {
      if (!holds(layout.elements, element, depth)) {
        return false;
      }
    }
    return true;
  }

  private boolean ofObject(Layout layout, Object value, int depth) {
    for (Layout.Part part : layout.fields) {
      if (part.isBackReference() || !holds(part.type(), part.of(value), depth)) {
        return false;
      }
    }
    Binding binding = layout.binding();
    return !binding.hasCreator()
        || (binding.onlyAssigns() && !needsCopies())
        || isKeptByCreator(layout, value);
  }

  /** Returns true only if the creator of an object would neither reject nor change its fields. */
  @SuppressWarnings("ReferenceEquality")
  public final boolean isKeptByCreator(Layout layout, Object value) {
    Binding binding = layout.binding();
    @Nullable Object[] given = new Object[layout.fields.size()];
    for (int i = 0; i < given.length; i++) {
      Layout.Part part = layout.fields.get(i);
      Object original = binding.isArgument(i) ? part.of(value) : null;
      given[i] =
          original == null || part.type().isImmutable() ? original : isolate(part.type(), original);
      if (given[i] == null && original != null) {
        return false;
      }
    }
    Object made = binding.create(given);
    for (int i = 0; made != null && i < given.length; i++) {
      Layout.Part part = layout.fields.get(i);
      Object kept = binding.isArgument(i) ? part.of(made) : null;
      Object argument = given[i];
      boolean isKept = (kept == null || argument == null || part.type().isImmutable())
          ? (kept == argument
              || (kept != null && JdkValues.isImmutable(kept.getClass()) && kept.equals(argument)))
          : isKept(requireNonNull(part.of(value)), argument, kept);
      if (!isKept) {
        return false;
      }
    }
    return made != null && made.getClass() == layout.type;
  }
}
