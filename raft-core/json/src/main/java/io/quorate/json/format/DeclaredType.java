// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The declared type of a field or an element, with a layout for each class that occurs there. */
final class DeclaredType {
  private final ObjectMapper mapper;
  private final Frontend frontend;
  private final JavaType type;

  /** The types that the same root has reached. */
  private final Map<JavaType, DeclaredType> all;

  private final Map<Class<?>, Layout> layouts = new ConcurrentHashMap<>();

  private DeclaredType(
      ObjectMapper mapper, Frontend frontend, JavaType type, Map<JavaType, DeclaredType> all) {
    this.mapper = mapper;
    this.frontend = frontend;
    this.type = type;
    this.all = all;
  }

  static DeclaredType root(ObjectMapper mapper, Frontend frontend, JavaType type) {
    return new DeclaredType(mapper, frontend, type, new ConcurrentHashMap<>());
  }

  Frontend frontend() {
    return frontend;
  }

  Layout layoutOf(Object value) {
    Layout layout = layouts.get(value.getClass());
    if (layout == null) {
      layout = new Layout(this, value);
      layouts.put(value.getClass(), layout);
    }
    return layout;
  }

  /** Returns whether the type leaves open if its value is a set or a list. */
  boolean isAnyCollection() {
    return type.hasRawClass(Collection.class) || type.hasRawClass(Iterable.class);
  }

  /** Returns the name by which JSON tells this value's class from others, or null. */
  @Nullable
  String typeName(Object value) {
    Class<?> actual =
        value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    if (JdkValues.isOfJdk(actual) || type.hasRawClass(actual)) {
      return null;
    }
    try {
      TypeSerializer names = mapper.getSerializerProviderInstance().findTypeSerializer(type);
      return names == null || names.getTypeIdResolver() == null
          ? actual.getSimpleName()
          : names.getTypeIdResolver().idFromValue(value);
    } catch (JsonMappingException e) {
      throw new IllegalStateException(e);
    }
  }

  DeclaredType ofField(Class<?> actual, Field field) {
    JavaType owner = specialized(mapper, type, actual).findSuperType(field.getDeclaringClass());
    return of(
        mapper.getTypeFactory().resolveMemberType(field.getGenericType(), owner.getBindings()));
  }

  DeclaredType ofArrayElement() {
    return of(type.isArrayType() ? type.getContentType() : TypeFactory.unknownType());
  }

  /** Returns a type argument of a container, such as argument 1 of {@code Map} for its values. */
  DeclaredType ofArgument(Class<?> container, int index) {
    JavaType found = type.findSuperType(container);
    return of(found == null ? TypeFactory.unknownType() : found.containedTypeOrUnknown(index));
  }

  static JavaType specialized(ObjectMapper mapper, JavaType type, Class<?> actual) {
    try {
      return mapper.getTypeFactory().constructSpecializedType(type, actual, true);
    } catch (IllegalArgumentException noSubtype) {
      return mapper.constructType(actual);
    }
  }

  private DeclaredType of(JavaType other) {
    return all.computeIfAbsent(other, any -> new DeclaredType(mapper, frontend, other, all));
  }
}
