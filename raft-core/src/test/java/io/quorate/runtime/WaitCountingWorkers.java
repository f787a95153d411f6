// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.runtime.worker.PoolSize;
import io.quorate.runtime.worker.ThreadWorkers;
import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Workers on real threads that add up the limits of all waits that were in vain. The runtime
 * chooses these limits, so a pause of the machine does not add to the sum, as it would to a
 * measured duration.
 */
final class WaitCountingWorkers implements Workers {
  private final Workers workers = new ThreadWorkers("test", Map.of("apply", PoolSize.fixed(2)));
  private final Queue<Duration> vainWaits = new ConcurrentLinkedQueue<>();

  /** Returns the number of waits that were in vain. After a pause, their limits may all be 0. */
  int vainWaits() {
    return vainWaits.size();
  }

  Duration waitedInVain() {
    return vainWaits.stream().reduce(Duration.ZERO, Duration::plus);
  }

  @Override
  public void await(CompletableFuture<?> future, long nanos) {
    workers.await(future, nanos);
    if (!future.isDone()) {
      vainWaits.add(Duration.ofNanos(nanos));
    }
  }

  @Override
  public <T> Worker<T> worker(String name) {
    Worker<T> worker = workers.worker(name);
    return new Worker<>() {
      @Override
      public boolean close(Duration limit) {
        boolean hasEnded = worker.close(limit);
        if (!hasEnded) {
          vainWaits.add(limit);
        }
        return hasEnded;
      }

      @Override
      public boolean post(T task) {
        return worker.post(task);
      }

      @Override
      public boolean postLazily(T task, long latest) {
        return worker.postLazily(task, latest);
      }

      @Override
      public void start(Handler<T> handler, FailureHandler<T> onFailure) {
        worker.start(handler, onFailure);
      }

      @Override
      public void whenEnded(Runnable action) {
        worker.whenEnded(action);
      }
    };
  }

  @Override
  public long nanoTime() {
    return workers.nanoTime();
  }

  @Override
  public long clockMillis() {
    return workers.clockMillis();
  }

  @Override
  public void runAside(Runnable task) {
    workers.runAside(task);
  }
}
