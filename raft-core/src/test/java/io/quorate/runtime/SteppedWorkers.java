// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static java.util.Objects.requireNonNull;

import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Workers that run only when a test asks for it, one batch at a time. The test also sets the clock.
 * So a whole node is as deterministic as its core.
 */
public final class SteppedWorkers implements Workers {
  private final Map<String, SteppedWorker<?>> workers = new TreeMap<>();
  private final Map<String, Error> startFailures = new HashMap<>();
  private long now;
  private boolean runsWhileAwaiting;
  private boolean isLazy;
  private boolean isCrowded;

  /** Number of tasks that the workers still accept before memory is exhausted once. */
  private int postsBeforeExhaustion = Integer.MAX_VALUE;

  /** Makes {@link Worker#post} throw an OutOfMemoryError once, after this many successful calls. */
  public void exhaustMemoryAfter(int posts) {
    postsBeforeExhaustion = posts;
  }

  /** Lets each task that can wait do so for as long as it may. Otherwise none waits. */
  public void beLazy() {
    isLazy = true;
  }

  /** Ends each turn on time, as if other groups always waited for the threads. */
  public void beCrowded() {
    isCrowded = true;
  }

  @Override
  public long nanoTime() {
    return now;
  }

  @Override
  public long clockMillis() {
    return now / 1_000_000;
  }

  @Override
  public <T> Worker<T> worker(String name) {
    SteppedWorker<T> worker = new SteppedWorker<>(name);
    workers.put(name, worker);
    return worker;
  }

  /** Lets this worker handle its queued tasks. Returns false if there was nothing to do. */
  public boolean run(String name) {
    SteppedWorker<?> worker = workers.get(name);
    if (worker == null) {
      throw new IllegalArgumentException(
          "there is no worker " + name + " among " + workers.keySet());
    }
    return worker.runOnce();
  }

  /** Runs all workers until none has anything to do at this time. */
  public void runAll() {
    boolean any = true;
    while (any) {
      any = false;
      for (SteppedWorker<?> worker : List.copyOf(workers.values())) {
        any |= worker.runOnce();
      }
    }
  }

  /** Keeps this worker from running, as if its thread hung. */
  public void hold(String name) {
    requireNonNull(workers.get(name)).held = true;
  }

  public void release(String name) {
    requireNonNull(workers.get(name)).held = false;
  }

  /** Makes the start of this worker fail. */
  void failStart(String name, Error failure) {
    startFailures.put(name, failure);
  }

  boolean isClosed(String name) {
    return requireNonNull(workers.get(name)).closed;
  }

  /** Moves the clock without running a worker, as if all threads had paused. */
  public void stall(long nanos) {
    now += nanos;
  }

  /** Lets time pass, and runs each worker at its deadlines. */
  public void pass(long nanos) {
    long end = now + nanos;
    runAll();
    while (true) {
      long next = Long.MAX_VALUE;
      for (SteppedWorker<?> worker : workers.values()) {
        next = worker.closed || worker.held ? next : Math.min(next, worker.deadline);
      }
      if (next > end) {
        break;
      }
      now = Math.max(now, next);
      runAll();
    }
    now = end;
    runAll();
  }

  @Override
  public void await(CompletableFuture<?> future, long nanos) {
    if (runsWhileAwaiting && !future.isDone()) {
      runAll();
    }
  }

  /** Lets the workers run, but no time pass, while somebody waits for a future. */
  public void runWhileAwaiting() {
    runsWhileAwaiting = true;
  }

  @Override
  public void runAside(Runnable task) {
    task.run();
  }

  private final class SteppedWorker<T> implements Worker<T> {
    private final String name;
    private @Nullable Handler<T> handler;
    private @Nullable FailureHandler<T> onFailure;
    private @Nullable Throwable failure;
    private List<T> queue = new ArrayList<>();
    private long deadline = Long.MAX_VALUE;
    private final List<Runnable> endActions = new ArrayList<>();
    private long begunAt;
    private int lazyTasks;
    private boolean closed;
    private boolean busy;
    private boolean held;

    SteppedWorker(String name) {
      this.name = name;
    }

    @Override
    public void start(Handler<T> newHandler, FailureHandler<T> newOnFailure) {
      Error startFailure = startFailures.get(name);
      if (startFailure != null) {
        throw startFailure;
      }
      handler = newHandler;
      onFailure = newOnFailure;
    }

    @Override
    public boolean post(T task) {
      if (closed) {
        return false;
      }
      if (postsBeforeExhaustion == 0) {
        postsBeforeExhaustion = Integer.MAX_VALUE;
        throw new OutOfMemoryError("Java heap space");
      }
      postsBeforeExhaustion--;
      queue.add(task);
      return true;
    }

    @Override
    public boolean postLazily(T task, long latest) {
      boolean isTaken = post(task);
      if (isTaken && isLazy && !busy) {
        lazyTasks++;
        deadline = Math.min(deadline, latest);
      }
      return isTaken;
    }

    @Override
    public boolean isTurnOver() {
      return isCrowded && now - begunAt >= TURN_NANOS;
    }

    boolean runOnce() {
      boolean due = !closed && now - deadline >= 0;
      if (handler == null
          || onFailure == null
          || busy
          || held
          || (queue.size() == lazyTasks && !due)) {
        return false;
      }
      busy = true;
      begunAt = now;
      lazyTasks = 0;
      List<T> batch = queue;
      queue = new ArrayList<>();
      deadline = Long.MAX_VALUE;
      try {
        if (failure == null) {
          deadline = handler.handle(batch);
        }
      } catch (Throwable e) {
        failure = e;
      }
      if (failure != null) {
        callFailureHandler(onFailure, failure, batch);
      }
      busy = false;
      endActions.forEach(Runnable::run);
      endActions.clear();
      return true;
    }

    private void callFailureHandler(FailureHandler<T> target, Throwable reason, List<T> batch) {
      while (true) {
        try {
          target.onFailure(reason, batch);
          return;
        } catch (OutOfMemoryError _) {
          // Real threads try again too.
        }
      }
    }

    @Override
    public void whenEnded(Runnable action) {
      if (busy) {
        endActions.add(action);
      } else {
        action.run();
      }
    }

    @Override
    public boolean close(Duration limit) {
      closed = true;
      lazyTasks = 0;
      if (!busy) {
        while (!queue.isEmpty()) {
          runOnce();
        }
      }
      return !busy;
    }
  }
}
