// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonAppend;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedWithParams;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.quorate.json.format.bytecode.ClassFile;
import io.quorate.json.format.mapper.DefaultValueFields;
import io.quorate.json.format.mapper.StoredFields;
import io.quorate.json.format.mapper.TransientContentCheck;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** How Jackson takes the objects of one class apart, and how it creates them. */
public final class Binding {
  /** The annotations of a field that leave the JSON of its value as it is. */
  private static final Set<Class<?>> NAMING = Set.of(
      JsonAlias.class,
      JsonBackReference.class,
      JsonManagedReference.class,
      JsonProperty.class,
      JsonPropertyDescription.class);

  /** The annotations of a field that concern only the JSON of its value. */
  private static final Set<Class<?>> OF_VALUE =
      Set.of(JsonDeserialize.class, JsonSerialize.class, JsonSubTypes.class, JsonTypeInfo.class);

  private static final List<Class<? extends Annotation>> OWN_FORMAT =
      List.of(JsonAppend.class, JsonDeserialize.class, JsonFilter.class, JsonSerialize.class);

  private final List<Layout.Part> parts;

  /** The constructor or factory with parameters, or null if Jackson assigns all fields. */
  private final @Nullable AnnotatedWithParams creator;

  /** For each parameter of the creator, the index of its part, or -1. */
  private final int[] arguments;

  /** An object with the values of the initializers, if no creator takes part. */
  private final @Nullable Object blank;

  private final boolean onlyAssigns;
  private final boolean isFieldwise;
  private final boolean callsAccessors;

  /** The names of the fields whose values have formats of their own. */
  private final Set<String> formatted = new HashSet<>();

  private final BeanDescription reading;

  /** Creates the binding of a class whose stored fields are these parts. */
  Binding(ObjectMapper mapper, JavaType type, List<Layout.Part> parts) {
    this.parts = parts;
    BeanDescription writing = mapper.getSerializationConfig().introspect(type);
    reading = mapper.getDeserializationConfig().introspect(type);
    ValueInstantiator maker = TypeRules.instantiatorOf(mapper, type);
    List<String> names = parts.stream().map(part -> nameOf(part, writing)).toList();
    List<SettableBeanProperty> parameters = maker.canCreateFromObjectWith()
        ? List.of(maker.getFromObjectArguments(mapper.getDeserializationConfig()))
        : List.of();
    creator = maker.canCreateFromObjectWith() ? maker.getWithArgsCreator() : null;
    arguments = parameters.stream().mapToInt(each -> indexOf(each, names)).toArray();
    onlyAssigns = creator != null && hasNoCode(creator);
    boolean hasMarks = parts.stream().anyMatch(part -> part.since() != null);
    blank = creator == null && hasMarks ? reading.instantiateBean(true) : null;

    for (BeanDescription bean : List.of(writing, reading)) {
      bean.findProperties().stream()
          .filter(property -> annotationsOf(property).anyMatch(OF_VALUE::contains))
          .forEach(property -> formatted.add(property.getInternalName()));
    }
    callsAccessors = writing.findProperties().stream()
        .anyMatch(property -> property.getAccessor() instanceof AnnotatedMethod);
    long written = parts.stream().filter(part -> !part.isBackReference()).count();
    isFieldwise = (creator != null || maker.canCreateUsingDefault())
        && !maker.canCreateUsingDelegate()
        && !hasOwnFormat(writing)
        && !hasOwnFormat(reading)
        && IntStream.of(arguments).allMatch(index -> index >= 0)
        && !names.contains("")
        && writing.findProperties().stream()
                .filter(each -> each.couldSerialize() && !isBackReference(each))
                .count()
            == written
        && reading.findProperties().stream().noneMatch(BeanPropertyDefinition::hasSetter);
  }

  /** Returns whether a creator is a record's canonical constructor, and has no code of its own. */
  private boolean hasNoCode(AnnotatedWithParams creator) {
    Class<?> type = creator.getDeclaringClass();
    return type.isRecord()
        && creator.getMember() instanceof Constructor<?>
        && arguments.length == type.getRecordComponents().length
        && IntStream.range(0, arguments.length)
            .allMatch(i -> arguments[i] == i
                && creator.getRawParameterType(i) == parts.get(i).field().getType())
        && ClassFile.onlyAssigns(type);
  }

  /** Returns the name of a field in the JSON, or an empty text if Jackson does not just read it. */
  private static String nameOf(Layout.Part part, BeanDescription bean) {
    for (BeanPropertyDefinition property : bean.findProperties()) {
      AnnotatedMember accessor = property.getAccessor();
      if (accessor != null
          && (accessor.getMember().equals(part.field())
              || (bean.isRecordType() && accessor.getName().equals(part.field().getName())))) {
        return property.getName();
      }
    }
    return "";
  }

