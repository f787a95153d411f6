// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static java.util.Objects.requireNonNull;

import io.quorate.json.format.mapper.DefaultValueFields;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A hash by which a state is compared with its restored copy. Unlike the digest, it tells null from
 * 0 and from empty, and includes the classes of objects and the order of sets and maps. It is never
 * stored.
 */
final class Fingerprint extends ValueDigest {
  private static final long OF_CONTAINERS = 2;

  /** The collections whose elements have been hashed and dropped. */
  private final IdentityHashMap<Object, Elements> emptied = new IdentityHashMap<>();

  private long content;
  private long orders;
  private long hashTables;

  Fingerprint(Reading reading) {
    super(reading, /* hasOrder= */ true);
  }

  /** Hashes a whole state, and returns this object. */
  Fingerprint of(DeclaredType type, @Nullable Object state) {
    content = hash(type, state);
    return this;
  }

  /**
   * Returns whether two states are alike. A restore gives an order to the tables that a constructor
   * makes.
   */
  boolean matches(Fingerprint other) {
    return content == other.content && (orders == other.orders || hashTables != other.hashTables);
  }

  /** Hashes the present elements of a collection, which the caller then drops. */
  void addPiece(DeclaredType type, Object collection) {
    Layout layout = type.layoutOf(collection);
    emptied.computeIfAbsent(collection, _ -> new Elements(isInOrder(layout, collection)));
    add(requireNonNull(emptied.get(collection)), layout, collection);
  }

  @Override
  long hash(DeclaredType type, @Nullable Object value) {
    Elements dropped = emptied.isEmpty() ? null : emptied.remove(value);
    if (value == null || value instanceof String) {
      return value == null ? 1 : super.hash(type, value);
    }
    return pair(
        tokenOf(type.layoutOf(value), value),
        dropped != null ? finish(dropped, value) : super.hash(type, value));
  }

  private static long tokenOf(Layout layout, Object value) {
    // A commit has checked the class of each collection. A lock comes back as an empty map.
    if (value instanceof Collection
        || value instanceof Map
        || value instanceof Map.Entry
        || layout.type == Object.class) {
      return OF_CONTAINERS;
    }
    long form = value instanceof BigDecimal number
        ? number.scale()
        : value instanceof Double || value instanceof Float ? value.hashCode() : 0;
    return pair(layout.type.hashCode(), form);
  }

  @Override
  long ofField(Layout.Part part, @Nullable Object value) {
    boolean isOmitted = part.isOmittedIfUnused()
        && !emptied.containsKey(value)
        && (value == null || DefaultValueFields.isUnused(reading.contentOf(value)));
    return isOmitted ? 0 : hash(part.type(), value);
  }

  @Override
  boolean isInOrder(Layout layout, Object collection) {
    return collection instanceof Collection && CollectionBehaviour.isSequence(collection);
  }

  @Override
  long finish(Elements elements, Object collection) {
    if (collection instanceof Set || collection instanceof Map) {
      boolean isHashTable = CollectionBehaviour.isHashTable(collection);
      hashTables += isHashTable ? 1 : 0;
      orders += isHashTable ? 0 : elements.chain;
    }
    return super.finish(elements, collection);
  }
}
