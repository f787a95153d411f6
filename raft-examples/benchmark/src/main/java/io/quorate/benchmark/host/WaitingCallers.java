// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.benchmark.engine.LoadResult;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Recorder;

/** Threads that each wait for the result of a request before they send the next one. */
final class WaitingCallers {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long HEARTBEAT_MILLIS = Scenario.ELECTION_MILLIS / 10;

  private final Target target;
  private final Load load;
  private final CountDownLatch running;
  private final Recorder latencies = new Recorder(TimeUnit.HOURS.toNanos(1), 3);
  private final AtomicLong succeeded = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private volatile String firstFailure = "";
  private volatile boolean isOver;

  WaitingCallers(Target target, Load load) {
    this.target = target;
    this.load = load;
    this.running = new CountDownLatch(load.amount());
  }

  /** Counts the requests that end within the duration. If none does, it measures for longer. */
  LoadResult measure(Duration leadIn, Duration duration) throws InterruptedException {
    for (int i = 0; i < load.amount(); i++) {
      new Thread(this::callUntilOver, "caller").start();
    }
    Thread.sleep(leadIn.toMillis());
    var measured = latencies.getIntervalHistogram().copy();
    measured.reset();
    long begin = System.nanoTime();
    do {
      Thread.sleep(duration.toMillis());
      measured.add(latencies.getIntervalHistogram());
    } while (measured.getTotalCount() == 0
        && failed.get() == 0
        && System.nanoTime() - begin < TIMEOUT_NANOS);
    double seconds = (System.nanoTime() - begin) / 1e9;
    // A server that began later must not have the cluster to itself at the end of its measurement.
    Thread.sleep(leadIn.toMillis() / 2);
    isOver = true;
    awaitEnd();
    return new LoadResult(
        measured,
        seconds,
        measured.getTotalCount() / seconds,
        succeeded.get(),
        failed.get(),
        firstFailure);
  }

  private void awaitEnd() throws InterruptedException {
    long begin = System.nanoTime();
    while (!running.await(HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS)) {
      if (System.nanoTime() - begin > TIMEOUT_NANOS) {
        throw new IllegalStateException(running.getCount() + " requests do not end");
      }
      // A follower's last read may need a heartbeat, and SOFAJRaft has a long timeout here.
      var _ = target.read();
    }
  }

  /** Ends at a failure too, so that refused requests do not flood the server. */
  private void callUntilOver() {
    try {
      while (!isOver) {
        call();
      }
    } catch (RuntimeException e) {
      if (failed.getAndIncrement() == 0) {
        firstFailure = e.toString();
      }
    } finally {
      running.countDown();
    }
  }

  private void call() {
    boolean reads =
        load.kind() == Load.Kind.MOSTLY_READERS && ThreadLocalRandom.current().nextInt(10) > 0;
    long begin = System.nanoTime();
    (reads ? target.read() : target.send(new byte[load.commandBytes()])).join();
    latencies.recordValue(System.nanoTime() - begin);
    succeeded.incrementAndGet();
  }
}
