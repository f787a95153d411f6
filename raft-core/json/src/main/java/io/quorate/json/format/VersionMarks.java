// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.quorate.json.Since;
import io.quorate.json.format.mapper.DefaultValueFields;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A search for the highest {@link Since} that a type declares, or that a value uses. */
public final class VersionMarks {
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private int version = 1;
  private @Nullable AnnotatedElement marked;

  /** A value's fields with a later mark are not searched. */
  private int latestField;

  /** Whether an unused value counts if it must be written, such as a boxed 0. */
  private boolean countsWritten;

  private VersionMarks() {}

  /**
   * Searches all that a value of this type can contain.
   *
   * @throws IllegalArgumentException if a mark would have no effect
   */
  public static VersionMarks declaredBy(JavaType type) {
    VersionMarks marks = new VersionMarks();
    marks.scan(type, new HashSet<>());
    return marks;
  }

  static VersionMarks usedBy(DeclaredType type, @Nullable Object value, int latestField) {
    VersionMarks marks = new VersionMarks();
    marks.latestField = latestField;
    marks.visit(type, value);
    return marks;
  }

  static VersionMarks writtenBy(DeclaredType type, @Nullable Object value) {
    VersionMarks marks = new VersionMarks();
    marks.latestField = Integer.MAX_VALUE;
    marks.countsWritten = true;
    marks.visit(type, value);
    return marks;
  }

  /** Returns the highest mark, or 1 if there is none. */
  public int version() {
    return version;
  }

  /** Returns the name of what has that mark, such as {@code Transfer.fee}. */
  public String place() {
    return marked instanceof Field field
        ? field.getDeclaringClass().getSimpleName() + "." + field.getName()
        : marked instanceof Class<?> type ? type.getSimpleName() : "";
  }

  public static boolean isAfter(@Nullable Since since, int version) {
    return since != null && since.value() > version;
  }

  private void note(AnnotatedElement element) {
    Since since = element.getAnnotation(Since.class);
    if (since == null) {
      return;
    } else if (since.value() < 2 || (element instanceof Class<?> type && type.isInterface())) {
      throw new IllegalArgumentException("@Since needs a version from 2 on, and a record, a field"
          + " or an enum constant, unlike that of " + element);
    }
    if (since.value() > version) {
      version = since.value();
      marked = element;
    }
  }

  private void scan(JavaType type, Set<JavaType> seen) {
    if (!seen.add(type)) {
      return;
    }
    type.getBindings().getTypeParameters().forEach(argument -> scan(argument, seen));
    Stream.of(type.getKeyType(), type.getContentType())
        .filter(part -> part != null)
        .forEach(part -> scan(part, seen));
    Class<?> raw = type.getRawClass();
    if (raw.isArray() || raw.isPrimitive() || JdkValues.isOfJdk(raw) || !visited.add(raw)) {
      return;
    }
    note(raw);
    TypeFactory types = TypeFactory.defaultInstance();
    if (raw.isEnum()) {
      Stream.of(raw.getFields()).filter(Field::isEnumConstant).forEach(this::note);
      return;
    }
    for (Field field : Layout.storedFields(raw)) {
      note(field);
      scan(types.constructType(field.getGenericType()), seen);
      namedBy(field).forEach(named -> scan(types.constructType(named), seen));
    }
    Stream.ofNullable(type.getSuperClass()).forEach(parent -> scan(parent, seen));
    Stream.concat(
            Stream.ofNullable(raw.getPermittedSubclasses()).flatMap(Stream::of),
            ClassUtil.findRawSuperTypes(raw, Object.class, /* addClassItself= */ true).stream()
                .flatMap(VersionMarks::namedBy)
                .filter(raw::isAssignableFrom))
        .forEach(subtype -> scan(types.constructType(subtype), seen));
  }

  /** Returns the classes that Jackson's annotations let a field or a type have. */
  private static Stream<Class<?>> namedBy(AnnotatedElement element) {
    return Stream.concat(
        Stream.ofNullable(element.getAnnotation(JsonSubTypes.class))
            .flatMap(subtypes -> Stream.of(subtypes.value()))
            .map(JsonSubTypes.Type::value),
        Stream.ofNullable(element.getAnnotation(JsonDeserialize.class))
            .flatMap(read -> Stream.of(read.as(), read.keyAs(), read.contentAs())));
  }

  private void visit(DeclaredType type, @Nullable Object value) {
    if (value == null) {
      return;
    }
    Layout layout = type.layoutOf(value);
    if (layout.hasIdentity && !visited.add(value)) {
      return;
    }
    for (Class<?> each = layout.type; each != null; each = each.getSuperclass()) {
      note(each);
    }
    switch (layout.kind) {
      case ENUM -> visitConstant((Enum<?>) value);
      case ARRAY, COLLECTION, REFERENCE ->
        Layout.elementsOf(value).forEach(element -> visit(layout.elements, element));
      case MAP -> ((Map<?, ?>) value).entrySet().forEach(entry -> visitEntry(layout, entry));
      case ENTRY -> visitEntry(layout, (Map.Entry<?, ?>) value);
      case CONSTANT, OPAQUE, PRIMITIVE_ARRAY, OBJECT -> {}
    }
    for (Layout.Part part : layout.fields) {
      Object content = part.isBackReference() ? null : part.of(value);
      Since since = part.since();
      if (isAfter(since, latestField)) {
        continue;
      } else if (since != null
          && (!DefaultValueFields.isUnused(content)
              || (countsWritten && !layout.omits(value, part.field().getName())))) {
        note(part.field());
      }
      visit(part.type(), content);
    }
  }

  private void visitEntry(Layout layout, Map.Entry<?, ?> entry) {
    visit(layout.keys, entry.getKey());
    visit(layout.elements, entry.getValue());
  }

  private void visitConstant(Enum<?> constant) {
    try {
      note(constant.getDeclaringClass().getField(constant.name()));
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("an obfuscator has renamed " + constant, e);
    }
  }
}
