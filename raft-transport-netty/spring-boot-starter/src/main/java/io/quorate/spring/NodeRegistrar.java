// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.json.BlockingCaller;
import io.quorate.json.Caller;
import io.quorate.json.TypedStateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Defines the node for the application's state machine. A {@code @Bean} method cannot do that,
 * because the bean must have the type arguments of the state machine.
 */
final class NodeRegistrar implements BeanDefinitionRegistryPostProcessor {
  /** False on a module path without Jackson, where an application brings its own codecs. */
  static final boolean HAS_JSON = ClassUtils.isPresent(
      "io.quorate.json.TypedStateMachine", NodeRegistrar.class.getClassLoader());

  /** A name, because the starter does not depend on that artifact. */
  private static final String SQLITE_MACHINE = "io.quorate.sqlite.SqliteStateMachine";

  private record Machine(String bean, ResolvableType commands, ResolvableType results) {}

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    ConfigurableListableBeanFactory beans = (ConfigurableListableBeanFactory) registry;
    List<String> machines = namesOf(beans, StateMachine.class);
    if (machines.isEmpty() || !namesOf(beans, RaftNode.class).isEmpty()) {
      return;
    }
    if (!namesOf(beans, JobElection.class).isEmpty()) {
      throw SetupException.contradiction(
          ClientMode.SERVERS,
          "the StateMachine bean " + machines.get(0),
          "a client runs no server");
    }
    if (machines.size() > 1) {
      throw new SetupException(
          "There are several StateMachine beans: " + machines + ".",
          "Define a RaftNode bean for each of them with RaftServer.node, so that you choose their"
              + " groups. Group " + QuorateAutoConfiguration.STRUCTURES_GROUP + " is taken.");
    }
    Machine machine = describe(beans, machines.get(0));
    RootBeanDefinition node = new RootBeanDefinition(RaftNode.class);
    node.setTargetType(
        ResolvableType.forClassWithGenerics(RaftNode.class, machine.commands(), machine.results()));
    node.setInstanceSupplier(() -> start(beans, machine));
    // Spring closes the node before these beans, and so before the database of the state machine.
    node.setDependsOn(machine.bean());
    Stream.of(RaftServer.class, NodeCustomizer.class)
        .flatMap(type -> namesOf(beans, type).stream())
        .forEach(name -> beans.registerDependentBean(name, "raftNode"));
    // Spring generates no code for a supplier. This class runs again when the application starts.
    node.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
    node.setDestroyMethodName("close");
    node.setLazyInit(false);
    registry.registerBeanDefinition("raftNode", node);
    if (HAS_JSON && namesOf(beans, TypedStateMachine.class).contains(machine.bean())) {
      registerCallers(registry, beans, machine);
    }
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // The node was started for this state machine.
  private static void registerCallers(
      BeanDefinitionRegistry registry, ConfigurableListableBeanFactory beans, Machine machine) {
    Supplier<Object> futures =
        () -> beans.getBean(machine.bean(), TypedStateMachine.class).caller((RaftNode)
            beans.getBean("raftNode"));
    Supplier<Object> blocking = () -> ((Caller<?>) futures.get()).blocking();
    registry.registerBeanDefinition("raftCaller", caller(Caller.class, machine, futures));
    registry.registerBeanDefinition(
        "raftBlockingCaller", caller(BlockingCaller.class, machine, blocking));
  }

  private static RootBeanDefinition caller(Class<?> type, Machine machine, Supplier<?> supplier) {
    RootBeanDefinition caller = new RootBeanDefinition(type);
    caller.setTargetType(
        ResolvableType.forClassWithGenerics(type, machine.commands().getGeneric(0)));
    caller.setInstanceSupplier(supplier);
    caller.setDependsOn("raftNode");
    caller.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
    return caller;
  }

  private static List<String> namesOf(ConfigurableListableBeanFactory beans, Class<?> type) {
    return List.of(beans.getBeanNamesForType(type, true, false));
  }

