// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Sends requests from one thread, and records their latencies. */
public final class LoadLoop {
  private static final long END_SECONDS = 60;
  private static final long MAX_LATENCY = TimeUnit.MINUTES.toNanos(2);
  private static final Duration EXTENSION = Duration.ofMillis(10);

  /** Keeps an overloaded server's queues below the size at which some libraries refuse. */
  private static final int POISSON_IN_FLIGHT = 8192;

  private static final Duration POISSON_OVERTIME = Duration.ofMillis(500);

  private enum Arrivals {
    CLOSED,
    EVEN,
    POISSON
  }

  /** Starts a request with this content. */
  public interface Target {
    CompletableFuture<?> send(byte[] command);
  }

  private final Target target;
  private final Arrivals arrivals;
  private final int commandBytes;
  private final int maxInFlight;

  /** Requests in each second, or 0 if a request starts when another one ends. */
  private final int rate;

  private final Semaphore room;
  private final Recorder latencies = new Recorder(MAX_LATENCY, 3);
  private final Histogram measured = new Histogram(MAX_LATENCY, 3);
  private final AtomicLong succeeded = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private volatile String firstFailure = "";
  private Histogram interval = latencies.getIntervalHistogram();
  private long measuredFrom;
  private double seconds;

  private LoadLoop(Target target, Arrivals arrivals, int commandBytes, int maxInFlight, int rate) {
    this.target = target;
    this.arrivals = arrivals;
    this.commandBytes = commandBytes;
    this.maxInFlight = maxInFlight;
    this.rate = rate;
    this.room = new Semaphore(maxInFlight);
  }

  /**
   * Returns a loop that starts a request as soon as another one has ended. A slow request delays
   * those after it, so a load at a fixed rate would see other latencies.
   */
  public static LoadLoop closed(Target target, int inFlight, int commandBytes) {
    return new LoadLoop(target, Arrivals.CLOSED, commandBytes, inFlight, 0);
  }

  /**
   * Returns a loop with a fixed rate. A latency counts from the time at which the request was due,
   * so a stall shows in every request that it delays (no coordinated omission).
   */
  public static LoadLoop open(Target target, int perSecond, int commandBytes) {
    return new LoadLoop(target, Arrivals.EVEN, commandBytes, Integer.MAX_VALUE, perSecond);
  }

  /**
   * Returns an {@linkplain #open open} loop with Poisson arrivals. If the target cannot keep up,
   * the requests wait in the loop, which counts for their latency. Those that still wait half a
   * second after the end are not sent, so the result has a lower rate than the offered one.
   */
  public static LoadLoop poisson(Target target, int perSecond, int commandBytes) {
    return new LoadLoop(target, Arrivals.POISSON, commandBytes, POISSON_IN_FLIGHT, perSecond);
  }

  /** Runs the load, and returns the number of requests that have succeeded since the start. */
  public long run(Duration time) throws InterruptedException {
    if (!time.isZero()) {
      switch (arrivals) {
        case CLOSED -> keepInFlight(time);
        case EVEN -> sendAtRate(time);
        case POISSON -> sendAtRandom(time);
      }
    }
    return succeeded.get();
  }

  /**
   * Does the same as {@link #run}, and records the latencies. A further call extends the
   * measurement. If no request has ended in that time, the load goes on until one does, or fails
   * after a further minute.
   */
  public long measure(Duration time) throws InterruptedException {
    return measure(time, Duration.ofSeconds(END_SECONDS));
  }

  long measure(Duration time, Duration overtime) throws InterruptedException {
    long deadline = System.nanoTime() + time.plus(overtime).toNanos();
    if (seconds == 0) {
      interval = latencies.getIntervalHistogram(interval);
      measuredFrom = System.nanoTime();
    }
    Duration next = time;
    do {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException(
            "no request has ended within " + overtime.toSeconds() + " s");
      }
      run(next);
      interval = latencies.getIntervalHistogram(interval);
      seconds = (System.nanoTime() - measuredFrom) / 1e9;
      measured.add(interval);
      next = EXTENSION;
    } while (measured.getTotalCount() == 0 && failed.get() == 0);
    return succeeded.get();
  }

  /** Measures a new {@linkplain #open open} loop as long as the condition holds, and finishes. */
  public LoadResult measureWhile(BooleanSupplier condition) throws InterruptedException {
    long begin = System.nanoTime();
    for (long i = 0; i == 0 || condition.getAsBoolean(); i++) {
      sendAt(begin + TimeUnit.SECONDS.toNanos(i) / rate);
    }
    awaitEnd();
    seconds = (System.nanoTime() - begin) / 1e9;
    measured.add(latencies.getIntervalHistogram());
    return finish();
  }

  /** Waits until every request has ended, and returns the result of the measurement. */
  public LoadResult finish() throws InterruptedException {
    awaitEnd();
    double perSecond = seconds == 0 ? 0 : measured.getTotalCount() / seconds;
    return new LoadResult(
        measured, seconds, perSecond, succeeded.get(), failed.get(), firstFailure);
  }

  private void awaitEnd() throws InterruptedException {
    if (!room.tryAcquire(maxInFlight, END_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException((maxInFlight - room.availablePermits())
          + " requests did not end within " + END_SECONDS + " s");
    }
    room.release(maxInFlight);
  }

  private void keepInFlight(Duration time) throws InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
      if (room.tryAcquire(left, TimeUnit.NANOSECONDS)) {
        byte[] command = new byte[commandBytes]; // a new array, as after encoding
        if (send(command, System.nanoTime()).isCompletedExceptionally()) {
          Thread.sleep(1); // The server refused the command at once. Do not flood the server.
        }
      }
    }
  }

  private void sendAtRate(Duration time) throws InterruptedException {
    long requests = Math.max(1, rate * time.toMillis() / 1000);
    long begin = System.nanoTime();
    for (long i = 0; i < requests; i++) {
      sendAt(begin + TimeUnit.SECONDS.toNanos(i) / rate);
    }
    awaitEnd();
  }

  private void sendAtRandom(Duration time) throws InterruptedException {
    long due = System.nanoTime();
    long end = due + time.toNanos();
    while (due - end < 0 && System.nanoTime() - end < POISSON_OVERTIME.toNanos()) {
      sendAt(due);
      due += Math.round(ThreadLocalRandom.current().nextExponential() * 1e9 / rate);
    }
    awaitEnd();
  }

  private void sendAt(long due) throws InterruptedException {
    for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
    if (!room.tryAcquire(END_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException("no request has ended within " + END_SECONDS + " s");
    }
    var _ = send(new byte[commandBytes], due);
  }

  private CompletableFuture<?> send(byte[] command, long begin) {
    return target.send(command).whenComplete((answer, failure) -> {
      if (failure == null) {
        latencies.recordValue(System.nanoTime() - begin);
        succeeded.incrementAndGet();
      } else if (failed.getAndIncrement() == 0) {
        firstFailure = failure.toString().replaceAll("\\R", " ");
      }
      room.release();
    });
  }
}
