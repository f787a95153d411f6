// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import io.quorate.RaftMetrics;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The amount of one kind of work, and the time that it has taken. Only one thread at a time may add
 * something. Any thread may read.
 */
final class WorkMeter {
  private final AtomicLong count = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();

  void add(long more, long duration) {
    count.setOpaque(count.getPlain() + more);
    nanos.setOpaque(nanos.getPlain() + duration);
  }

  long count() {
    return count.get();
  }

  long nanos() {
    return nanos.get();
  }

  /** Adds the work that another meter has counted. */
  void add(WorkMeter other) {
    add(other.count(), other.nanos());
  }

  RaftMetrics.Total total() {
    return new RaftMetrics.Total(count(), Duration.ofNanos(nanos()));
  }
}
