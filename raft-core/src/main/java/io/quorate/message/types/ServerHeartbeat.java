// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * The coalesced heartbeat of a server to another one, for all groups that both have. It only proves
 * that the process of the sender runs. It does not prove that the sender still leads a group (G2).
 *
 * @param life random number of the sender. It changes when the sender begins again to number its
 *     changes, for example after a restart.
 * @param changes replicas that have started or stopped on the sender, in this order. The sender
 *     repeats them until the receiver has answered.
 * @param lastChange number of the last of these changes, or of the last one before
 * @param heardChange number of the last change that the sender has heard of from the receiver, 0 if
 *     it knows none of the receiver's replicas
 * @param spreadRequest random number of the newest request to spread the leaders over the servers,
 *     0 if there was none. Each server follows a request once and passes it on.
 * @param clockMillis wall clock of the sender, in milliseconds since 1970
 * @param byPriority whether the request to spread the leaders respects the priorities
 */
public record ServerHeartbeat(
    NodeId from,
    NodeId to,
    long life,
    List<Change> changes,
    long lastChange,
    long heardChange,
    long spreadRequest,
    long clockMillis,
    boolean byPriority)
    implements ServerMessage {
  /**
   * The start or the end of a replica on the sender.
   *
   * @param runs whether the replica runs now
   */
  public record Change(GroupId group, boolean runs) {
    @Override
    public String toString() {
      return (runs ? "+" : "-") + group;
    }
  }

  public ServerHeartbeat {
    changes = List.copyOf(changes);
  }

  @Override
  public String toString() {
    return from + "→" + to + " ServerHeartbeat" + (changes.isEmpty() ? "" : " " + changes);
  }
}
