// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.runtime.worker.Workers;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps together the commands of callers that got their results together. Such callers often send
 * their next commands at once. If the first of them woke the loop, it would take a round trip and a
 * sync for itself, and the others would wait for the next ones.
 *
 * <p>So the loop wakes only for the last caller, or after a short time. Any thread may call.
 *
 * <p>With commit coalescing, a group waits only for four or more callers. The commands of fewer
 * callers already share a sync with other groups, and could miss it if they waited.
 */
public final class ProposalLinger {
  /** Time for a sleeping caller to wake. */
  static final long LINGER_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  /** Further time for each awaited caller, whose command must be applied first. */
  static final long NANOS_PER_CALLER = TimeUnit.MICROSECONDS.toNanos(1);

  /** Number of commands that is worth a round trip of its own. */
  static final int MAX_AWAITED = 256;

  /** Number of callers that is worth an alarm if their commands share a sync with other groups. */
  private static final int FEWEST_IF_COALESCING = 4;

  private final Workers.Worker<LoopTask> loop;
  private final AtomicInteger awaited = new AtomicInteger();
  private volatile long until;
  private volatile boolean isCoalescing;

  public ProposalLinger(Workers.Worker<LoopTask> loop) {
    this.loop = loop;
  }

  /** Notes whether the group is coalescing, which it is only among many busy groups. */
  public void setCoalescing(boolean coalescing) {
    isCoalescing = coalescing;
  }

  /** Notes that this number of callers are about to get their results. */
  public void expect(int callers, long now) {
    if (callers >= (isCoalescing ? FEWEST_IF_COALESCING : 2)) {
      boolean isWaiting = now - until < 0;
      int all = awaited.updateAndGet(
          missing -> Math.min(callers + (isWaiting ? Math.max(0, missing) : 0), MAX_AWAITED));
      until = now + LINGER_NANOS + all * NANOS_PER_CALLER;
    }
  }

  /** Passes a command to the loop. Returns false if the loop has been closed. */
  public boolean post(LoopTask command, long now) {
    long end = until;
    boolean isAnyMissing = now - end < 0 && awaited.decrementAndGet() > 0;
    return isAnyMissing ? loop.postLazily(command, end) : loop.post(command);
  }

  /** Lets a task wait with the commands. Returns false, and does nothing, if none is awaited. */
  public boolean postIfAwaiting(LoopTask task, long now) {
    long end = until;
    return now - end < 0 && awaited.get() > 0 && loop.postLazily(task, end);
  }
}
