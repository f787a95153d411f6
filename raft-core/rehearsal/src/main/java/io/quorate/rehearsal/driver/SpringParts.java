// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.rehearsal.driver.SpringBeans.Bean;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine and the codec that the Spring Boot starter would choose for an application.
 *
 * <p>For the Spring Boot starter, the driver reads the annotations of the application's classes and
 * calls its codec by reflection. A hook in the starter would be simpler, but the old release does
 * not have one.
 */
final class SpringParts implements MachineFactory {
  static final String REMEDY = "Name a class or a static method with --state-machine or --codec, or"
      + " with Release.stateMachine or Release.codec";

  private final Class<?> jsonCodec;

  /** Spring's {@code ResolvableType}, whose instances are of the type {@code Object} here. */
  private final Class<?> resolvable;

  private final SpringBeans beans;

  SpringParts() throws IOException {
    try {
      jsonCodec = Class.forName("io.quorate.spring.DefaultCodec");
      resolvable = Class.forName("org.springframework.core.ResolvableType");
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException(
          "only a release with the Spring Boot starter needs no names for its state machine and its"
              + " codec. " + REMEDY);
    }
    beans = new SpringBeans(ApplicationClasses.on(System.getProperty("java.class.path")));
  }

  @Override
  @SuppressWarnings("unchecked") // The codec is chosen by the type of the commands.
  public StateMachine<Object, Object> stateMachine(Path directory)
      throws ReflectiveOperationException {
    Bean bean = machineBean();
    requireOwnDirectory(bean, bean.type());
    Object machine = beans.create(bean, directory);
    requireOwnDirectory(bean, machine.getClass());
    return (StateMachine<Object, Object>) machine;
  }

  private static void requireOwnDirectory(Bean bean, Class<?> type) {
    if (DurableStateMachine.class.isAssignableFrom(type)
        && !List.of(bean.creator().getParameterTypes()).equals(List.of(Path.class))) {
      throw new IllegalArgumentException(bean + " keeps its state on disk, and could open the real"
          + " database, because it does not take just one Path. " + REMEDY);
    }
  }

  private Bean machineBean() {
    List<Bean> machines = beans.ofType(StateMachine.class);
    if (machines.size() != 1) {
      throw new IllegalArgumentException((machines.isEmpty()
              ? "no component and no @Bean method of the application is a StateMachine. "
              : "the application has several state machines: " + machines + ". ")
          + REMEDY);
    }
    return machines.get(0);
  }

  /** Returns the type of the state machine as its bean declares it. */
  Type machineType() {
    return machineBean().declaredType();
  }

  /** Returns the application's bean for the commands of a state machine, or else the JSON codec. */
  @SuppressWarnings("unchecked")
  Codec<Object> codec(Type machine) throws ReflectiveOperationException {
    Object commands = commandsOf(machine);
    Object arguments = Array.newInstance(resolvable, 1);
    Array.set(arguments, 0, commands);
    Object wanted = resolvable
        .getMethod("forClassWithGenerics", Class.class, arguments.getClass())
        .invoke(null, Codec.class, arguments);
    List<Bean> codecs = new ArrayList<>();
    for (Bean bean : beans.ofType(Codec.class)) {
      Method fits = resolvable.getMethod("isAssignableFrom", resolvable);
      if ((Boolean) fits.invoke(wanted, resolve(bean.declaredType()))) {
        codecs.add(bean);
      }
    }
    if (codecs.size() > 1) {
      throw new IllegalArgumentException(
          "the application has several codecs for its commands: " + codecs + ". " + REMEDY);
    } else if (codecs.size() == 1) {
      return (Codec<Object>) beans.create(codecs.get(0), Path.of("."));
    }
    Method of = jsonCodec.getDeclaredMethod("of", resolvable);
    of.setAccessible(true);
    return (Codec<Object>) of.invoke(null, commands);
  }

  Class<?> commandClass(Type machine) throws ReflectiveOperationException {
    return (Class<?>) resolvable.getMethod("toClass").invoke(commandsOf(machine));
  }

  private Object commandsOf(Type machine) throws ReflectiveOperationException {
    Object base =
        resolvable.getMethod("as", Class.class).invoke(resolve(machine), StateMachine.class);
    Object commands =
        resolvable.getMethod("getGeneric", int[].class).invoke(base, (Object) new int[] {0});
    if (resolvable.getMethod("resolve").invoke(commands) == null) {
      throw new IllegalArgumentException(
          machine.getTypeName() + " does not tell the type of its commands. " + REMEDY);
    }
    return commands;
  }

  private @Nullable Object resolve(Type type) throws ReflectiveOperationException {
    return resolvable.getMethod("forType", Type.class).invoke(null, type);
  }
}
