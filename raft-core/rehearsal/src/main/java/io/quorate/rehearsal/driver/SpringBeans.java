// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds and creates beans without starting Spring. A started application would open its databases
 * and its ports, and run its scheduled methods.
 */
final class SpringBeans {
  /** A component, or one of its methods with {@code @Bean}. */
  record Bean(Class<?> type, Type declaredType, Executable creator) {
    @Override
    public String toString() {
      String owner = creator.getDeclaringClass().getName();
      return creator instanceof Method ? owner + "#" + creator.getName() : owner;
    }
  }

  private static final String METERS = "io.micrometer.core.instrument.MeterRegistry";
  private static final Set<String> COMPONENT = Set.of("org.springframework.stereotype.Component");
  private static final Set<String> BEAN = Set.of("org.springframework.context.annotation.Bean");
  private static final Set<String> INJECTING =
      Set.of("org.springframework.beans.factory.annotation.Autowired", "jakarta.inject.Inject");

  /** With one of these, a bean that Spring has not prepared would silently behave differently. */
  private static final Set<String> PREPARING = Set.of(
      "org.springframework.beans.factory.annotation.Autowired",
      "org.springframework.beans.factory.annotation.Value",
      "org.springframework.boot.context.properties.ConfigurationProperties",
      "jakarta.annotation.PostConstruct",
      "jakarta.annotation.Resource",
      "jakarta.inject.Inject");

  private final List<Bean> beans = new ArrayList<>();

  SpringBeans(List<Class<?>> classes) {
    for (Class<?> type : classes) {
      try {
        if (!Modifier.isAbstract(type.getModifiers()) && has(type, COMPONENT)) {
          add(type);
        }
      } catch (LinkageError e) {
        // The component needs an optional library, and has a condition for it.
      }
    }
  }

  private void add(Class<?> type) {
    List<Constructor<?>> all = List.of(type.getDeclaredConstructors());
    Constructor<?> constructor = Stream.concat(
            all.stream().filter(each -> has(each, INJECTING)),
            all.stream().filter(each -> each.getParameterCount() == 0))
        .findFirst()
        .orElse(all.get(0));
    beans.add(new Bean(type, type, constructor));
    for (Method method : type.getDeclaredMethods()) {
      if (!method.isBridge() && has(method, BEAN)) {
        beans.add(new Bean(method.getReturnType(), method.getGenericReturnType(), method));
      }
    }
  }

  private static boolean has(AnnotatedElement element, Set<String> annotations) {
    return has(element, annotations, new HashSet<>());
  }

  /** Also looks at the annotations of annotations, because {@code @Service} is a component. */
  private static boolean has(AnnotatedElement element, Set<String> names, Set<Class<?>> seen) {
    return Stream.of(element.getAnnotations())
        .map(Annotation::annotationType)
        .anyMatch(
            type -> names.contains(type.getName()) || (seen.add(type) && has(type, names, seen)));
  }

  List<Bean> ofType(Class<?> type) {
    return beans.stream().filter(bean -> type.isAssignableFrom(bean.type())).toList();
  }

  /**
   * Creates a bean, and new instances of the components that it takes as parameters.
   *
   * @param directory value for a parameter of the type {@code Path}
   * @throws IllegalArgumentException if only Spring can create one of them
   */
  Object create(Bean bean, Path directory) throws ReflectiveOperationException {
    return new Creation(bean, directory).of(bean);
  }

  /** The objects that one bean needs. */
  private final class Creation {
    private final Bean wanted;
    private final Path directory;
    private final Set<Bean> begun = new HashSet<>();
    private final Map<Bean, Object> created = new HashMap<>();

    Creation(Bean wanted, Path directory) {
      this.wanted = wanted;
      this.directory = directory;
    }

    Object of(Bean bean) throws ReflectiveOperationException {
      Object known = created.get(bean);
      if (known != null) {
        return known;
      } else if (!begun.add(bean)) {
        throw refusal(bean + " needs itself");
      }
      List<Object> arguments = new ArrayList<>();
      for (Parameter parameter : bean.creator().getParameters()) {
        arguments.add(argument(bean, parameter));
      }
      bean.creator().setAccessible(true);
      Object instance;
      if (bean.creator() instanceof Method method) {
        boolean isStatic = Modifier.isStatic(method.getModifiers());
        Object owner = isStatic ? null : of(ownerOf(method));
        instance = method.invoke(owner, arguments.toArray());
      } else {
        instance = ((Constructor<?>) bean.creator()).newInstance(arguments.toArray());
      }
      requireUnprepared(instance.getClass());
      created.put(bean, instance);
      return instance;
    }

    private Bean ownerOf(Method method) {
      return components(method.getDeclaringClass()).get(0);
    }

    private List<Bean> components(Class<?> type) {
      return ofType(type).stream()
          .filter(bean -> bean.creator() instanceof Constructor)
          .toList();
    }

    private Object argument(Bean bean, Parameter parameter) throws ReflectiveOperationException {
      Class<?> type = parameter.getType();
      if (type == Path.class) {
        return directory;
      } else if (type.getName().equals(METERS)) {
        return Class.forName("io.micrometer.core.instrument.simple.SimpleMeterRegistry")
            .getConstructor()
            .newInstance();
      }
      // A method with @Bean is not called for a parameter, because it may return a real database.
      List<Bean> fitting = components(type);
      if (fitting.size() != 1) {
        throw refusal(bean + " takes a parameter of the type " + type.getName());
      }
      return of(fitting.get(0));
    }

    private void requireUnprepared(Class<?> own) {
      List<AnnotatedElement> members = new ArrayList<>();
      for (Class<?> type = own; type != null; type = type.getSuperclass()) {
        members.add(type);
        members.addAll(List.of(type.getDeclaredFields()));
        Stream.of(type.getDeclaredMethods())
            .filter(method -> !has(method, BEAN))
            .forEach(members::add);
      }
      for (AnnotatedElement member : members) {
        if (has(member, PREPARING)) {
          throw refusal("Spring prepares " + member);
        }
      }
    }

    private IllegalArgumentException refusal(String reason) {
      return new IllegalArgumentException("a rehearsal does not start Spring, and cannot create "
          + wanted + ", because " + reason + ". " + SpringParts.REMEDY);
    }
  }
}
