// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.core.api.Input;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.request.RequestTracker;
import io.quorate.runtime.worker.Durations;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tells the core when reads wait in the queue of the applier. Without entries to apply, the core
 * would not notice a state machine that hangs in a query, in {@code snapshot} or in {@code digest}.
 *
 * <p>While reads are open, this class looks at them from time to time. If one is in the queue, it
 * puts a marker behind it, and the core measures how long the applier needs to reach the marker. A
 * long call behind which no read waits is no stall.
 */
public final class QueuedReads {
  private static final int CHECKS_PER_STALL = 10;
  private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final CoreHandle coreHandle;
  private final RequestTracker requests;
  private final Supplier<CompletableFuture<Void>> markers;
  private final long interval;

  /** Time of the next check, or Long.MAX_VALUE if no read is open. */
  private long checkAt = Long.MAX_VALUE;

  /** Completes when the applier has reached the last marker, and has queued that news. */
  private CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);

  /**
   * Creates the part of a node without reads.
   *
   * @param markers queues a marker, and returns a future that completes when the applier reaches it
   */
  public QueuedReads(
      NodeContext node, RequestTracker requests, Supplier<CompletableFuture<Void>> markers) {
    this.coreHandle = node.core();
    this.requests = requests;
    this.markers = markers;
    this.interval = Math.max(
        MIN_INTERVAL_NANOS, Durations.nanos(node.config().maxApplyStall()) / CHECKS_PER_STALL);
  }

  /** Notes that a read has begun. */
  public void onRead(long now) {
    if (checkAt == Long.MAX_VALUE) {
      checkAt = now + interval;
    }
  }

  /** Looks at the queue if that is due. Returns the time of the next call, or Long.MAX_VALUE. */
  public long tick(long now) {
    if (now >= checkAt) {
      check(now);
    }
    return checkAt;
  }

  private void check(long now) {
    checkAt = requests.isAnyOpen(PendingRead.class::isInstance) ? now + interval : Long.MAX_VALUE;
    if (reported.isDone()
        && requests.isAnyOpen(each -> each instanceof PendingRead<?> read && read.isInQueue())) {
      // Both inputs take the queue of the loop, so that none overtakes that of an earlier marker.
      coreHandle.tell(new Input.ReadsQueued(true));
      reported = markers.get().thenRun(() -> coreHandle.tell(new Input.ReadsQueued(false)));
    }
  }
}
