// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.json.JsonSharing;
import io.quorate.runtime.hook.Rules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a restore under the current rules would make of a value that is new in a typed state. */
public final class NewValues {
  private NewValues() {}

  /** Returns the first place at which a restore would change a value, or null. */
  public static @Nullable Difference differenceOf(
      DeclaredType type, @Nullable Object value, JsonSharing sharing) {
    try {
      byte[] json = type.mapper().writerFor(type.javaType()).writeValueAsBytes(value);
      ObjectReader reader = readerOf(type);
      try {
        return compare(type, value, StoredJson.read(reader, json), sharing);
      } catch (UnrecognizedPropertyException e) {
        // The field may be that of a subclass, for which the comparison knows the repair.
        Object copy = StoredJson.read(StoredJson.skipping(reader), json);
        return Objects.requireNonNullElse(compare(type, value, copy, sharing), Difference.of(e));
      }
    } catch (IOException | RuntimeException e) {
      return Difference.of(e);
    }
  }

  private static @Nullable Difference compare(
      DeclaredType type, @Nullable Object value, @Nullable Object copy, JsonSharing sharing) {
    return new ImageComparison(Standard.NEW_VALUE, sharing, path -> {})
        .compare(
            StateImage.of(type, value, Standard.NEW_VALUE, sharing, /* hasDigest= */ true),
            StateImage.of(type, copy, Standard.NEW_VALUE, sharing, /* hasDigest= */ true));
  }

  /** Returns what a restore would change in the key of a map, or null. */
  public static @Nullable Difference differenceOfKey(DeclaredType type, @Nullable Object key) {
    if (key != null && type.isTrivial() && type.isScalar(key)) {
      return null;
    }
    TypeFactory types = type.mapper().getTypeFactory();
    JavaType map = types.constructMapType(Map.class, type.javaType(), TypeFactory.unknownType());
    return differenceOf(type.of(map), Collections.singletonMap(key, null), JsonSharing.WARN);
  }

  /** Returns the copy that a restore would make of a value. */
  public static Object copyOf(DeclaredType type, Object value) throws IOException {
    return StoredJson.read(
        readerOf(type), type.mapper().writerFor(type.javaType()).writeValueAsBytes(value));
  }

  private static ObjectReader readerOf(DeclaredType type) {
    return type.mapper().readerFor(type.javaType()).withAttribute(Rules.class, Rules.CURRENT);
  }

  /** Returns the class that a restore gives a collection, or null if that would lose something. */
  public static @Nullable Class<?> restoredClassOf(DeclaredType type, Object collection) {
    CollectionBehaviour restored = type.restored(collection instanceof Map);
    if (restored == null) {
      return null;
    }
    // Most new collections are of this class, which has no order or comparator that it could lose.
    boolean isKept =
        (collection.getClass() == ArrayList.class && restored.type() == ArrayList.class)
            || CollectionBehaviour.beforeConversion(collection).lossIn(restored, type) == null;
    return isKept ? restored.type() : null;
  }

  /** Returns a copy of a set or a map in the order of the JSON of its keys. */
  public static Object sorted(DeclaredType type, Object table) throws IOException {
    ObjectMapper mapper = type.mapper();
    TypeFactory types = mapper.getTypeFactory();
    Layout layout = type.layoutOf(table);
    JavaType keys = (table instanceof Map ? layout.keys : layout.elements).javaType();
    ObjectWriter ofSets = mapper
        .writerFor(types.constructCollectionType(Set.class, keys))
        .withAttribute(HashOrder.class, true);
    if (!(table instanceof Map)) {
      return HashOrder.sorted(table, mapper, (set, out) -> ofSets.writeValue(out, set));
    }
    try {
      ObjectWriter ofMaps =
          mapper.writerFor(types.constructMapType(Map.class, keys, TypeFactory.unknownType()));
      return HashOrder.sorted(table, mapper, (map, out) -> ofMaps.writeValue(out, map));
    } catch (IOException | IllegalArgumentException needsTheSerializerOfItsField) {
      return HashOrder.sorted(
          table, mapper, (map, out) -> ofSets.writeValue(out, ((Map<?, ?>) map).keySet()));
    }
  }
}