  private static Machine describe(ConfigurableListableBeanFactory beans, String name) {
    ResolvableType type = beans.containsBeanDefinition(name)
        ? beans.getMergedBeanDefinition(name).getResolvableType().as(StateMachine.class)
        : ResolvableType.NONE;
    if (type.getGeneric(0).resolve() == null) {
      type = ResolvableType.forClass(beans.getType(name, false)).as(StateMachine.class);
    }
    if (type.getGeneric(0).resolve() == null || type.getGeneric(1).resolve() == null) {
      throw new SetupException(
          "The bean " + name + " does not tell the types of its commands and results.",
          "Declare it with both type arguments, such as StateMachine<Command, Result>.");
    }
    return new Machine(name, type.getGeneric(0), type.getGeneric(1));
  }

  @SuppressWarnings("unchecked") // Codecs are chosen by their type arguments; customizers are not.
  private static <C, R> RaftNode<C, R> start(
      ConfigurableListableBeanFactory beans, Machine machine) {
    StarterSettings settings = beans.getBean(StarterSettings.class);
    StateMachine<C, R> state = (StateMachine<C, R>) callable(beans.getBean(machine.bean()));
    if (settings.isTrainingRun
        && !settings.isDevelopment()
        && state instanceof DurableStateMachine) {
      // The empty log of this run must not meet a real database.
      state = entry -> {
        throw new IllegalStateException("a training run applies no commands");
      };
    }
    RaftServer server = beans.getBean(RaftServer.class);
    boolean isTyped = HAS_JSON && state instanceof TypedStateMachine;
    RaftNode.Builder<C, R> node = isTyped
        ? (RaftNode.Builder<C, R>) typedNode(server, state)
        : server.node(
            QuorateAutoConfiguration.APPLICATION_GROUP, state, codec(beans, machine.commands()));
    settings.keepKeys.ifPresent(keep -> {
      Codec<R> results = isTyped ? (Codec<R>) Codec.bytes() : codec(beans, machine.results());
      settings.maxKeys.ifPresentOrElse(
          max -> node.keys(results, keep, max), () -> node.keys(results, keep));
    });
    beans
        .getBeanProvider(NodeCustomizer.class)
        .orderedStream()
        .forEach(customizer -> ((NodeCustomizer<C, R>) customizer).customize(node));
    try {
      RaftNode<C, R> started = node.start();
      if (HAS_JSON && settings.isDevelopment()) {
        DevelopmentCheck.watch(started, beans.getBean(machine.bean()));
      }
      return started;
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /**
   * Returns the object that the node calls. A proxy stays, so that its advice runs, unless its
   * target is a SQLite state machine, which must get the calls of its node that no proxy passes on.
   */
  private static Object callable(Object bean) {
    Object target = bean;
    while (AopProxyUtils.getSingletonTarget(target) != null) {
      target = Objects.requireNonNull(AopProxyUtils.getSingletonTarget(target));
    }
    boolean isSqlite = Stream.<Class<?>>iterate(
            target.getClass(), Objects::nonNull, Class::getSuperclass)
        .anyMatch(type -> type.getName().equals(SQLITE_MACHINE));
    return isSqlite ? target : bean;
  }

  /** Spring loads the types in all signatures, so this one names none of {@code raft-json}. */
  private static RaftNode.Builder<?, ?> typedNode(RaftServer server, Object typed) {
    @SuppressWarnings("unchecked") // The type of the state does not matter here.
    var machine = (TypedStateMachine<Object>) typed;
    return machine.configure(server.node(
        QuorateAutoConfiguration.APPLICATION_GROUP, machine, machine.service().commandCodec()));
  }

  private static <T> Codec<T> codec(ConfigurableListableBeanFactory beans, ResolvableType type) {
    return beans
        .<Codec<T>>getBeanProvider(ResolvableType.forClassWithGenerics(Codec.class, type))
        .getIfAvailable(() -> {
          if (type.toClass() == Object.class) {
            throw new SetupException(
                "JSON cannot restore a command or a result of the type Object.",
                "Give the state machine a sealed interface, or define a bean Codec<Object>.");
          }
          return DefaultCodec.of(type);
        });
  }
}
