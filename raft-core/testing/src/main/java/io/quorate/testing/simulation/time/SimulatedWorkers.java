// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The workers of one server process, on the caller's thread and in virtual time. They can be slow,
 * stand still, and die between two tasks.
 */
public final class SimulatedWorkers implements Workers {
  /** Longest time that a task waits for an idle worker. */
  private static final long MAX_WAKE_UP_NANOS = 50_000;

  private final VirtualTime time;
  private final Clock clock;
  private final RandomGenerator random;
  private final Map<String, Long> delays = new HashMap<>();
  private final Map<String, Long> busyUntil = new HashMap<>();
  private final List<SimulatedWorker<?>> workers = new ArrayList<>();
  private long standsStillUntil;
  private boolean dead;

  /** Creates the workers of a new process, which reads this clock. */
  public SimulatedWorkers(VirtualTime time, Clock clock, RandomGenerator random) {
    this.time = time;
    this.clock = clock;
    this.random = random;
  }

  /** Ends all workers at once, as if the process were killed. Queued tasks are lost. */
  public void die() {
    dead = true;
  }

  /** Returns whether the process still runs. */
  public boolean areAlive() {
    return !dead;
  }

  /** Sets how long a worker takes at most for each batch of tasks. */
  public void slow(String worker, long nanos) {
    delays.put(worker, nanos);
  }

  /** Stops one worker until this time. */
  public void hang(String worker, long until) {
    busyUntil.merge(worker, until, Math::max);
  }

  /** Stops all workers until this time. */
  public void standStill(long until) {
    standsStillUntil = Math.max(standsStillUntil, until);
  }

  /** Ends all delays. */
  public void release() {
    busyUntil.clear();
    delays.clear();
    standsStillUntil = 0;
    clockChanged();
  }

  /** Schedules all deadlines again after the clock has changed. */
  public void clockChanged() {
    workers.forEach(SimulatedWorker::planWakeUp);
  }

  @Override
  public long nanoTime() {
    return clock.nanoTime();
  }

  @Override
  public long clockMillis() {
    return clock.wallClock().millis();
  }

  @Override
  public <T> Worker<T> worker(String name) {
    SimulatedWorker<T> worker = new SimulatedWorker<>(name);
    workers.add(worker);
    return worker;
  }

  @Override
  public void await(CompletableFuture<?> future, long nanos) {}

  @Override
  public void runAside(Runnable task) {
    time.at(time.now(), () -> {
      if (!dead) {
        task.run();
      }
    });
  }

  private final class SimulatedWorker<T> implements Worker<T> {
    private final String name;
    private @Nullable Handler<T> handler;
    private @Nullable FailureHandler<T> onFailure;
    private @Nullable Throwable failure;
    private List<T> queue = new ArrayList<>();

    /** Tasks that the worker is busy with until {@code doneAt}, or null if it is idle. */
    private @Nullable List<T> underWay;

    private long doneAt;
    private long deadline = Long.MAX_VALUE;
    private long queuedUntil = Long.MAX_VALUE;
    private long taskAt = Long.MAX_VALUE;
    private long wakeUpAt = Long.MAX_VALUE;
    private boolean closed;

    SimulatedWorker(String name) {
      this.name = name;
    }

    @Override
    public void start(Handler<T> newHandler, FailureHandler<T> newOnFailure) {
      handler = newHandler;
      onFailure = newOnFailure;
      planWakeUp();
    }

    @Override
    public boolean post(T task) {
      if (closed || dead) {
        return false;
      }
      queue.add(task);
      if (taskAt == Long.MAX_VALUE) {
        taskAt = time.now() + random.nextLong(MAX_WAKE_UP_NANOS);
        planWakeUp();
      }
      return true;
    }

    @Override
    public boolean postLazily(T task, long latest) {
      if (closed || dead) {
        return false;
      }
      queue.add(task);
      queuedUntil = Math.min(queuedUntil, latest);
      planWakeUp();
      return true;
    }

    private void planWakeUp() {
      if (closed || dead || handler == null) {
        return;
      }
      long latest = Math.min(deadline, queuedUntil);
      long due = latest == Long.MAX_VALUE ? latest : clock.whenItShows(latest);
      long at = underWay == null ? Math.min(taskAt, due) : doneAt;
      if (at == Long.MAX_VALUE) {
        return;
      }
      at = Math.max(at, heldUpUntil());
      if (at != wakeUpAt) {
        long planned = Math.max(at, time.now());
        wakeUpAt = planned;
        time.at(planned, () -> onTime(planned));
      }
    }

    private long heldUpUntil() {
      return Math.max(standsStillUntil, busyUntil.getOrDefault(name, 0L));
    }

    private void onTime(long at) {
      // Another wake-up may have replaced this one.
      if (at != wakeUpAt || closed || dead) {
        return;
      }
      wakeUpAt = Long.MAX_VALUE;
      long slowness = delays.getOrDefault(name, 0L);
      if (time.now() < heldUpUntil()) {
        planWakeUp();
      } else if (underWay == null && slowness > 0) {
        // Tasks that arrive during this delay wait for the next batch, like writes that reach a
        // busy disk.
        underWay = takeQueue();
        doneAt = time.now() + random.nextLong(slowness);
        planWakeUp();
      } else {
        handle(underWay == null ? takeQueue() : underWay);
        planWakeUp();
      }
    }

    private List<T> takeQueue() {
      List<T> tasks = queue;
      queue = new ArrayList<>();
      taskAt = Long.MAX_VALUE;
      queuedUntil = Long.MAX_VALUE;
      return tasks;
    }

    private void handle(List<T> tasks) {
      underWay = null;
      deadline = Long.MAX_VALUE;
      if (handler == null || onFailure == null) {
        throw new IllegalStateException(name + " has not been started");
      }
      try {
        if (failure == null) {
          deadline = handler.handle(tasks);
          return;
        }
      } catch (Throwable e) {
        failure = e;
      }
      // A dead process reports no failure.
      if (!dead) {
        onFailure.onFailure(failure, tasks);
      }
    }

    @Override
    public void whenEnded(Runnable action) {
      action.run();
    }

    @Override
    public boolean close(Duration limit) {
      if (!dead && !closed) {
        closed = true;
        if (underWay != null) {
          handle(underWay);
        }
        while (!queue.isEmpty()) {
          handle(takeQueue());
        }
      }
      return true;
    }
  }
}
