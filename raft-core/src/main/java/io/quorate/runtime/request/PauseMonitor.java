// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.runtime.worker.Workers;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Estimates for which share of the time the process stands still, by how often a timer is late. A
 * paused server sees no timeouts of remote clients, because their requests wait in its sockets.
 *
 * <p>The intervals are random. A fixed one would fall into step with the period of a CPU quota. A
 * pause does not shift the schedule, because that would bias the samples.
 */
public final class PauseMonitor implements Workers.Handler<Runnable> {
  private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long MAX_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(450);

  /** Delay that the scheduler of a machine that is merely busy seldom causes. */
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

  /** Most that one pause counts, which is the length of the window. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Workers workers;
  private final RecentShare pauses;
  private final SplittableRandom random = new SplittableRandom(0);
  private long dueAt;

  /** Creates a monitor that adds the elapsed and the paused nanoseconds to this share. */
  public PauseMonitor(Workers workers, RecentShare pauses) {
    this.workers = workers;
    this.pauses = pauses;
    this.dueAt = workers.nanoTime();
  }

  @Override
  public long handle(List<Runnable> wakeUps) {
    return sample(workers.nanoTime());
  }

  /** Notes that the timer runs, and returns its next deadline. */
  public long sample(long now) {
    dueAt = Math.max(dueAt, now - MAX_PAUSE_NANOS);
    while (dueAt <= now) {
      long interval = random.nextLong(MIN_INTERVAL_NANOS, MAX_INTERVAL_NANOS);
      pauses.add(interval, now - dueAt >= LATE_NANOS ? interval : 0, now);
      dueAt += interval;
    }
    return dueAt;
  }
}
