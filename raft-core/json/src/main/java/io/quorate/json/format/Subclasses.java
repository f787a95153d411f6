// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
   * @param targetGetter the method of Spring AOP that finds a target, if the class may be its proxy
   */
  private record Facts(
      Class<?> withData, @Nullable Method targetGetter, boolean hasConcreteSuperclass) {}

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
      return new Facts(withData, isProxy(type) ? targetGetter(type) : null, hasConcreteSuperclass);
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
  static boolean hasDataInTarget(Object value, Frontend frontend) {
    Facts facts = FACTS.get(value.getClass());
    Object target = facts.targetGetter == null ? null : targetOf(value, facts.targetGetter);
    return target != null
        && facts.withData.isInstance(target)
        && Layout.storedFields(facts.withData).stream()
            .filter(frontend::open)
            .anyMatch(field ->
                !Objects.deepEquals(Reflection.read(field, value), Reflection.read(field, target)));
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

  /** Returns whether an annotation may give a class other JSON than a superclass has. */
  static boolean addsAnnotations(Class<?> type, Class<?> superclass) {
    return !type.isAssignableFrom(superclass)
        && (Stream.of(type.getDeclaredAnnotations()).anyMatch(StoredFields::applies)
            || Stream.<Class<?>>concat(
                    Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .anyMatch(parent -> addsAnnotations(parent, superclass)));
  }

  private static @Nullable Method targetGetter(Class<?> proxy) {
    try {
      return Class.forName(
              "org.springframework.aop.framework.AopProxyUtils", false, proxy.getClassLoader())
          .getMethod("getSingletonTarget", Object.class);
    } catch (ReflectiveOperationException withoutSpring) {
      return null;
    }
  }

  private static @Nullable Object targetOf(Object proxy, Method getter) {
    try {
      return getter.invoke(null, proxy);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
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
