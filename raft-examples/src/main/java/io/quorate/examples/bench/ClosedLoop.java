// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a fixed number of commands outstanding. The loop proposes a new command as soon as one has
 * ended, so a slow command delays the commands after it. A load that arrives at a fixed rate would
 * therefore see other latencies.
 */
public final class ClosedLoop {
  private static final long END_SECONDS = 20;
  private static final Duration EXTENSION = Duration.ofMillis(10);

  private final Function<byte[], CompletableFuture<?>> target;
  private final Workload workload;
  private final Semaphore room;
  private final Recorder latencies = new Recorder(TimeUnit.MINUTES.toNanos(2), 3);
  private final AtomicLong succeeded = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();
  private Histogram measured = latencies.getIntervalHistogram();
  private double seconds;

  /**
   * Creates a loop that sends nothing yet.
   *
   * @param target function that proposes a command
   */
  public ClosedLoop(Function<byte[], CompletableFuture<?>> target, Workload workload) {
    this.target = target;
    this.workload = workload;
    this.room = new Semaphore(workload.outstanding());
  }

  /**
   * Returns the number of commands that have succeeded, including those of the warm-up. Any thread
   * may call this method.
   */
  public long succeeded() {
    return succeeded.get();
  }

  /** Runs the load for the time of the warm-up. */
  public void warmUp() throws InterruptedException {
    submitFor(workload.warmup());
    latencies.reset();
  }

  /**
   * Runs the load for the time of the measurement, and records the latencies. If no command ends in
   * that time, the measurement goes on until one does.
   */
  public void measure() throws InterruptedException {
    long begin = System.nanoTime();
    submitFor(workload.duration());
    measured = latencies.getIntervalHistogram();
    while (!workload.duration().isZero() && measured.getTotalCount() == 0 && failed.get() == 0) {
      submitFor(EXTENSION);
      measured = latencies.getIntervalHistogram();
    }
    seconds = (System.nanoTime() - begin) / 1e9;
  }

  /** Waits until every command has ended, and returns the result of the measurement. */
  public LoadResult finish() throws InterruptedException {
    if (!room.tryAcquire(workload.outstanding(), END_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException((workload.outstanding() - room.availablePermits())
          + " commands did not end within " + END_SECONDS + " s");
    }
    Throwable failure = firstFailure.get();
    return new LoadResult(
        measured, seconds, failed.get(), failure == null ? "" : failure.toString());
  }

  private void submitFor(Duration duration) throws InterruptedException {
    long end = System.nanoTime() + duration.toNanos();
    for (long left = duration.toNanos(); left > 0; left = end - System.nanoTime()) {
      if (room.tryAcquire(left, TimeUnit.NANOSECONDS)) {
        submit();
      }
    }
  }

  private void submit() throws InterruptedException {
    byte[] command = new byte[workload.commandBytes()]; // a new array, as after encoding
    command[Long.BYTES - 1] = 1;
    long begin = System.nanoTime();
    CompletableFuture<?> ended =
        target.apply(command).whenComplete((answer, failure) -> end(begin, failure));
    if (ended.isCompletedExceptionally()) {
      Thread.sleep(1); // The server refused the command at once. Do not flood the server.
    }
  }

  private void end(long begin, @Nullable Throwable failure) {
    if (failure == null) {
      latencies.recordValue(System.nanoTime() - begin);
      succeeded.incrementAndGet();
    } else {
      failed.incrementAndGet();
      firstFailure.compareAndSet(null, failure);
    }
    room.release();
  }
}
