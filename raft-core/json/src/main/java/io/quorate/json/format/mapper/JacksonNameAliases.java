// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.EnumNaming;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import io.quorate.json.format.Reflection;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the names that a class has with the naming annotations of the other line of Jackson. Only
 * the {@code @JsonNaming} and {@code @EnumNaming} of Jackson 2 decide what is written. So when the
 * imports of a class move to Jackson 3, it writes its Java names, and its log has both kinds.
 */
public final class JacksonNameAliases extends NopAnnotationIntrospector {
  private static final long serialVersionUID = 1;
  private static final String JACKSON_3 = "tools.jackson.databind.annotation.";

  /** Jackson asks for the aliases of a member without its class, whose annotation decides. */
  private final transient Map<Annotated, Set<String>> aliases = new ConcurrentHashMap<>();

  /** Returns the modifier that sees each class before Jackson asks for its aliases. */
  BeanDeserializerModifier collector() {
    return new BeanDeserializerModifier() {
      private static final long serialVersionUID = 1;

      @Override
      public List<BeanPropertyDefinition> updateProperties(
          DeserializationConfig config, BeanDescription bean, List<BeanPropertyDefinition> fields) {
        collect(bean.getClassInfo(), fields);
        return fields;
      }
    };
  }

  private void collect(AnnotatedClass type, List<BeanPropertyDefinition> fields) {
    UnaryOperator<String> naming = naming(type, JsonNaming.class, "nameForField");
    if (naming == null) {
      return;
    }
    List<String> taken = fields.stream().map(BeanPropertyDefinition::getName).toList();
    for (BeanPropertyDefinition field : fields) {
      String name = field.getInternalName();
      List<String> others = Stream.of(name, naming.apply(name))
          .filter(other -> !field.isExplicitlyNamed() && !taken.contains(other))
          .toList();
      Stream.of(field.getField(), field.getConstructorParameter(), field.getSetter())
          .filter(Objects::nonNull)
          .forEach(member -> aliases
              .computeIfAbsent(member, _ -> ConcurrentHashMap.newKeySet())
              .addAll(others));
    }
  }

  @Override
  public @Nullable List<PropertyName> findPropertyAliases(Annotated member) {
    Set<String> others = aliases.get(member);
    if (others == null) {
      return null;
    }
    JsonAlias declared = member.getAnnotation(JsonAlias.class);
    return Stream.concat(
            others.stream(), declared == null ? Stream.of() : Stream.of(declared.value()))
        .map(PropertyName::construct)
        .toList();
  }

  @Override
  public void findEnumAliases(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] others) {
    UnaryOperator<String> naming = naming(type, EnumNaming.class, "convertEnumToExternalName");
    for (int i = 0; naming != null && i < constants.length; i++) {
      String name = constants[i].name();
      if (!hasOwnName(type, name)) {
        Stream<String> declared = others[i] == null ? Stream.of() : Stream.of(others[i]);
        others[i] =
            Stream.concat(declared, Stream.of(name, naming.apply(name))).toArray(String[]::new);
      }
    }
  }

  private static boolean hasOwnName(AnnotatedClass type, String constant) {
    for (Annotated field : type.fields()) {
      if (field.getName().equals(constant) && field.hasAnnotation(JsonProperty.class)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the strategy that the twin of an annotation in Jackson 3 names. Returns the identity if
   * the class has only the annotation of Jackson 2, and null if it has neither.
   */
  private @Nullable UnaryOperator<String> naming(
      AnnotatedClass type, Class<? extends Annotation> ofJackson2, String method) {
    try {
      Class<? extends Annotation> twin = Class.forName(
              JACKSON_3 + ofJackson2.getSimpleName(), false, type.getRawType().getClassLoader())
          .asSubclass(Annotation.class);
      Annotation annotation = type.getAnnotation(twin);
      if (annotation != null) {
        Constructor<?> constructor =
            ((Class<?>) twin.getMethod("value").invoke(annotation)).getDeclaredConstructor();
        if (!Reflection.open(constructor)) {
          constructor.setAccessible(true); // Its exception names the package to open.
        }
        Object strategy = constructor.newInstance();
        return name -> translate(strategy, method, name);
      }
    } catch (ReflectiveOperationException withoutJackson3) {
      // The names of Jackson 2 remain.
    }
    return type.hasAnnotation(ofJackson2) ? UnaryOperator.identity() : null;
  }

  /** Gives the strategy only the name. One that needs its other arguments adds no alias. */
  private String translate(Object strategy, String methodName, String name) {
    for (Method method : strategy.getClass().getMethods()) {
      if (method.getName().equals(methodName) && Reflection.open(method)) {
        Object[] arguments = Stream.of(method.getParameterTypes())
            .map(parameter -> parameter == String.class ? name : null)
            .toArray();
        try {
          return Objects.requireNonNullElse((String) method.invoke(strategy, arguments), name);
        } catch (ReflectiveOperationException needsMore) {
          return name;
        }
      }
    }
    return name;
  }
}
