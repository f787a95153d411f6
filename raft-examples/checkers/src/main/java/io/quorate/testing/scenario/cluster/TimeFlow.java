// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.Input;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves the clocks of the nodes and fires their timers. Timers fire by deadline, then in the order
 * in which the nodes were declared.
 */
public final class TimeFlow {
  private final Cluster cluster;
  private final Driver driver;
  private final Deliveries deliveries;

  public TimeFlow(Cluster cluster, Driver driver, Deliveries deliveries) {
    this.cluster = cluster;
    this.driver = driver;
    this.deliveries = deliveries;
  }

  /** Moves the clocks of the given nodes without delivering any message. */
  public void advance(List<Node> nodes, long nanos) {
    pass(nodes, nanos, () -> false, () -> false);
  }

  /** Lets time pass for all nodes and delivers every message at once. */
  public void run(long nanos) {
    await(nanos, () -> false);
  }

  /**
   * Lets time pass as {@link #run} does, but stops when the condition holds. Returns whether it
   * held.
   */
  public boolean await(long nanos, BooleanSupplier condition) {
    return condition.getAsBoolean()
        || pass(cluster.all(), nanos, () -> deliveries.allUntil(condition), condition);
  }

  /**
   * Lets time pass for the given nodes.
   *
   * @param between runs before the first timer and after each timer; returns true to stop
   * @param condition checked after each timer; true stops
   * @return whether one of them returned true
   */
  private boolean pass(
      List<Node> nodes, long nanos, BooleanSupplier between, BooleanSupplier condition) {
    long left = nanos;
    while (true) {
      if (between.getAsBoolean()) {
        return true;
      }
      Node next = nextToFire(nodes);
      long wait = next == null ? Long.MAX_VALUE : next.untilDeadline();
      long moved = Math.min(wait, left);
      nodes.forEach(node -> node.moveClock(moved));
      left -= moved;
      if (next == null || wait > moved) {
        return false;
      }
      driver.fire(next, new Input.TimePassed());
      if (condition.getAsBoolean()) {
        return true;
      }
    }
  }

  /** Ends the election timeout of a node now, unless the node is paused. */
  public void electionTimeout(Node node) {
    if (!node.isPaused()) {
      driver.fire(node, new Input.ElectionTimeout());
    }
  }

  private static @Nullable Node nextToFire(List<Node> nodes) {
    Node next = null;
    for (Node node : nodes) {
      long wait = node.untilDeadline();
      if (wait < Long.MAX_VALUE && (next == null || wait < next.untilDeadline())) {
        next = node;
      }
    }
    return next;
  }
}
