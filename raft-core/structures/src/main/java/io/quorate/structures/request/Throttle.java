// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** Limits the requests in flight, and lets the others take turns. Safe for use by any thread. */
public final class Throttle {
  private final Scheduler scheduler;
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final Runnable sendNext = this::sendNext;
  private int free;

  public Throttle(Scheduler scheduler, int maxInFlight) {
    this.scheduler = scheduler;
    this.free = maxInFlight;
  }

  /** Sends a request now, or when it is its turn. A request that throws counts as ended. */
  public void submit(Supplier<CompletableFuture<?>> request) {
    // On the timer, because requests that end at once would otherwise nest.
    Runnable send = Failures.prepare(request, (value, failure) -> scheduler.schedule(sendNext, 0));
    synchronized (this) {
      if (free == 0) {
        waiting.add(send);
        return;
      }
      free--;
    }
    send.run();
  }

  private void sendNext() {
    Runnable next;
    synchronized (this) {
      next = waiting.poll();
      if (next == null) {
        free++;
        return;
      }
    }
    next.run();
  }
}
