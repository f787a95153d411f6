// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.ReflectionUtils;

/** Tells which objects could come back as a superclass, and which lose nothing by that. */
final class Subclasses {
  /** The names that CGLIB, Javassist and the users of Byte Buddy give to their classes. */
  private static final Pattern PROXY =
      Pattern.compile("\\$\\$|\\$(HibernateProxy|MockitoMock|ByteBuddy)");

  /** The fields in which these proxies keep their handlers. */
  private static final Pattern HANDLER = Pattern.compile(".*\\$.*|mockitoInterceptor|handler");

  /**
   * What a class is to the JSON.
   *
   * @param withData the class itself, or the one that an anonymous class or a proxy stands for
   */
  private record Facts(Class<?> withData, boolean isProxy, boolean hasConcreteSuperclass) {}

  private static final ClassValue<Facts> FACTS = new ClassValue<>() {
    @Override
    protected Facts computeValue(Class<?> type) {
      Class<?> withData = type;
      while (addsNoData(withData)) {
        withData = withData.getSuperclass();
      }
      boolean hasConcreteSuperclass = !JdkValues.isOfJdk(type)
          && Stream.<Class<?>>iterate(
                  type.getSuperclass(), each -> each != Object.class, Class::getSuperclass)
              .anyMatch(each -> !Modifier.isAbstract(each.getModifiers()));
      return new Facts(withData, isProxy(type), hasConcreteSuperclass);
    }
  };

  private Subclasses() {}

  /** Returns whether an object is the application's, and a reader could create a superclass. */
  static boolean hasConcreteSuperclass(Object value) {
    return FACTS.get(value.getClass()).hasConcreteSuperclass;
  }

  /** Returns the class of an object, but skips anonymous classes and proxies without fields. */
  static Class<?> classWithData(Object value) {
    return FACTS.get(value.getClass()).withData;
  }

  /** Returns whether an object is a proxy whose target has other values than its own fields. */
  static boolean hasDataInTarget(Object value) {
    Facts facts = FACTS.get(value.getClass());
    Object target = facts.isProxy ? AopProxyUtils.getSingletonTarget(value) : null;
    return target != null
        && facts.withData.isInstance(target)
        && Layout.storedFields(facts.withData).stream()
            .filter(Field::trySetAccessible)
            .anyMatch(field -> !Objects.deepEquals(
                ReflectionUtils.getField(field, value), ReflectionUtils.getField(field, target)));
  }

  /** Returns whether the objects of a class have a field or a method that a superclass lacks. */
  static boolean addsMembers(Class<?> type, Class<?> superclass) {
    // The public methods include the default methods of interfaces.
    return Stream.<Class<?>>iterate(
            type, each -> !each.isAssignableFrom(superclass), Class::getSuperclass)
        .flatMap(each -> Stream.<Member[]>of(
            each.getDeclaredFields(), each.getDeclaredMethods(), each.getMethods()))
        .flatMap(Stream::of)
        .filter(member -> !Modifier.isStatic(member.getModifiers()) && !member.isSynthetic())
        .anyMatch(member -> !member.getDeclaringClass().isAssignableFrom(superclass));
  }

  private static boolean isProxy(Class<?> type) {
    return PROXY.matcher(type.getName()).find();
  }

  private static boolean addsNoData(Class<?> type) {
    boolean isProxy = isProxy(type);
    return !JdkValues.isOfJdk(type)
        && (isProxy || type.isAnonymousClass())
        && Layout.storedFields(type).stream()
            .filter(field -> field.getDeclaringClass() == type)
            .allMatch(field -> isProxy && HANDLER.matcher(field.getName()).matches());
  }
}
