// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/**
 * Cancels the scheduled tasks of a destroyed bean that has a proxy for {@link LeaderOnly}. Boot
 * 4.0.0 files the tasks under the proxy, but announces the destruction with the bean behind it.
 * This post-processor has no order, so it sees a bean with its proxy.
 */
final class ProxyDestruction implements DestructionAwareBeanPostProcessor {
  private final AbstractBeanFactory beans;
  private final LeaderOnlyPostProcessor guard;

  /** The proxies that have tasks, by the beans behind them. */
  private final Map<Object, Object> proxies = Collections.synchronizedMap(new IdentityHashMap<>());

  ProxyDestruction(AbstractBeanFactory beans, LeaderOnlyPostProcessor guard) {
    this.beans = beans;
    this.guard = guard;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (guard.guards(bean) && hasSchedules(bean)) {
      proxies.put(behind(bean), bean);
    }
    return bean;
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return proxies.containsKey(behind(bean));
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    Object proxy = proxies.remove(behind(bean));
    if (proxy != null) {
      schedulers().forEach(one -> one.postProcessBeforeDestruction(proxy, name));
    }
  }

  private static boolean hasSchedules(Object proxy) {
    return Stream.of(
            ReflectionUtils.getAllDeclaredMethods(AopProxyUtils.ultimateTargetClass(proxy)))
        .anyMatch(method -> !LeaderOnlyChecks.schedules(method).isEmpty());
  }

  private static Object behind(Object bean) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : behind(target);
  }

  private List<ScheduledAnnotationBeanPostProcessor> schedulers() {
    return beans.getBeanPostProcessors().stream()
        .filter(ScheduledAnnotationBeanPostProcessor.class::isInstance)
        .map(ScheduledAnnotationBeanPostProcessor.class::cast)
        .toList();
  }
}
