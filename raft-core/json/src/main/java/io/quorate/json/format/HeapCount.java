// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.json.store.Tracked;
import java.lang.reflect.Array;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * An estimate of the heap that the values of a walk occupy, by the layouts of HotSpot. The
 * collector's figures cannot replace it, because they include garbage.
 */
public final class HeapCount {
  /** The heap of the JVM. */
  public static final long MAX_BYTES = Runtime.getRuntime().maxMemory();

  /** A larger heap has no compressed references. */
  private static final int REFERENCE = MAX_BYTES < 32L << 30 ? 4 : 8;

  /**
   * Compact object headers have 8 bytes. All sizes here assume the usual ones, so that the estimate
   * is then up to a quarter too high, which only asks for more headroom.
   */
  private static final int HEADER = 12;

  /** A shell with its store. */
  private static final int COLLECTION = 20 * REFERENCE + 32;

  /**
   * The entries of an object in a transaction's journal and in a frozen state, without its parts.
   */
  private static final int SAVED = 14 * REFERENCE + 80;

  /** A node of an image with its occurrence, without its parts. */
  private static final int IMAGE = 8 * REFERENCE + 24;

  /** Recent texts by their hashes, because many objects may have the very same one. */
  private final @Nullable String[] recent = new String[256];

  private long bytes;
  private long savedBytes;
  private long imageBytes;

  HeapCount() {}

  @SuppressWarnings("ReferenceEquality")
  void addText(String text, long hash) {
    int slot = (int) hash & (recent.length - 1);
    bytes += recent[slot] == text ? 0 : ofText(text);
    recent[slot] = text;
  }

  /** Returns the size of a text. */
  public static long ofText(String text) {
    return 44 + (long) text.length() * (text.isEmpty() || text.charAt(0) < 256 ? 1 : 2);
  }

  void addNumber(Number number) {
    bytes += Math.abs(number.longValue()) < 128 ? 0 : number instanceof Long ? 24 : 16;
  }

  void add(Layout layout, Object value, Object content) {
    bytes += layout.shallowBytes + ofContent(value, content);
    if (layout.kind != Layout.Kind.CONSTANT && layout.kind != Layout.Kind.ENUM) {
      imageBytes += IMAGE + (long) REFERENCE * (layout.fields.size() + sizeOf(content));
    }
    if (layout.hasMutableField) {
      savedBytes += SAVED + 2L * layout.shallowBytes;
    } else if (value instanceof Tracked) {
      // The earlier version of the tree, and of each entry.
      savedBytes +=
          SAVED + (long) sizeOf(content) * (value instanceof Map ? 7 * REFERENCE : REFERENCE);
    }
  }

  /** Returns the size of an object of a class, without what it refers to. */
  public static int ofFields(Class<?> type) {
    if (type.isEnum() || Enum.class.isAssignableFrom(type) || type == Boolean.class) {
      return 0;
    } else if (JdkValues.isOfJdk(type)) {
      return Number.class.isAssignableFrom(type) || type == Instant.class ? 24 : 32;
    }
    return (HEADER
            + Reflection.instanceFields(type).stream()
                .mapToInt(field -> widthOf(field.getType()))
                .sum()
            + 7)
        & ~7;
  }

  /** Returns the size of the entries of a collection or an array, without its elements. */
  public static long ofContent(Object value, Object content) {
    long size = sizeOf(content);
    if (value.getClass().isArray()) {
      return size * widthOf(value.getClass().getComponentType());
    } else if (!(value instanceof Map || value instanceof Set)) {
      return value instanceof Collection
          ? (value instanceof Tracked ? COLLECTION - 48 : 0) + size * (REFERENCE + 1)
          : 0;
    }
    long table = size * (5 * REFERENCE + 20);
    if (!(value instanceof Tracked)
        || !(value instanceof LinkedHashMap
            || value instanceof LinkedHashSet
            || value instanceof SortedMap
            || value instanceof SortedSet)) {
      return table + 32;
    }
    boolean hasIndex = size > 8 && !(value instanceof SortedMap || value instanceof SortedSet);
    return COLLECTION - 16 + size * (3 * REFERENCE + 18) + (hasIndex ? table : 0);
  }

  private static int sizeOf(Object content) {
    if (content instanceof Map<?, ?> map) {
      return map.size();
    }
    return content instanceof Collection<?> all
        ? all.size()
        : content.getClass().isArray() ? Array.getLength(content) : 0;
  }

  private static int widthOf(Class<?> type) {
    if (type == long.class || type == double.class) {
      return 8;
    }
    return type == byte.class || type == boolean.class ? 1 : type.isPrimitive() ? 4 : REFERENCE;
  }

  /** Returns the heap of the values themselves. */
  public long bytes() {
    return bytes;
  }

  /** Returns what a command keeps besides if it changes every object while the state is frozen. */
  public long savedBytes() {
    return savedBytes;
  }

  /** Returns what one {@link StateImage} needs besides. */
  long imageBytes() {
    return imageBytes;
  }
}
