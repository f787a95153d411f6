// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.results.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/** Publishes one version after the other, and waits until all subscribers have seen each. */
final class Fanout {
  /**
   * A way to tell subscribers of new versions.
   *
   * @param subscribe takes a listener, and returns what ends its subscription
   */
  record Topic(LongConsumer publish, Function<LongConsumer, AutoCloseable> subscribe) {}

  private static final long TIMEOUT_SECONDS = 20;

  private final Semaphore arrivals = new Semaphore(0);

  /** Another process may have published the versions before. */
  private final AtomicLong version = new AtomicLong(System.currentTimeMillis() * 1000);

  private final Topic topic;
  private final int subscribers;

  Fanout(Topic topic, int subscribers) {
    this.topic = topic;
    this.subscribers = subscribers;
  }

  Map<Metric, Double> measure(Duration slice) throws Exception {
    List<AutoCloseable> subscriptions = new ArrayList<>();
    for (int i = 0; i < subscribers; i++) {
      AtomicLong last = new AtomicLong();
      subscriptions.add(topic.subscribe.apply(seen -> {
        if (seen == version.get() && last.getAndSet(seen) != seen) {
          arrivals.release();
        }
      }));
    }
    try {
      publish(); // All subscriptions have begun once this has arrived.
      return Callers.measure(1, slice, caller -> publish());
    } finally {
      for (AutoCloseable subscription : subscriptions) {
        subscription.close();
      }
      // The waiting requests would otherwise count against the limits of the next turn.
      topic.publish.accept(version.incrementAndGet());
    }
  }

  private void publish() throws InterruptedException, TimeoutException {
    topic.publish.accept(version.incrementAndGet());
    if (!arrivals.tryAcquire(subscribers, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new TimeoutException("a change has reached only " + arrivals.availablePermits());
    }
  }

  /** Repeats a long poll until it is closed. Each poll returns the position of the next one. */
  static AutoCloseable poll(long first, LongFunction<CompletableFuture<Long>> poll) {
    AtomicBoolean isClosed = new AtomicBoolean();
    repeat(first, poll, isClosed);
    return () -> isClosed.set(true);
  }

  private static void repeat(
      long position, LongFunction<CompletableFuture<Long>> poll, AtomicBoolean isClosed) {
    var _ = poll.apply(position).whenComplete((next, failure) -> {
      if (failure != null) {
        System.err.println("A subscriber has failed: " + failure);
      } else if (!isClosed.get()) {
        repeat(next, poll, isClosed);
      }
    });
  }
}
