// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.structures.Structures;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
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
 * their creation. So the tasks of an early executor would lose their locks and their node. An
 * executor on which Quorate's beans depend stays open, and they wait until it is idle.
 *
 * <p>A task of a standby would wait for its lock until the structures close, and so for the whole
 * timeout of its executor. So the structures first limit such waits. A standby and a task with work
 * to do make the same calls, so {@link StarterSettings#ENDS_WAITS} tells them apart.
 */
final class ExecutorsFirst
    implements DestructionAwareBeanPostProcessor, ApplicationListener<ContextClosedEvent> {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final ApplicationContext context;
  private final ConfigurableListableBeanFactory beans;

  /** Whether the whole context closes, and still has its executors. */
  private final AtomicBoolean isDue = new AtomicBoolean();

  private volatile Consumer<Structures> waitLimit = Structures::limitUntimedWaits;

  ExecutorsFirst(ApplicationContext context, ConfigurableListableBeanFactory beans) {
    this.context = context;
    this.beans = beans;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() == context) {
      isDue.set(true);
      waitLimit = beans.getBean(StarterSettings.class).waitLimit;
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
      if (bean instanceof Structures structures) {
        waitLimit.accept(structures);
      }
    }
    for (int i = names.length - 1; i >= 0; i--) {
      Object bean = beans.getSingleton(names[i]);
      if (bean == null || !runsTasks(bean)) {
        continue;
      }
      if (!needed.contains(names[i])) {
        ((DefaultSingletonBeanRegistry) beans).destroySingleton(names[i]);
      } else {
        awaitIdle(bean); // The state machine may give it tasks until the node is closed.
      }
    }
  }

  /** Waits as long as the executor would at its own end. Spring has no getters for that. */
  private static void awaitIdle(Object bean) {
    DirectFieldAccessor fields = new DirectFieldAccessor(bean);
    if (bean instanceof ExecutorConfigurationSupport
        && read(fields, "executor") instanceof ThreadPoolExecutor pool
        && Boolean.TRUE.equals(read(fields, "waitForTasksToCompleteOnShutdown"))
        && read(fields, "awaitTerminationMillis") instanceof Long millis) {
      // The queue of a scheduler has the tasks of the future.
      await(
          () -> (pool instanceof ScheduledExecutorService || pool.getQueue().isEmpty())
              && pool.getActiveCount() == 0,
          millis);
    } else if (bean instanceof SimpleAsyncTaskExecutor
        && read(fields, "activeThreads") instanceof Set<?> threads
        && read(fields, "taskTerminationTimeout") instanceof Long millis) {
      await(threads::isEmpty, millis);
    }
  }

  private static @Nullable Object read(DirectFieldAccessor fields, String name) {
    return fields.isReadableProperty(name) ? fields.getPropertyValue(name) : null;
  }

  /** A task that a thread is just taking is seen nowhere, so two looks in a row must agree. */
  private static void await(BooleanSupplier isIdle, long millis) {
    long start = System.nanoTime();
    int looks = 0;
    while (looks < 2
        && System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(millis)
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(POLL_NANOS);
      looks = isIdle.getAsBoolean() ? looks + 1 : 0;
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
