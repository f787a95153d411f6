// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The shortcut of the check that reads a value back from its JSON. It recognizes the usual values
 * that certainly come back alike, and never finds a fault: for any other value, the check decides.
 */
final class Exactness {
  /** A deeper value may have a cycle. */
  private static final int MAX_DEPTH = 100;

  /** Jackson refuses some larger scales. */
  private static final int MAX_SCALE = 9999;

  private Exactness() {}

  /** Returns true only if a value comes back alike. */
  static boolean holds(DeclaredType type, @Nullable Object value) {
    return holds(type, value, 0);
  }

  private static boolean holds(DeclaredType type, @Nullable Object value, int depth) {
    if (value == null) {
      return type.keepsNull();
    } else if (type.isScalar(value)) {
      return !(value instanceof BigDecimal number) || Math.abs((long) number.scale()) <= MAX_SCALE;
    } else if (depth == MAX_DEPTH) {
      return false;
    }
    Layout layout = type.layoutOf(value);
    return switch (layout.kind) {
      case OBJECT -> layout.isPlain() && ofObject(layout, value, depth + 1);
      case COLLECTION ->
        value instanceof List<?> list
            && type.is(List.class)
            && JdkValues.isOfJdk(layout.type)
            && allHold(layout.elements, list, depth + 1);
      case REFERENCE ->
        value instanceof Optional<?> optional
            && type.is(Optional.class)
            && layout.elements.keepsNull()
            && (optional.isEmpty() || holds(layout.elements, optional.get(), depth + 1));
      default -> false;
    };
  }

  private static boolean allHold(DeclaredType type, Collection<?> elements, int depth) {
    for (Object element : elements) {
      if (!holds(type, element, depth)) {
        return false;
      }
    }
    return true;
  }

  private static boolean ofObject(Layout layout, Object value, int depth) {
    @Nullable Object[] parts = new Object[layout.fields.size()];
    for (int i = 0; i < parts.length; i++) {
      Layout.Part part = layout.fields.get(i);
      parts[i] = part.of(value);
      if (part.isBackReference() || !holds(part.type(), parts[i], depth)) {
        return false;
      }
    }
    return !layout.binding().hasCreator() || isKeptByCreator(layout, parts);
  }

  /** The creator gets new lists, as in a restore, and nothing else that it could change. */
  private static boolean isKeptByCreator(Layout layout, @Nullable Object[] parts) {
    @Nullable Object[] given = parts.clone();
    for (int i = 0; i < given.length; i++) {
      DeclaredType type = layout.fields.get(i).type();
      if (given[i] instanceof List<?> list && type.layoutOf(list).elements.isImmutable()) {
        given[i] = new ArrayList<>(list);
      } else if (given[i] != null && !type.isImmutable()) {
        return false;
      }
    }
    Object made = layout.binding().create(given);
    for (int i = 0; made != null && i < parts.length; i++) {
      if (layout.binding().isArgument(i)
          && !isSame(parts[i], layout.fields.get(i).of(made))) {
        return false;
      }
    }
    return made != null && made.getClass() == layout.type;
  }

  @SuppressWarnings("ReferenceEquality") // The equals of an application may ignore a field.
  private static boolean isSame(@Nullable Object one, @Nullable Object other) {
    if (one instanceof List<?> list && other instanceof List<?> copy) {
      Iterator<?> others = copy.iterator();
      return list.size() == copy.size()
          && list.stream().allMatch(element -> element == others.next());
    }
    return one == other
        || (one != null && JdkValues.isImmutable(one.getClass()) && one.equals(other));
  }
}
