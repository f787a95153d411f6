// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.schedule;

import static java.util.Objects.requireNonNull;

import io.quorate.model.Internal;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;

/**
 * The exchange of a bean's task for another one, behind the {@link ScheduledTask} that Spring keeps
 * for the bean. Spring cancels that object with the bean, and Actuator shows it.
 *
 * <p>A registrar without a scheduler gives its caller a {@code ScheduledTask}, fills in the future
 * when the same task is scheduled again, and does not list it. So the bean's task is scheduled on
 * this scheduler, which runs nothing and returns a future that stands for the other task.
 */
@Internal
public final class ScheduledTaskReplacement implements TaskScheduler {
  private final ScheduledFuture<?> future;

  private ScheduledTaskReplacement(ScheduledFuture<?> future) {
    this.future = future;
  }

  /**
   * Lets the registrar run the replacement. The caller must remove the task from its list.
   *
   * @param delay tells the time until the next run of the task
   * @param onCancel runs when somebody cancels the task, which may be before the registrar begins
   */
  public static void replace(
      ScheduledTaskRegistrar registrar,
      Task task,
      TriggerTask replacement,
      Supplier<Duration> delay,
      Runnable onCancel) {
    TaskScheduler scheduler = registrar.getScheduler();
    try {
      registrar.setScheduler(null);
      ScheduledTask unlisted = requireNonNull(registrar.scheduleTriggerTask(replacement));
      registrar.setScheduler(new ScheduledTaskReplacement(new StandIn(unlisted, delay, onCancel)));
      if (task instanceof CronTask cron) {
        registrar.scheduleCronTask(cron);
      } else if (task instanceof FixedRateTask rate) {
        registrar.scheduleFixedRateTask(rate);
      } else {
        registrar.scheduleFixedDelayTask((FixedDelayTask) task);
      }
    } finally {
      registrar.setScheduler(scheduler);
    }
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
    return future;
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Instant start) {
    return future;
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return future;
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return future;
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return future;
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return future;
  }

  /** Like the future of every periodic task, it ends only when it is cancelled. */
  private static final class StandIn extends CompletableFuture<Void>
      implements ScheduledFuture<Void> {
    private final ScheduledTask replacement;
    private final Supplier<Duration> delay;
    private final Runnable onCancel;

    StandIn(ScheduledTask replacement, Supplier<Duration> delay, Runnable onCancel) {
      this.replacement = replacement;
      this.delay = delay;
      this.onCancel = onCancel;
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
      onCancel.run();
      replacement.cancel(mayInterrupt);
      return super.cancel(mayInterrupt);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(delay.get());
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
