// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.NodeId;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Delivers messages from the network to the nodes. */
public final class Deliveries {
  private final Cluster cluster;
  private final Driver driver;

  public Deliveries(Cluster cluster, Driver driver) {
    this.cluster = cluster;
    this.driver = driver;
  }

  /** Delivers all messages that are not held, including those that the nodes send in response. */
  public void all() {
    allUntil(() -> false);
  }

  /**
   * Delivers messages as {@link #all} does, but stops when the condition holds after a message.
   * Returns whether the condition held.
   */
  boolean allUntil(BooleanSupplier condition) {
    while (true) {
      MessageInFlight next = cluster.network().firstFree(this::isReachable);
      if (next != null) {
        driver.deliver(List.of(next));
      } else if (!driver.completeAll()) {
        // All late work has completed, so no more messages will follow.
        return false;
      }
      if (condition.getAsBoolean()) {
        return true;
      }
    }
  }

  /**
   * Delivers the given messages one by one, except those to unreachable nodes. Responses stay in
   * flight.
   */
  public void only(List<MessageInFlight> messages) {
    for (MessageInFlight message : messages) {
      if (isReachable(message.message().to())) {
        driver.deliver(List.of(message));
      }
    }
  }

  /**
   * Delivers the given messages in one moment, except those to unreachable nodes. Each receiver
   * reads all of its messages before it reacts.
   */
  public void together(List<MessageInFlight> messages) {
    driver.deliver(
        messages.stream().filter(message -> isReachable(message.message().to())).toList());
  }

  private boolean isReachable(NodeId id) {
    Node node = cluster.find(id);
    return node == null || node.isReachable();
  }
}
