// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.results.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Threads that each wait for one request after the other. */
final class Callers {
  /** A blocking request of the caller with this number. */
  interface Request {
    void run(int caller) throws Exception;
  }

  private Callers() {}

  /** Returns the rate and the latencies. Each thread makes at least one request. */
  static Map<Metric, Double> measure(int callers, Duration slice, Request request)
      throws Exception {
    Histogram latencies = new ConcurrentHistogram(TimeUnit.HOURS.toNanos(1), 2);
    long begin = System.nanoTime();
    run(callers, caller -> {
      long now = System.nanoTime();
      do {
        long sent = now;
        request.run(caller);
        now = System.nanoTime();
        latencies.recordValue(now - sent);
      } while (now - begin < slice.toNanos());
    });
    return Map.of(
        Metric.RATE, latencies.getTotalCount() * 1e9 / (System.nanoTime() - begin),
        Metric.P50_MILLIS, latencies.getValueAtPercentile(50) / 1e6);
  }

  /** Runs a request once on each of so many threads, and throws the first failure. */
  static void run(int callers, Request request) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      List<Callable<Boolean>> tasks = new ArrayList<>();
      IntStream.range(0, callers)
          .forEach(caller -> tasks.add(() -> {
            request.run(caller);
            return true;
          }));
      for (Future<Boolean> task : threads.invokeAll(tasks)) {
        task.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** Runs a request once for each number below a limit, many at a time. */
  static boolean forEach(int from, int to, Request request) throws Exception {
    AtomicInteger next = new AtomicInteger(from);
    run(64, caller -> {
      for (int number = next.getAndIncrement(); number < to; number = next.getAndIncrement()) {
        request.run(number);
      }
    });
    return true;
  }

  static int any(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }
}