  private int indexOf(SettableBeanProperty parameter, List<String> names) {
    int index = names.indexOf(parameter.getName());
    return index >= 0 && parameter.getType().equals(parts.get(index).type().javaType())
        ? index
        : -1;
  }

  private static boolean isBackReference(BeanPropertyDefinition property) {
    return property.getAccessor().hasAnnotation(JsonBackReference.class);
  }

  private static boolean hasOwnFormat(BeanDescription bean) {
    return OWN_FORMAT.stream().anyMatch(bean.getClassAnnotations()::has)
        || bean.isNonStaticInnerClass()
        || bean.findJsonValueAccessor() != null
        || bean.findAnyGetter() != null
        || bean.findAnySetterAccessor() != null
        || TransientContentCheck.hidesContent(bean)
        || bean.findProperties().stream()
            .flatMap(Binding::annotationsOf)
            .anyMatch(each -> !NAMING.contains(each) && !OF_VALUE.contains(each));
  }

  /** Returns the types of a property's annotations that Jackson obeys here. */
  private static Stream<Class<?>> annotationsOf(BeanPropertyDefinition property) {
    AnnotatedMember member = property.getPrimaryMember();
    return Stream.ofNullable(member == null ? null : member.getAllAnnotations())
        .flatMap(all -> StreamSupport.stream(all.annotations().spliterator(), false))
        .filter(StoredFields::applies)
        .map(Annotation::annotationType);
  }

  /** Returns whether an annotation decides the JSON of a field's value. */
  public boolean hasOwnFormat(Layout.Part part) {
    return formatted.contains(part.field().getName());
  }

  /** Returns whether any field has such an annotation. */
  public boolean hasOwnFormats() {
    return !formatted.isEmpty();
  }

  /** Returns a new object from the constructor without parameters, or null if there is none. */
  public @Nullable Object createBlank() {
    return reading.instantiateBean(true);
  }

  /** Returns whether the JSON has each stored field, and nothing else. */
  public boolean isFieldwise() {
    return isFieldwise;
  }

  /**
   * Returns whether Jackson reads a field through a method, as it does for an annotated accessor of
   * a record. Such a method may return another value than the field has, or change that field.
   */
  boolean callsAccessors() {
    return callsAccessors;
  }

  /** Returns whether a restore passes fields to a constructor, which may change or reject them. */
  public boolean hasCreator() {
    return creator != null;
  }

  /**
   * Returns true only if the creator does neither. No verdict may depend on this, because a server
   * may be unable to read class files.
   */
  public boolean onlyAssigns() {
    return onlyAssigns;
  }

  /** Returns whether a restore passes this part to the creator. */
  public boolean isArgument(int part) {
    for (int each : arguments) {
      if (each == part) {
        return true;
      }
    }
    return false;
  }

  /** Returns what the creator makes of the values of the parts, or null if it throws. */
  public @Nullable Object create(@Nullable Object[] values) {
    @Nullable Object[] given = new Object[arguments.length];
    try {
      for (int i = 0; i < given.length; i++) {
        given[i] = values[arguments[i]];
      }
      return requireNonNull(creator).call(given);
    } catch (Exception rejected) {
      return null;
    }
  }

  /** Returns whether a restore gives a field its unused value although the JSON lacks the field. */
  boolean restoresUnwritten(Object owner, int part) {
    Layout.Part field = parts.get(part);
    Object value = field.of(owner);
    if (field.field().getType().isPrimitive()) {
      return true;
    } else if (blank != null) {
      return isSameUnused(value, field.of(blank));
    } else if (isArgument(part) && (value == null || DefaultValueFields.isEmptyOptional(value))) {
      return true;
    }
    @Nullable Object[] values = new Object[parts.size()];
    for (int i = 0; i < values.length; i++) {
      Object other = i == part ? null : parts.get(i).of(owner);
      // A constructor may sort the list that a restore gives it.
      boolean isList = other != null && parts.get(i).field().getType() == List.class;
      values[i] = isList ? new ArrayList<>((List<?>) other) : other;
    }
    Object restored = creator == null ? null : create(values);
    return restored == null ? value == null : isSameUnused(value, field.of(restored));
  }

  private static boolean isSameUnused(@Nullable Object value, @Nullable Object restored) {
    return (value == null) == (restored == null)
        && DefaultValueFields.isUnused(restored)
        && (value == null
            || restored == null
            || value.getClass() == restored.getClass()
            || (value instanceof Collection && restored instanceof Collection)
            || (value instanceof Map && restored instanceof Map));
  }
}
