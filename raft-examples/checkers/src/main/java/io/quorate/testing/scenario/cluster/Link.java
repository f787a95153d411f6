// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.message.Message;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The way from one node to another, or several such ways.
 *
 * @param from the sender, or null for any node
 * @param to the receiver, or null for any node
 */
public record Link(@Nullable NodeId from, @Nullable NodeId to) {
  /** All links of a cluster. */
  public static final Link ALL = new Link(null, null);

  /** Returns the link that a message takes. */
  public static Link of(Message message) {
    return new Link(message.from(), message.to());
  }

  /** Returns whether a message takes this link, or one of these links. */
  public boolean carries(Message message) {
    return (from == null || from.equals(message.from())) && (to == null || to.equals(message.to()));
  }

  @Override
  public String toString() {
    return (from == null ? "*" : from) + "->" + (to == null ? "*" : to);
  }
}
