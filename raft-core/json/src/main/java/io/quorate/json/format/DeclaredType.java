// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.json.format.mapper.SealedTypes;
import io.quorate.json.format.mapper.StoredFields;
import io.quorate.runtime.hook.Rules;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The declared type of a field or an element, with a layout for each class that occurs there. */
public final class DeclaredType {
  /** The classes whose values all come back equal from their own declared type. */
  private static final Set<Class<?>> SCALARS = Set.of(
      Boolean.class,
      Byte.class,
      Character.class,
      Short.class,
      Integer.class,
      Long.class,
      Float.class,
      Double.class,
      String.class,
      BigDecimal.class,
      BigInteger.class,
      UUID.class,
      Duration.class,
      Instant.class,
      LocalDate.class,
      LocalDateTime.class,
      LocalTime.class,
      byte[].class);

  private final ObjectMapper mapper;
  private final JavaType type;

  /** The types that the same root has reached. */
  private final Map<JavaType, DeclaredType> all;

  private final Map<Class<?>, Layout> layouts = new ConcurrentHashMap<>();

  /** The class of the values that need no check here, or null. */
  private final @Nullable Class<?> scalar;

  private final boolean isImmutable;

  private volatile @Nullable Boolean keepsNull;
  private final Map<Boolean, Optional<CollectionBehaviour>> restored = new ConcurrentHashMap<>(2);

  private DeclaredType(ObjectMapper mapper, JavaType type, Map<JavaType, DeclaredType> all) {
    this.mapper = mapper;
    this.type = type;
    this.all = all;
    Class<?> raw = type.isPrimitive()
        ? MethodType.methodType(type.getRawClass()).wrap().returnType()
        : type.getRawClass();
    scalar = SCALARS.contains(raw) || isPlainEnum(raw) ? raw : null;
    isImmutable = ValueClasses.isImmutable(type);
  }

  private static boolean isPlainEnum(Class<?> type) {
    return type.isEnum()
        && Stream.<AnnotatedElement[]>of(
                new Class<?>[] {type},
                type.getDeclaredFields(),
                type.getDeclaredMethods(),
                type.getMethods())
            .flatMap(Stream::of)
            .flatMap(each -> Stream.of(each.getAnnotations()))
            .noneMatch(StoredFields::applies)
        && Stream.of(type.getInterfaces()).allMatch(JdkValues::isOfJdk);
  }

  static DeclaredType root(ObjectMapper mapper, JavaType type) {
    return new DeclaredType(mapper, type, new ConcurrentHashMap<>());
  }

  ObjectMapper mapper() {
    return mapper;
  }

  JavaType javaType() {
    return type;
  }

  boolean isPrimitive() {
    return type.isPrimitive();
  }

  boolean is(Class<?> raw) {
    return type.hasRawClass(raw);
  }

  /** Returns whether a value is a string, a number or the like, and declared as such. */
  public boolean isScalar(Object value) {
    return value.getClass() == scalar
        || (value instanceof Enum<?> constant && constant.getDeclaringClass() == scalar);
  }

  /** Returns whether every value of this type is immutable, and comes back alike. */
  public boolean isTrivial() {
    return scalar != null && scalar != byte[].class && scalar != BigDecimal.class;
  }

  /** Returns this type with the class that an annotation has chosen for it. */
  public DeclaredType as(Class<?> chosen) {
    return of(specialized(mapper, type, chosen));
  }

  /** Returns whether nothing can change in any value of this type. */
  public boolean isImmutable() {
    return isImmutable;
  }

  /** Returns whether null comes back as null, and not as an empty {@code Optional} or the like. */
  boolean keepsNull() {
    Boolean known = keepsNull;
    if (known == null) {
      try {
        known = mapper.readValue("null", type) == null;
      } catch (IOException | RuntimeException _) {
        known = false;
      }
      keepsNull = known;
    }
    return known;
  }

  /** Returns the behaviour of the collection or the map that a restore creates here, or null. */
  @Nullable
  CollectionBehaviour restored(boolean isMap) {
    return restored
        .computeIfAbsent(
            isMap, _ -> Optional.ofNullable(createEmpty(isMap)).map(CollectionBehaviour::of))
        .orElse(null);
  }

  /** Returns the empty collection or map of a restore under the current rules, or null. */
  public @Nullable Object createEmpty(boolean isMap) {
    try {
      Object empty = mapper
          .readerFor(type)
          .withAttribute(Rules.class, Rules.CURRENT)
          .readValue(isMap ? "{}" : "[]");
      return (isMap ? empty instanceof Map : empty instanceof Collection) ? empty : null;
    } catch (IOException | RuntimeException _) {
      return null;
    }
  }

  /** Returns whether a restore creates this class, by the declaration or by a sealed type. */
  boolean names(Class<?> actual) {
    return !Reflection.hasAnnotation(actual, JsonTypeInfo.class)
        && !Reflection.hasAnnotation(actual, JsonSubTypes.class)
        && (actual.isAnnotationPresent(JsonTypeName.class)
            || !Reflection.hasAnnotation(actual, JsonTypeName.class))
        && permits(type.getRawClass(), actual);
  }

  private static boolean permits(Class<?> type, Class<?> actual) {
    return type == actual
        || (SealedTypes.isSealed(type)
            && Stream.of(type.getPermittedSubclasses()).anyMatch(each -> permits(each, actual)));
  }

  /** Returns the layout of a value of this type. */
  public Layout layoutOf(Object value) {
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

  DeclaredType of(JavaType other) {
    return all.computeIfAbsent(other, _ -> new DeclaredType(mapper, other, all));
  }
}
