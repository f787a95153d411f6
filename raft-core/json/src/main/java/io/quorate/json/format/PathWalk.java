// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.json.format.mapper.Mappers;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A walk that shows the objects in a value, each with a hash of the path that leads to it. A
 * restored copy of the value has the same hashes. Snapshots store them, so <b>no hash may ever
 * change</b>.
 */
public final class PathWalk {
  private final Reading reading;
  private final ObjLongConsumer<Object> action;
  private final Set<Object> identities = Collections.newSetFromMap(new IdentityHashMap<>(4));

  /** Whether the value has a cycle, which no snapshot can store. */
  private boolean isEndless;

  private PathWalk(Reading reading, ObjLongConsumer<Object> action) {
    this.reading = reading;
    this.action = action;
  }

  /** Shows each object in a value, unless its declared type is immutable. */
  public static void forEach(
      DeclaredType type, Object value, Reading reading, ObjLongConsumer<Object> action) {
    new PathWalk(reading, action).visit(type, value, 0, 0);
  }

  private void visit(DeclaredType type, @Nullable Object value, long path, int depth) {
    isEndless |= depth > 2 * Mappers.MAX_DEPTH;
    if (value == null || type.isImmutable() || isEndless) {
      return;
    }
    Layout layout = type.layoutOf(value);
    if (layout.hasIdentity && !identities.add(value)) {
      return;
    }
    action.accept(value, path);
    Object fields = layout.fields.isEmpty() ? value : reading.fieldsOf(value);
    for (Layout.Part part : layout.fields) {
      if (!part.isBackReference() && !part.type().isImmutable()) {
        visit(part.type(), part.of(fields), ValueDigest.pair(path, part.nameHash()), depth + 1);
      }
    }
    boolean hasKeys = layout.kind == Layout.Kind.MAP || layout.kind == Layout.Kind.ENTRY;
    if (layout.elements.isImmutable() && (!hasKeys || layout.keys.isImmutable())) {
      return;
    }
    Iterable<?> elements = switch (layout.kind) {
      case MAP -> ((Map<?, ?>) reading.contentOf(value)).entrySet();
      case ENTRY -> Collections.singleton(reading.contentOf(value));
      case ARRAY, COLLECTION, REFERENCE -> Layout.elementsOf(reading.contentOf(value));
      case CONSTANT, ENUM, OPAQUE, PRIMITIVE_ARRAY, OBJECT -> Set.of();
    };
    // A restore changes the order of a hash table, so there the key names the step.
    ValueDigest keys =
        CollectionBehaviour.isHashTable(value) ? new ValueDigest(reading, true) : null;
    long position = 0;
    for (Object element : elements) {
      DeclaredType first = hasKeys ? layout.keys : layout.elements;
      Object key = hasKeys ? ((Map.Entry<?, ?>) element).getKey() : element;
      long step = ValueDigest.pair(path, keys == null ? position++ : keys.hash(first, key));
      visit(first, key, step, depth + 1);
      if (hasKeys) {
        visit(layout.elements, ((Map.Entry<?, ?>) element).getValue(), ~step, depth + 1);
      }
    }
  }
}
