// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;

/** Finds the {@link LeaderOnly} methods that would run on every server, or on none. */
final class LeaderOnlyChecks {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderOnly.class);

  /** Spring calls a method with one of these on the bean itself, and not on its proxy. */
  private static final List<String> CALLBACKS = List.of(
      "jakarta.annotation.PostConstruct",
      "jakarta.annotation.PreDestroy",
      "javax.annotation.PostConstruct",
      "javax.annotation.PreDestroy",
      "jakarta.annotation.Resource",
      "jakarta.inject.Inject",
      "org.springframework.beans.factory.annotation.Autowired",
      "org.springframework.beans.factory.annotation.Value");

  private LeaderOnlyChecks() {}

  /** Refuses a method that a proxy cannot skip, and warns of one that is called too early. */
  static void check(Class<?> type, Method method, @Nullable AbstractBeanDefinition definition) {
    if (!canBeOverridden(type, method)) {
      throw new SetupException(
          "@LeaderOnly cannot skip " + method + ".",
          "Let the method return void, and make it neither private, static nor final. Its class"
              + " must not be final either, and a method from another package must be public or"
              + " protected.");
    }
    if (isCallback(type, method, definition)) {
      throw new SetupException(
          "@LeaderOnly cannot skip " + method + ", because Spring calls it without the proxy when"
              + " it creates or destroys the bean.",
          "Use RaftNode.whileLeader or a LeaderElection for work that begins with the leadership.");
    }
    if (isForTheStart(type, method)) {
      LOG.warn(
          "{} may run nowhere: it is @LeaderOnly, and a server that has just started usually does"
              + " not lead. Use RaftNode.whileLeader or a LeaderElection instead.",
          method);
    }
  }

  static Set<Scheduled> schedules(Method method) {
    return AnnotatedElementUtils.getMergedRepeatableAnnotations(
        method, Scheduled.class, Schedules.class);
  }

  private static boolean canBeOverridden(Class<?> type, Method method) {
    int modifiers = method.getModifiers();
    boolean isVisible = (modifiers & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
        || method.getDeclaringClass().getPackageName().equals(type.getPackageName());
    return method.getReturnType() == void.class
        && isVisible
        && (modifiers & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0
        && !Modifier.isFinal(type.getModifiers());
  }

  private static boolean isCallback(
      Class<?> type, Method method, @Nullable AbstractBeanDefinition definition) {
    MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
    return CALLBACKS.stream().anyMatch(annotations::isPresent)
        || implementsAny(type, method, InitializingBean.class)
        || (method.getParameterCount() == 0
            && callbacksOf(type, definition).contains(method.getName()));
  }

  /** Returns the names of the methods that Spring calls because of the type or the definition. */
  private static List<String> callbacksOf(
      Class<?> type, @Nullable AbstractBeanDefinition definition) {
    List<String> names = new ArrayList<>();
    if (definition != null && definition.getInitMethodNames() != null) {
      names.addAll(Arrays.asList(definition.getInitMethodNames()));
    }
    if (definition != null && definition.isPrototype()) {
      return names; // Spring does not destroy it.
    }
    String[] given = definition == null ? null : definition.getDestroyMethodNames();
    List<String> destroyers = given == null ? List.of() : Arrays.asList(given);
    names.addAll(destroyers);
    if (DisposableBean.class.isAssignableFrom(type)) {
      names.add("destroy");
    } else if (destroyers.contains(AbstractBeanDefinition.INFER_METHOD)
        || (destroyers.isEmpty() && AutoCloseable.class.isAssignableFrom(type))) {
      Stream.of("close", "shutdown")
          .filter(name -> ClassUtils.hasMethod(type, name, new Class<?>[0]))
          .findFirst()
          .ifPresent(names::add);
    }
    return names;
  }

  private static boolean isForTheStart(Class<?> type, Method method) {
    EventListener listener =
        AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
    List<Class<?>> events = new ArrayList<>();
    if (listener != null) {
      events.addAll(List.of(listener.classes()));
    }
    if (listener != null || ApplicationListener.class.isAssignableFrom(type)) {
      events.addAll(List.of(method.getParameterTypes()));
    }
    return events.stream().anyMatch(LeaderOnlyChecks::isEventOfTheStart)
        || schedules(method).stream().anyMatch(LeaderOnlyChecks::isOneTime)
        || implementsAny(
            type,
            method,
            ApplicationRunner.class,
            CommandLineRunner.class,
            SmartInitializingSingleton.class)
        || (Lifecycle.class.isAssignableFrom(type) && method.getName().equals("start"));
  }

  private static boolean isEventOfTheStart(Class<?> event) {
    return Stream.of(
                SpringApplicationEvent.class,
                ContextRefreshedEvent.class,
                ContextStartedEvent.class)
            .anyMatch(start -> start.isAssignableFrom(event))
        || event.getName().endsWith("WebServerInitializedEvent"); // Its jar is optional.
  }

  private static boolean isOneTime(Scheduled scheduled) {
    return scheduled.fixedRate() < 0
        && scheduled.fixedDelay() < 0
        && (scheduled.cron() + scheduled.fixedRateString() + scheduled.fixedDelayString())
            .isEmpty();
  }

  private static boolean implementsAny(Class<?> type, Method method, Class<?>... interfaces) {
    return Stream.of(interfaces)
        .anyMatch(one -> one.isAssignableFrom(type)
            && ClassUtils.hasMethod(one, method.getName(), method.getParameterTypes()));
  }
}
