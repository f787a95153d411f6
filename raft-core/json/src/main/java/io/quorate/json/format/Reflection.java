// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reflection that several classes of the format need. */
final class Reflection {
  private Reflection() {}

  /** Reads a field that is accessible. The owner of a static field is null. */
  static @Nullable Object read(Field field, @Nullable Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a class and its superclasses, from the class upwards. */
  static Stream<Class<?>> hierarchy(Class<?> type) {
    return Stream.iterate(type, each -> each != null, Class::getSuperclass);
  }

  /** Returns whether a class or a supertype has an annotation, also inside other annotations. */
  static boolean hasAnnotation(Class<?> type, Class<? extends Annotation> wanted) {
    return hasAnnotation(type, wanted, new HashSet<>());
  }

  private static boolean hasAnnotation(Class<?> type, Class<?> wanted, Set<Class<?>> seen) {
    if (JdkValues.isOfJdk(type) || !seen.add(type)) {
      return false;
    }
    return Stream.of(type.getDeclaredAnnotations())
            .map(Annotation::annotationType)
            .anyMatch(each -> each == wanted || hasAnnotation(each, wanted, seen))
        || Stream.<Class<?>>concat(
                Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
            .anyMatch(parent -> hasAnnotation(parent, wanted, seen));
  }
}
