// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** Limits the requests in flight, and lets the others take turns. Safe for use by any thread. */
public final class Throttle {
  private final Scheduler scheduler;
  private final Queue<Supplier<CompletableFuture<?>>> waiting = new ConcurrentLinkedQueue<>();
  private final Runnable sendNext = this::sendNext;
  private int free;

  public Throttle(Scheduler scheduler, int maxInFlight) {
    this.scheduler = scheduler;
    this.free = maxInFlight;
  }

  /** Sends a request now, or when it is its turn. A request that throws counts as ended. */
  public void submit(Supplier<CompletableFuture<?>> request) {
    synchronized (this) {
      if (free == 0) {
        waiting.add(request);
        return;
      }
      free--;
    }
    send(request);
  }

  private void send(Supplier<CompletableFuture<?>> request) {
    try {
      // On the timer, because requests that end at once would otherwise nest.
      CompletableFuture<?> unused =
          request.get().whenComplete((value, failure) -> scheduler.runSurely(sendNext));
    } catch (RuntimeException | OutOfMemoryError e) {
      scheduler.runSurely(sendNext);
    }
  }

  private void sendNext() {
    Supplier<CompletableFuture<?>> next;
    synchronized (this) {
      next = waiting.poll();
      if (next == null) {
        free++;
        return;
      }
    }
    send(next);
  }
}
