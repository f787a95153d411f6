// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.quorate.json.format.mapper.DefaultValueFields;
import io.quorate.json.format.mapper.MapKeys;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why no value of a declared type can be stored. Each method returns the reason with a whole
 * repair, or null. It judges only the type itself, because Jackson's own check would blame each
 * class that contains a faulty one.
 */
final class TypeRules {
  private final ObjectMapper mapper;
  private final DeserializationContext reading;

  TypeRules(ObjectMapper mapper) {
    this.mapper = mapper;
    reading = contextOf(mapper);
  }

  private static DeserializationContext contextOf(ObjectMapper mapper) {
    return ((DefaultDeserializationContext) mapper.getDeserializationContext())
        .createDummyInstance(mapper.getDeserializationConfig());
  }

  /**
   * Returns Jackson's ways to create an object.
   *
   * @throws IllegalArgumentException if its annotations contradict each other
   */
  static ValueInstantiator instantiatorOf(ObjectMapper mapper, JavaType type) {
    DeserializationContext reading = contextOf(mapper);
    try {
      return reading
          .getFactory()
          .findValueInstantiator(reading, reading.getConfig().introspect(type));
    } catch (JsonMappingException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }

  @Nullable
  String ofContainer(JavaType type) {
    JavaType sorted = type.isMapLikeType() ? type.getKeyType() : type.getContentType();
    if (type.isAbstract() && !type.isArrayType() && !JdkValues.isOfJdk(type.getRawClass())) {
      return "JSON cannot create a " + nameOf(type) + ". Declare a List, a Set or a Map.";
    } else if (type.isMapLikeType() && !isKey(sorted)) {
      return nameOf(sorted) + " cannot be the key of a map. " + MapKeys.REPAIR;
    }
    return isSorted(type)
            && !sorted.isAbstract()
            && !sorted.isJavaLangObject()
            && !sorted.isTypeOrSubTypeOf(Comparable.class)
        ? "JSON stores no comparator. Let " + nameOf(sorted) + " implement Comparable, and create"
            + " the " + nameOf(type) + " without a comparator."
        : null;
  }

  private static boolean isSorted(JavaType type) {
    return Stream.of(SortedMap.class, SortedSet.class, PriorityQueue.class)
        .anyMatch(type::isTypeOrSubTypeOf);
  }

  private boolean isKey(JavaType type) {
    try {
      mapper.getSerializerProviderInstance().findKeySerializer(type, null);
      reading.findKeyDeserializer(type, null);
      return true;
    } catch (JsonMappingException | IllegalArgumentException _) {
      return false;
    }
  }

  /** Jackson treats a class that it does not know as a bean, although its fields are closed. */
  @Nullable
  String ofJdk(JavaType type) {
    boolean isKnown;
    try {
      Class<?> reader = type.isReferenceType()
              || type.isEnumType()
              || type.hasRawClass(Iterable.class)
              || type.hasRawClass(Map.Entry.class)
          ? Object.class
          : reading.findRootValueDeserializer(type).getClass();
      isKnown = (reader != BeanDeserializer.class && reader != AbstractDeserializer.class)
          || Stream.of(type.getRawClass().getFields())
              .anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
    } catch (JsonMappingException | RuntimeException _) {
      isKnown = false;
    }
    return isKnown
        ? null
        : "JSON cannot restore a " + type.getRawClass().getName() + ". Use a type that"
            + " docs/use/json.md lists, such as long, AtomicLong, byte[] or TreeSet<Integer>. If it"
            + " holds no data, as a lock or a clock, declare the field transient.";
  }

  @Nullable
  String ofClass(BeanDescription bean) {
    JavaType type = bean.getType();
    if (bean.isNonStaticInnerClass()) {
      return nameOf(type) + " is an inner class. Declare it static, and give it a constructor"
          + " without parameters.";
    }
    ValueInstantiator creators = instantiatorOf(mapper, type);
    if (type.isAbstract() && !creators.canInstantiate()) {
      return nameOf(type)
          + " is abstract, so JSON cannot tell its classes apart. Declare it sealed,"
          + " and its classes as records or final.";
    } else if (bean.findJsonValueAccessor() != null) {
      return creators.canInstantiate()
              || creators.canCreateFromBigDecimal()
              || creators.canCreateFromBigInteger()
          ? null
          : nameOf(type)
              + " has @JsonValue, so give it a static method with @JsonCreator that takes"
              + " this value.";
    }
    return creators.canCreateUsingDefault()
            || creators.canCreateFromObjectWith()
            || creators.canCreateUsingDelegate()
        ? null
        : nameOf(type) + " has no constructor that JSON can call. Make it a record. Or remove final"
            + " from its fields, and add a constructor without parameters, which may be private.";
  }

  @Nullable
  String ofProperty(BeanDescription bean, BeanPropertyDefinition property, DeclaredType root) {
    if (!property.couldDeserialize() && property.getPrimaryType().isContainerType()) {
      return property.getGetter().getFullName()
          + " has no field, so a restore would add its elements"
          + " a second time. Remove its @JsonProperty.";
    }
    // An empty marked field is not written, so the check of a value misses what a restore makes of
    // it.
    Object first = DefaultValueFields.initialValue(bean, property.getAccessor());
    DeclaredType type = root.of(property.getPrimaryType());
    CollectionBehaviour restored = first instanceof Map || first instanceof Collection
        ? type.restored(first instanceof Map)
        : null;
    String loss = first == null || restored == null
        ? null
        : CollectionBehaviour.beforeConversion(first).lossIn(restored, type);
    return loss != null ? loss : DefaultValueFields.wrongInitializer(bean, property.getAccessor());
  }

  private static String nameOf(JavaType type) {
    return type.getRawClass().getSimpleName();
  }
}
