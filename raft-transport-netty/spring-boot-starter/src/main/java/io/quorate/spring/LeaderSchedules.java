// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.spring.schedule.CronMonitor;
import io.quorate.spring.schedule.RecordedJob;
import io.quorate.spring.schedule.Schedule;
import io.quorate.spring.schedule.ScheduledTaskReplacement;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;

/**
 * Replaces each long schedule of a {@link LeaderOnly} method by the polls of a {@link RecordedJob}.
 * The polls run Spring's own task on its own scheduler, so observations, error handlers,
 * cancellation and the shutdown work as for every other task.
 */
final class LeaderSchedules
    implements SchedulingConfigurer, ApplicationListener<ContextClosedEvent>, Ordered {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderOnly.class);

  private final ApplicationContext context;
  private final LeaderOnlyPostProcessor guard;
  private final CronMonitor monitor;
  private volatile boolean isClosing;

  LeaderSchedules(ApplicationContext context, LeaderOnlyPostProcessor guard, CronMonitor monitor) {
    this.context = context;
    this.guard = guard;
    this.monitor = monitor;
  }

  /** Returns the text of Spring's task for a method, which tells nothing else about its origin. */
  static String taskName(Method method) {
    return method.getDeclaringClass().getName() + "." + method.getName();
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE; // The lists must have only the tasks of annotations.
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public void onApplicationEvent(ContextClosedEvent event) {
    isClosing |= event.getApplicationContext() == context;
  }

  @Override
  public void configureTasks(ScheduledTaskRegistrar tasks) {
    Map<String, Integer> counts = new HashMap<>();
    tasks.setCronTasksList(replaceLong(tasks.getCronTaskList(), tasks, counts));
    tasks.setFixedRateTasksList(replaceLong(tasks.getFixedRateTaskList(), tasks, counts));
    tasks.setFixedDelayTasksList(replaceLong(tasks.getFixedDelayTaskList(), tasks, counts));
  }

  /** Returns the tasks that stay as they are. */
  private <T extends Task> List<T> replaceLong(
      List<T> all, ScheduledTaskRegistrar tasks, Map<String, Integer> counts) {
    List<T> kept = new ArrayList<>();
    for (T task : all) {
      Optional<String> job = jobOf(task, all);
      Schedule schedule = job.flatMap(_ -> Schedule.of(task)).orElse(null);
      ReplicatedMap<String> records = schedule == null ? null : records();
      if (schedule != null && records != null) {
        int count = counts.merge(job.get(), 1, Integer::sum);
        String key = job.get() + (count == 1 ? "" : "#" + count);
        RecordedJob.Store store = RecordedJob.Store.in(records, key);
        Poll poll = new Poll(
            task, time -> new RecordedJob(key, schedule, store, guard::leads, time.getClock()));
        ScheduledTaskReplacement.replace(
            tasks, task, new TriggerTask(poll, poll), poll::untilNextRun, poll::cancel);
        if (schedule instanceof Schedule.Cron) {
          monitor.add(poll::noteWaiting);
        }
      } else {
        kept.add(task);
        if (schedule != null) {
          LOG.warn(
              "{} may never run: without the structures, nobody makes up a run that a server has"
                  + " skipped because it did not lead.",
              task);
        }
      }
    }
    return kept;
  }

  /** Returns null without the structures, and if a mock stands for them. */
  private @Nullable ReplicatedMap<String> records() {
    Structures structures = context.getBeanProvider(Structures.class).getIfUnique();
    JobElection election = context.getBeanProvider(JobElection.class).getIfAvailable();
    return structures == null
        ? null
        : structures.map(election == null ? RecordedJob.MAP : election.name());
  }

  /** Returns "bean.method". Beans that share a method have equally many tasks, in their order. */
  private Optional<String> jobOf(Task task, List<? extends Task> all) {
    List<String> jobs = guard.jobsOf(task.toString());
    List<? extends Task> namesakes =
        all.stream().filter(other -> other.toString().equals(task.toString())).toList();
    return jobs.isEmpty() || namesakes.size() % jobs.size() != 0
        ? Optional.empty()
        : Optional.of(jobs.get(namesakes.indexOf(task) * jobs.size() / namesakes.size()));
  }

  /** The task and the trigger of one job. Only a trigger learns the clock of its scheduler. */
  private final class Poll implements SchedulingAwareRunnable, Trigger {
    private final Task task;
    private final Function<TriggerContext, RecordedJob> creator;
    private volatile @Nullable RecordedJob job;

    /** Whether the application has given the job up. After a shutdown, the next leader owes it. */
    private volatile boolean isCancelled;

    Poll(Task task, Function<TriggerContext, RecordedJob> creator) {
      this.task = task;
      this.creator = creator;
    }

    @Override
    public @Nullable Instant nextExecution(TriggerContext time) {
      RecordedJob present = job;
      if (present == null) {
        job = creator.apply(time);
        return time.getClock().instant();
      }
      return isClosing || isCancelled ? null : present.nextPoll();
    }

    void cancel() {
      if (!isClosing) {
        isCancelled = true;
      }
    }

    Duration untilNextRun() {
      RecordedJob present = job;
      return present == null ? Duration.ZERO : present.untilNextRun();
    }

    void noteWaiting() {
      RecordedJob present = job;
      if (present != null && !isCancelled) {
        present.noteWaiting();
      }
    }

    @Override
    public void run() {
      RecordedJob present = job;
      // The shutdown could cut a run off that counts as done.
      if (present != null && !isClosing && !isCancelled) {
        present.poll(() -> guard.runUnguarded(task.getRunnable()));
      }
    }

    @Override
    public @Nullable String getQualifier() {
      return task.getRunnable() instanceof SchedulingAwareRunnable aware
          ? aware.getQualifier()
          : null;
    }

    @Override
    public String toString() {
      return "@LeaderOnly " + task;
    }
  }
}
