// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

import io.quorate.runtime.worker.FairQueue;
import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The workers of one server process, on the caller's thread and in virtual time. They can be slow,
 * stand still, and die between two tasks.
 *
 * <p>Each worker has a thread of its own, unless its name {@linkplain #share shares} a few. A name
 * must equal the one with which the runtime creates the worker, such as {@code log-writer}, because
 * a delay for an unknown name is silently ignored.
 */
public final class SimulatedWorkers implements Workers {
  /** Longest time that a task waits for an idle worker. */
  private static final long MAX_WAKE_UP_NANOS = 50_000;

  /** The time that a worker takes for a batch: at least a fixed part, and a random one. */
  private record Delay(long fixedNanos, long maxRandomNanos) {}

  /** Stands between a worker and its handler. */
  public interface Wrapper {
    <T> Handler<T> around(Handler<T> handler);
  }

  private final VirtualTime time;
  private final Clock clock;
  private final RandomGenerator random;
  private final Map<String, Delay> delays = new HashMap<>();
  private final Map<String, Long> callNanos = new HashMap<>();
  private final Map<String, SimulatedPool> pools = new TreeMap<>();
  private final Map<String, Long> busyUntil = new HashMap<>();
  private final Map<String, Wrapper> wrappers = new HashMap<>();
  private final List<SimulatedWorker<?>> workers = new ArrayList<>();
  private long standsStillUntil;
  private boolean dead;

  // The worker whose turn on a shared thread is being computed, and the time that it has spent.
  private @Nullable SimulatedWorker<?> inTurn;
  private long spentNanos;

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
    slow(worker, 0, nanos);
  }

  /** Sets how long a worker takes at least and at most for each batch of tasks. */
  public void slow(String worker, long leastNanos, long mostNanos) {
    if (mostNanos > 0) {
      delays.put(worker, new Delay(leastNanos, Math.max(1, mostNanos - leastNanos)));
    } else {
      delays.remove(worker);
    }
  }

  /** Lets the workers of this name take turns on a few threads. None of them may exist yet. */
  public void share(String worker, int threads) {
    pools.put(worker, new SimulatedPool(time, clock, threads, () -> heldUpUntil(worker)));
  }

  /** Wraps the handlers of the workers of this name. None of them may have started yet. */
  public void wrap(String worker, Wrapper wrapper) {
    wrappers.put(worker, wrapper);
  }

  /** Sets how long each {@linkplain #onCall call} on these shared threads takes at most. */
  public void slowCalls(String worker, long nanos) {
    callNanos.put(worker, nanos);
  }

  /** Lets the time pass for a call of a state machine or of the log. */
  public void onCall() {
    Long most = inTurn == null ? null : callNanos.get(inTurn.name);
    if (most != null) {
      spend(random.nextLong(most));
    }
  }

  /** Keeps the calling shared thread busy for this time, by which its clock is then ahead. */
  public void spend(long nanos) {
    spentNanos += inTurn == null ? 0 : nanos;
  }

  /** Stops one worker until this time. */
  public void hang(String worker, long until) {
    busyUntil.merge(worker, until, Math::max);
    resumePoolsAt(until);
  }

  /** Stops all workers until this time. */
  public void standStill(long until) {
    standsStillUntil = Math.max(standsStillUntil, until);
    resumePoolsAt(until);
  }

  private long heldUpUntil(String worker) {
    return dead ? Long.MAX_VALUE : Math.max(standsStillUntil, busyUntil.getOrDefault(worker, 0L));
  }

  private void resumePoolsAt(long at) {
    pools.values().forEach(pool -> time.at(at, pool::beginTurns));
  }

  /** Ends all delays. */
  public void release() {
    busyUntil.clear();
    delays.clear();
    callNanos.clear();
    standsStillUntil = 0;
    resumePoolsAt(time.now());
    clockChanged();
  }

  /** Schedules all deadlines again after the clock has changed. */
  public void clockChanged() {
    workers.forEach(SimulatedWorker::planWakeUp);
  }

  @Override
  public long nanoTime() {
    return clock.nanoTime() + spentNanos;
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

  private final class SimulatedWorker<T> implements Worker<T>, SimulatedPool.Member {
    private final String name;
    private final @Nullable SimulatedPool pool;
    private final FairQueue.Place<SimulatedPool.Member> place = new FairQueue.Place<>(this);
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

    /** This worker waits for a shared thread, or has one. */
    private boolean isInPool;

    SimulatedWorker(String name) {
      this.name = name;
      this.pool = pools.get(name);
    }

    @Override
    public void start(Handler<T> newHandler, FailureHandler<T> newOnFailure) {
      Wrapper wrapper = wrappers.get(name);
      handler = wrapper == null ? newHandler : wrapper.around(newHandler);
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

    /**
     * Ends a turn even if no other worker waits. One may begin to wait during the calls that
     * follow, and it could not interrupt them, because they all happen in one step.
     */
    @Override
    public boolean isTurnOver() {
      return equals(inTurn) && spentNanos >= TURN_NANOS;
    }

    @Override
    public long waitedNanos() {
      return pool == null ? 0 : pool.waitedNanos(this);
    }

    @Override
    public FairQueue.Place<SimulatedPool.Member> place() {
      return place;
    }

    @Override
    public long takeTurn() {
      if (closed) {
        return 0;
      }
      inTurn = this;
      try {
        handleNext();
        return spentNanos;
      } finally {
        inTurn = null;
        spentNanos = 0;
      }
    }

    @Override
    public void onTurnEnded() {
      if (pool != null && !closed && dueAt() <= time.now()) {
        pool.add(this);
      } else {
        isInPool = false;
        planWakeUp();
      }
    }

    /** Returns the virtual time of the next task or deadline. */
    private long dueAt() {
      long latest = Math.min(deadline, queuedUntil);
      return Math.min(taskAt, latest == Long.MAX_VALUE ? latest : clock.whenItShows(latest));
    }

    private void planWakeUp() {
      if (closed || dead || handler == null || isInPool) {
        return;
      }
      long at = underWay == null ? dueAt() : doneAt;
      if (at == Long.MAX_VALUE) {
        return;
      }
      at = Math.max(at, earliestWakeUp());
      if (at != wakeUpAt) {
        long planned = Math.max(at, time.now());
        wakeUpAt = planned;
        time.at(planned, () -> onTime(planned));
      }
    }

    /** If shared threads hang, their workers still join the queue. */
    private long earliestWakeUp() {
      return pool == null ? heldUpUntil(name) : standsStillUntil;
    }

    private void onTime(long at) {
      // Another wake-up may have replaced this one.
      if (at != wakeUpAt || closed || dead) {
        return;
      }
      wakeUpAt = Long.MAX_VALUE;
      Delay delay = delays.get(name);
      if (time.now() < earliestWakeUp()) {
        planWakeUp();
      } else if (underWay == null && delay != null) {
        // Tasks that arrive during this delay wait for the next batch, like writes that reach a
        // busy disk.
        underWay = takeQueue();
        // Without tasks, the log's writer only looks at the free space, and writes nothing.
        long fixedNanos = underWay.isEmpty() ? 0 : delay.fixedNanos;
        doneAt = time.now() + fixedNanos + random.nextLong(delay.maxRandomNanos);
        planWakeUp();
      } else if (pool != null) {
        isInPool = true;
        pool.add(this);
        pool.beginTurns();
      } else {
        handleNext();
        planWakeUp();
      }
    }

    private void handleNext() {
      handle(underWay == null ? takeQueue() : underWay);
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
