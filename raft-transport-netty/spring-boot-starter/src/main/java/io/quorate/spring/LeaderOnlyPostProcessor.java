// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.model.RaftRole;
import io.quorate.structures.Structures;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Gives each bean with a {@link LeaderOnly} method a proxy that skips the method on followers. */
@SuppressWarnings("serial") // Only the superclass is serializable.
final class LeaderOnlyPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
    implements SmartInitializingSingleton {
  private static final long serialVersionUID = 1;

  /** The node starts long after the post-processors. */
  private final Supplier<RaftNode<?, ?>> node;

  private volatile boolean isUsed;

  LeaderOnlyPostProcessor(BeanFactory beans) {
    node = SingletonSupplier.of(() -> findNode(beans));
    MethodInterceptor skip = call -> leads(node.get().status()) ? call.proceed() : null;
    advisor = new DefaultPointcutAdvisor(
        new AnnotationMatchingPointcut(null, LeaderOnly.class, true), skip);
    setProxyTargetClass(true);
    setBeforeExistingAdvisors(true); // A follower opens no transaction.
    setOrder(Ordered.LOWEST_PRECEDENCE - 1); // @Scheduled must find the proxy.
  }

  private static boolean leads(RaftStatus status) {
    return status.role() == RaftRole.LEADER && status.stopReason() == null;
  }

  private static RaftNode<?, ?> findNode(BeanFactory beans) {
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
    return structures.node();
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (isUsed) {
      var unused = node.get(); // Without a node, the start fails instead of each call.
    }
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (AnnotationUtils.isCandidateClass(bean.getClass(), LeaderOnly.class)) {
      ReflectionUtils.doWithMethods(
          bean.getClass(),
          method -> accept(bean, method),
          method -> AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class));
    }
    return bean;
  }

  /** Refuses a method that a proxy cannot skip, because it would run on every server. */
  private void accept(Object bean, Method method) {
    if (method.getReturnType() != void.class
        || (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) != 0
        || Modifier.isFinal(bean.getClass().getModifiers())) {
      throw new SetupException(
          "@LeaderOnly cannot skip " + method + ".",
          "Let the method return void, and make it neither private, static nor final. Its class"
              + " must not be final either.");
    }
    isUsed = true;
  }
}
