// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.structures.Structures;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Destroys the executors and schedulers before the first bean of Quorate. An executor that waits
 * for its tasks does so when it is destroyed, and Spring destroys beans in the reverse order of
 * their creation. So the tasks of an early executor would lose their locks and their node.
 */
final class ExecutorsFirst
    implements DestructionAwareBeanPostProcessor, ApplicationListener<ContextClosedEvent> {
  private final ApplicationContext context;
  private final ConfigurableListableBeanFactory beans;

  /** Whether the whole context closes, and still has its executors. */
  private final AtomicBoolean isDue = new AtomicBoolean();

  ExecutorsFirst(ApplicationContext context, ConfigurableListableBeanFactory beans) {
    this.context = context;
    this.beans = beans;
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() == context) {
      isDue.set(true);
    }
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return bean instanceof Structures || bean instanceof RaftNode || bean instanceof RaftServer;
  }

  @Override
  public void postProcessBeforeDestruction(Object first, String firstName) {
    if (!isDue.getAndSet(false)) {
      return;
    }
    Set<String> needed = new HashSet<>();
    String[] names = beans.getSingletonNames();
    for (String name : names) {
      Object bean = beans.getSingleton(name);
      if (bean != null && requiresDestruction(bean)) {
        addWithDependencies(name, needed);
      }
    }
    for (int i = names.length - 1; i >= 0; i--) {
      Object bean = beans.getSingleton(names[i]);
      if (bean == null || !runsTasks(bean)) {
        continue;
      }
      if (!needed.contains(names[i])) {
        ((DefaultSingletonBeanRegistry) beans).destroySingleton(names[i]);
      } else if (bean instanceof ExecutorConfigurationSupport executor) {
        executor.shutdown(); // Its destruction would take the state machine with it.
      } else if (bean instanceof SimpleAsyncTaskExecutor executor) {
        executor.close();
      }
    }
  }

  private void addWithDependencies(String name, Set<String> needed) {
    if (needed.add(name)) {
      for (String dependency : beans.getDependenciesForBean(name)) {
        addWithDependencies(dependency, needed);
      }
    }
  }

  private static boolean runsTasks(Object bean) {
    return bean instanceof Executor
        || bean instanceof TaskScheduler
        || bean instanceof ExecutorConfigurationSupport
        || bean.getClass().getName().endsWith(".quartz.SchedulerFactoryBean");
  }
}
