// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogStorage;
import io.quorate.testing.simulation.time.VirtualTime;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the log's writer block inside a write while virtual time passes, so that its server sees a
 * sync that has begun and not ended. A second thread holds the stack of such a write. It runs only
 * while the simulation waits for it, so runs stay deterministic.
 */
final class BlockingWriter implements AutoCloseable {
  private final VirtualTime time;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Semaphore writerMayRun = new Semaphore(0);
  private final Semaphore simulationMayRun = new Semaphore(0);
  private @Nullable FutureTask<Long> batch;
  private LongSupplier writeNanos = () -> 0;
  private long slowUntil;
  private long blockedUntil;

  BlockingWriter(VirtualTime time) {
    this.time = time;
  }

  /** Lets each write take so long, but not beyond this time. */
  void slow(LongSupplier nanos, long until) {
    writeNanos = nanos;
    slowUntil = until;
  }

  /** Returns a log whose writes block while the disk is slow. */
  LogStorage around(LogStorage log) {
    InvocationHandler calls = (proxy, method, arguments) -> {
      if (batch != null && method.getName().startsWith("write")) {
        blockedUntil = time.now() + Math.min(writeNanos.getAsLong(), slowUntil - time.now());
        simulationMayRun.release();
        writerMayRun.acquire();
      }
      try {
        return method.invoke(log, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    };
    return (LogStorage) Proxy.newProxyInstance(
        LogStorage.class.getClassLoader(), new Class<?>[] {LogStorage.class}, calls);
  }

  /** Returns a handler that collects the further tasks while the given one is blocked. */
  <T> Workers.Handler<T> around(Workers.Handler<T> writer) {
    List<T> waiting = new ArrayList<>();
    return tasks -> {
      waiting.addAll(tasks);
      FutureTask<Long> running = batch;
      if (running == null) {
        List<T> next = List.copyOf(waiting);
        waiting.clear();
        if (next.isEmpty() || time.now() >= slowUntil) {
          return writer.handle(next);
        }
        running = begin(new FutureTask<>(() -> writer.handle(next)));
      } else if (time.now() >= blockedUntil) {
        writerMayRun.release();
        simulationMayRun.acquire();
      }
      if (!running.isDone()) {
        return blockedUntil;
      }
      batch = null;
      long deadline = running.get();
      return waiting.isEmpty() ? deadline : time.now();
    };
  }

  private FutureTask<Long> begin(FutureTask<Long> next) throws InterruptedException {
    batch = next;
    thread.execute(() -> {
      next.run();
      simulationMayRun.release();
    });
    simulationMayRun.acquire();
    return next;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
