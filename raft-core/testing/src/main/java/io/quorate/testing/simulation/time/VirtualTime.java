// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

import java.util.PriorityQueue;

/** Virtual time with scheduled events. It moves only when {@link #step} is called. */
public final class VirtualTime {
  /** Message of the exception for an action that waits. */
  public static final String CANNOT_WAIT =
      "this code runs inside the cluster, and cannot wait for it: time passes only after it has"
          + " returned. Continue in a stage of the future, for example with thenAccept. If this is a"
          + " thread of your own, use the cluster from one thread at a time, or use an"
          + " ApplicationCluster";

  private record Event(long at, long order, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
    }
  }

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long now;
  private long scheduled;

  /** An action is running. */
  private boolean isStepping;

  /** Returns the nanoseconds since the beginning of the run. */
  public long now() {
    return now;
  }

  /**
   * Schedules an action. Actions with the same time happen in the order in which they were
   * scheduled.
   */
  public void at(long time, Runnable action) {
    scheduled++;
    events.add(new Event(Math.max(time, now), scheduled, action));
  }

  /** Schedules an action for now that may call {@link #step}, because it belongs to no server. */
  public void aside(Runnable action) {
    at(now, () -> {
      isStepping = false;
      action.run();
    });
  }

  /** Throws an {@link IllegalStateException} if the caller must not call {@link #step}. */
  public void requireMayWait() {
    if (isStepping) {
      throw new IllegalStateException(CANNOT_WAIT);
    }
  }

  /**
   * Runs the next action if it is due by {@code limit}. Otherwise moves the time to the limit and
   * returns false.
   *
   * @throws IllegalStateException if an action calls this method, unless it runs {@link #aside}
   */
  public boolean step(long limit) {
    requireMayWait();
    Event next = events.peek();
    if (next == null || next.at > limit) {
      now = Math.max(now, limit);
      return false;
    }
    events.remove();
    now = next.at;
    isStepping = true;
    try {
      next.action.run();
    } finally {
      isStepping = false;
    }
    return true;
  }
}
