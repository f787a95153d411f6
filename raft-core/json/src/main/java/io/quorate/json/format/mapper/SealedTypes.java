// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import io.quorate.json.format.JdkValues;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets Jackson store sealed types without annotations. The property {@code @type} has the simple
 * name of the class, and can name only a permitted one.
 */
public final class SealedTypes extends StoredFields {

  private static final long serialVersionUID = 1;

  @Override
  public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(
      MapperConfig<?> config, Annotated element) {
    JsonTypeInfo.Value annotated = super.findPolymorphicTypeInfo(config, element);
    return annotated != null || !isSealed(element)
        ? annotated
        : JsonTypeInfo.Value.from(Named.class.getAnnotation(JsonTypeInfo.class));
  }

  @Override
  public @Nullable List<NamedType> findSubtypes(Annotated element) {
    List<NamedType> annotated = super.findSubtypes(element);
    if (annotated != null || !isSealed(element)) {
      return annotated;
    }
    Map<String, NamedType> subtypes = new LinkedHashMap<>();
    collect(element.getRawType(), subtypes);
    return List.copyOf(subtypes.values());
  }

  private static boolean isSealed(Annotated element) {
    return element instanceof AnnotatedClass && isSealed(element.getRawType());
  }

  /**
   * An enum whose constants have bodies is sealed too. Each JDK seals more of its own classes, and
   * that must not change the format.
   */
  public static boolean isSealed(Class<?> type) {
    return type.isSealed() && !type.isEnum() && !JdkValues.isOfJdk(type);
  }

  private static void collect(Class<?> type, Map<String, NamedType> subtypes) {
    if (type.isEnum() || !Modifier.isAbstract(type.getModifiers())) {
      JsonTypeName annotation = type.getAnnotation(JsonTypeName.class);
      String name = annotation == null || annotation.value().isEmpty()
          ? type.getSimpleName()
          : annotation.value();
      NamedType other = subtypes.put(name, new NamedType(type, name));
      if (other != null && other.getType() != type) {
        throw new IllegalArgumentException(
            type.getName() + " and " + other.getType().getName()
                + " have the same name in JSON: give one of them a @JsonTypeName");
      }
    }
    if (isSealed(type)) {
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        collect(permitted, subtypes);
      }
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "@type")
  private interface Named {}
}
