// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.examples.bench.LoadResult;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests at a fixed rate. A latency counts from the time at which the request was due, so a
 * stall shows in every request that it delays (no coordinated omission).
 */
final class OpenLoop {
  private static final long END_SECONDS = 60;

  private final Recorder latencies = new Recorder(3);
  private final Semaphore ended = new Semaphore(0);
  private final AtomicLong failed = new AtomicLong();
  private final AtomicReference<String> firstFailure = new AtomicReference<>("");

  private OpenLoop() {}

  /** Sends the requests of this time, and waits until all have ended. */
  static LoadResult run(Target target, Load load, Duration duration) throws InterruptedException {
    OpenLoop loop = new OpenLoop();
    int requests = (int) Math.max(1, load.amount() * duration.toMillis() / 1000);
    long begin = System.nanoTime();
    for (int i = 0; i < requests; i++) {
      long due = begin + TimeUnit.SECONDS.toNanos(i) / load.amount();
      for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
      var unused = target
          .send(new byte[load.commandBytes()])
          .whenComplete((result, failure) -> loop.end(due, failure));
    }
    if (!loop.ended.tryAcquire(requests, END_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException("requests did not end within " + END_SECONDS + " s");
    }
    return new LoadResult(
        loop.latencies.getIntervalHistogram(),
        (System.nanoTime() - begin) / 1e9,
        loop.failed.get(),
        String.valueOf(loop.firstFailure.get()));
  }

  private void end(long due, @Nullable Throwable failure) {
    if (failure == null) {
      latencies.recordValue(System.nanoTime() - due);
    } else if (failed.getAndIncrement() == 0) {
      firstFailure.set(failure.toString());
    }
    ended.release();
  }
}
