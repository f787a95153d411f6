// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.schedule;

import io.quorate.model.Internal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.SimpleTriggerContext;

/** The rule that tells from the last run in the cluster when the next run of a job is due. */
@Internal
public sealed interface Schedule {
  /** Shorter periods are not recorded, because the loss of one run matters little for them. */
  Duration SHORTEST = Duration.ofMinutes(1);

  /** Longest time without a leader after which a cron run is still made up. */
  Duration GRACE = Duration.ofMinutes(5);

  /** Returns the schedule of a task, unless its period is too short. */
  static Optional<Schedule> of(Task task) {
    if (task instanceof CronTask cron) {
      Cron schedule = new Cron(cron.getTrigger());
      return schedule.isLong() ? Optional.of(schedule) : Optional.empty();
    }
    IntervalTask interval = (IntervalTask) task;
    return interval.getIntervalDuration().compareTo(SHORTEST) < 0
        ? Optional.empty()
        : Optional.of(new Interval(
            interval.getIntervalDuration(),
            interval.getInitialDelayDuration(),
            task instanceof FixedDelayTask));
  }

  /**
   * Returns the time of the next run, which may be in the past, or null if there is none.
   *
   * @param born time at which this process began to schedule
   * @param horizon time before which a cron run counts as missed for good
   * @param clock gives its zone to a cron expression that names none
   */
  @Nullable
  Instant next(LastRun last, Instant born, Instant horizon, Clock clock);

  /** Returns the first time of a run after now, as far as the last known run tells. */
  @Nullable
  Instant upcoming(LastRun last, Instant born, Clock clock);

  /** Returns whether the next run depends on the end of the last one. */
  boolean countsFromEnd();

  /** A fixed rate or a fixed delay. */
  record Interval(Duration period, Duration initialDelay, boolean countsFromEnd)
      implements Schedule {
    @Override
    public Instant next(LastRun last, Instant born, Instant horizon, Clock clock) {
      Instant due = last.hasStarted()
          ? (countsFromEnd ? last.end() : last.start()).plus(period)
          : last.start().plus(initialDelay);
      // Each process gets time to warm up, but frequent deployments must not put the job off.
      Instant warm = born.plus(initialDelay.compareTo(GRACE) < 0 ? initialDelay : GRACE);
      return initialDelay.isZero() || due.isAfter(warm) ? due : warm;
    }

    @Override
    public Instant upcoming(LastRun last, Instant born, Clock clock) {
      Instant now = clock.instant();
      Instant due = next(last, born, now, clock);
      return due.isAfter(now)
          ? due
          : due.plus(period.multipliedBy(Duration.between(due, now).dividedBy(period) + 1));
    }
  }

  /** A cron expression. As in Spring, the times that pass during a run are left out. */
  record Cron(Trigger trigger) implements Schedule {
    @Override
    public @Nullable Instant next(LastRun last, Instant born, Instant horizon, Clock clock) {
      return after(last.end().isAfter(horizon) ? last.end() : horizon, clock);
    }

    @Override
    public @Nullable Instant upcoming(LastRun last, Instant born, Clock clock) {
      return next(last, born, clock.instant(), clock);
    }

    @Override
    public boolean countsFromEnd() {
      return true;
    }

    /** An expression that names several seconds has a short gap among any two in a row. */
    private boolean isLong() {
      Instant time = after(Instant.EPOCH, Clock.systemUTC());
      for (int gap = 0; gap < 2; gap++) {
        Instant next = time == null ? null : after(time, Clock.systemUTC());
        if (time == null || next == null || next.isBefore(time.plus(SHORTEST))) {
          return false;
        }
        time = next;
      }
      return true;
    }

    @Nullable
    Instant after(Instant time, Clock clock) {
      SimpleTriggerContext context = new SimpleTriggerContext(clock);
      context.update(time, time, time);
      return trigger.nextExecution(context);
    }
  }
}
