// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.core.PriorityOrdered;

/**
 * The names of the beans that Spring has created, from before the ordinary post-processors exist.
 * They tell a bean that came too early for those from a finished object that replaces a bean, such
 * as the mock of a test.
 */
final class CreatedBeans implements BeanDefinitionRegistryPostProcessor, PriorityOrdered {
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    ((ConfigurableListableBeanFactory) registry).addBeanPostProcessor(new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (registry.containsBeanDefinition(name)) {
          names.add(name);
        }
        return bean;
      }
    });
  }

  boolean contains(String name) {
    return names.contains(name);
  }
}
