// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reflection that several classes of the format need. */
public final class Reflection {
  private Reflection() {}

  /**
   * Makes a member accessible, and returns whether it could. An application must open its packages
   * to Jackson anyway, so it need not name this module.
   */
  public static <M extends AccessibleObject & Member> boolean open(M member) {
    try {
      if (!member.trySetAccessible()) {
        ClassUtil.checkAndFixAccess(member, true);
      }
      return true;
    } catch (IllegalArgumentException closed) {
      return false;
    }
  }

  /** Reads a field that is accessible. The owner of a static field is null. */
  public static @Nullable Object read(Field field, @Nullable Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the fields of an instance that are declared in source code outside the JDK. */
  public static List<Field> instanceFields(Class<?> type) {
    return hierarchy(type)
        .takeWhile(each -> !JdkValues.isOfJdk(each))
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
        .toList();
  }

  /** Returns a class and its superclasses, from the class upwards. */
  public static Stream<Class<?>> hierarchy(Class<?> type) {
    return Stream.iterate(type, each -> each != null, Class::getSuperclass);
  }

  /** Returns whether a class or a supertype has an annotation, also inside other annotations. */
  public static boolean hasAnnotation(Class<?> type, Class<? extends Annotation> wanted) {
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
