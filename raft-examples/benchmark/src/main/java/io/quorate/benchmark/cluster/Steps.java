// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.host.Host;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;

/** The steps from which an event is made. */
final class Steps {
  private static final long POLL_MILLIS = 50;

  /** A call without a result. */
  interface Order extends Serializable {
    void on(Host host);
  }

  interface Condition {
    boolean holds() throws IOException;
  }

  private Steps() {}

  static void tell(ChildJvm<Host> process, Order order) {
    process.call(host -> {
      order.on(host);
      return true;
    });
  }

  /** Waits for a condition, and returns the {@link System#nanoTime} at which it held. */
  static long await(String what, Duration limit, Condition condition)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    while (!condition.holds()) {
      if (System.nanoTime() - begin > limit.toNanos()) {
        throw new IllegalStateException("waited " + limit.toSeconds() + " s in vain for " + what);
      }
      Thread.sleep(POLL_MILLIS);
    }
    return System.nanoTime();
  }
}
