// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.model.RaftRole;
import io.quorate.structures.Structures;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Gives each bean with a {@link LeaderOnly} method a proxy that skips the method on followers. */
@SuppressWarnings("serial") // Only the superclass is serializable.
final class LeaderOnlyPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
    implements SmartInitializingSingleton {
  private static final long serialVersionUID = 1;

  /** Set for a run whose start is recorded. A loss of the leadership must not skip that run. */
  private static final ThreadLocal<Boolean> IS_RECORDED = new ThreadLocal<>();

  private final ConfigurableListableBeanFactory beans;
  private final CreatedBeans created;

  /** The node and the structures start long after the post-processors. */
  private final Supplier<BooleanSupplier> leadership;

  private final Set<String> seen = ConcurrentHashMap.newKeySet();

  /**
   * The names "bean.method" of scheduled methods, by the name of their tasks.
   * {@link LeaderSchedules} derives the keys of its records from them. An empty name stands for a
   * bean that is no singleton, and turns the records off for all jobs whose tasks share its task's
   * name.
   */
  private final Map<String, List<String>> jobs = new ConcurrentHashMap<>();

  private final Set<Method> used = ConcurrentHashMap.newKeySet();

  LeaderOnlyPostProcessor(ConfigurableListableBeanFactory beans, CreatedBeans created) {
    this.beans = beans;
    this.created = created;
    leadership = SingletonSupplier.of(this::findLeadership);
    MethodInterceptor skip = call -> {
      boolean isRecorded = IS_RECORDED.get() != null;
      IS_RECORDED.remove(); // The methods that the job calls are guarded again.
      return isRecorded || leads() ? call.proceed() : null;
    };
    advisor = new DefaultPointcutAdvisor(
        new AnnotationMatchingPointcut(null, LeaderOnly.class, true), skip);
    setProxyTargetClass(true);
    setBeforeExistingAdvisors(true); // A follower opens no transaction.
    setOrder(Ordered.LOWEST_PRECEDENCE - 1); // @Scheduled must find the proxy.
  }

  /** Returns whether this process leads. In a client, the first call may join the election. */
  boolean leads() {
    return leadership.get().getAsBoolean();
  }

  private static boolean isLeader(@Nullable RaftNode<?, ?> node) {
    RaftStatus status = node == null ? null : node.status(); // A mock has neither.
    return status != null && status.role() == RaftRole.LEADER && status.stopReason() == null;
  }

  /** Returns whether this is the proxy of a bean with a {@link LeaderOnly} method. */
  boolean guards(Object bean) {
    return AopUtils.isAopProxy(bean)
        && bean instanceof Advised proxy
        && Arrays.asList(proxy.getAdvisors()).contains(advisor);
  }

  /** Runs the task of a {@link LeaderOnly} method, whether or not this server leads. */
  void runUnguarded(Runnable task) {
    IS_RECORDED.set(true);
    try {
      task.run();
    } finally {
      IS_RECORDED.remove();
    }
  }

  /** Returns the jobs with this name of a task, in the order in which Spring has seen them. */
  List<String> jobsOf(String task) {
    List<String> found = jobs.getOrDefault(task, List.of());
    return found.contains("") ? List.of() : found;
  }

  private BooleanSupplier findLeadership() {
    JobElection election = beans.getBeanProvider(JobElection.class).getIfAvailable();
    if (election != null) {
      if (!hasScheduling()
          && guardedMethods()
              .anyMatch(method -> !LeaderOnlyChecks.schedules(method).isEmpty())) {
        election.warnOfUnscheduledJobs();
      }
      return election.join(beans.getBean(Structures.class));
    }
    RaftNode<?, ?> node = findNode(beans);
    return node == null
        ? () -> isLeader(findNode(beans))
        : () -> isLeader(node); // A mock may get one later.
  }

  private static @Nullable RaftNode<?, ?> findNode(BeanFactory beans) {
    RaftNode<?, ?> own = beans.getBeanProvider(RaftNode.class).getIfUnique();
    if (own != null) {
      return own;
    }
    Structures structures = beans.getBeanProvider(Structures.class).getIfUnique();
    if (structures == null) {
      throw new SetupException(
          "@LeaderOnly needs one node whose leader counts.",
          "Enable the structures, define a StateMachine bean, or make one RaftNode bean @Primary.");
    }
    try {
      return structures.node();
    } catch (IllegalStateException remote) {
      throw new SetupException(
          "@LeaderOnly needs a leader, but " + remote.getMessage() + ".",
          "Set " + ClientMode.SERVERS + ", so that the instances elect one.");
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    for (String name : beans.getSingletonNames()) {
      Object bean =
          created.contains(name) && !seen.contains(name) ? beans.getSingleton(name) : null;
      if (bean != null && !guarded(bean.getClass()).isEmpty()) {
        throw new SetupException(
            "@LeaderOnly cannot skip the methods of the bean " + name + ", because Spring has"
                + " created it too early for a proxy.",
            "Let no BeanPostProcessor depend on this bean, or move the methods to another one.");
      }
    }
    JobElection election = beans.getBeanProvider(JobElection.class).getIfAvailable();
    if (election == null ? !used.isEmpty() : shouldCampaign()) {
      var _ = leadership.get(); // After a mistake, the start fails instead of each call.
    } else if (election != null && guardedMethods().findAny().isPresent()) {
      election.requireName();
    }
  }

  /**
   * A client without scheduling would take the leadership from those that run the jobs. Lazy beans
   * count, because a campaign that began with their first call would skip that call.
   */
  private boolean shouldCampaign() {
    return guardedMethods()
        .anyMatch(
            method -> hasScheduling() || LeaderOnlyChecks.schedules(method).isEmpty());
  }

  private boolean hasScheduling() {
    return beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false).length
        > 0;
  }

  private Stream<Method> guardedMethods() {
    Stream<Method> ofLazyBeans = Arrays.stream(beans.getBeanNamesForType(Object.class, true, false))
        .filter(name -> !beans.containsSingleton(name))
        .flatMap(name -> Stream.ofNullable(beans.getType(name, false)))
        .flatMap(type -> guarded(type).stream());
    return Stream.concat(used.stream(), ofLazyBeans);
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    seen.add(name);
    for (Method method : guarded(bean.getClass())) {
      LeaderOnlyChecks.check(
          bean.getClass(),
          method,
          beans.containsBeanDefinition(name)
              ? (AbstractBeanDefinition) beans.getMergedBeanDefinition(name)
              : null);
      used.add(method);
    }
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Object proxy = super.postProcessAfterInitialization(bean, name);
    Class<?> type = AopProxyUtils.ultimateTargetClass(proxy);
    if (proxy instanceof AopInfrastructureBean || !AopUtils.isAopProxy(proxy)) {
      return proxy;
    }
    ReflectionUtils.MethodFilter isJob =
        method -> isGuarded(method) && !LeaderOnlyChecks.schedules(method).isEmpty();
    for (Method method : MethodIntrospector.selectMethods(type, isJob)) {
      // Only a singleton has a name that means the same on all servers.
      boolean isSingleton = beans.containsBean(name) && beans.isSingleton(name);
      jobs.computeIfAbsent(
              LeaderSchedules.taskName(AopUtils.selectInvocableMethod(method, proxy.getClass())),
              task -> new CopyOnWriteArrayList<>())
          .add(isSingleton ? name + "." + method.getName() : "");
    }
    return proxy;
  }

  static List<Method> guarded(Class<?> type) {
    List<Method> methods = new ArrayList<>();
    if (AnnotationUtils.isCandidateClass(type, LeaderOnly.class)) {
      ReflectionUtils.doWithMethods(
          ClassUtils.getUserClass(type), methods::add, LeaderOnlyPostProcessor::isGuarded);
    }
    return methods;
  }

  private static boolean isGuarded(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class);
  }
}
