// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.Announcement;
import io.quorate.model.Bytes;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A request of an operator on another server for the leader. The sender retries the request until
 * it knows the outcome.
 *
 * @param request random number of the request, so that the leader recognises a retry.
 * @param insists whether the leader should make a membership change without its checks
 */
public record AdminRequest(
    LogId log,
    NodeId from,
    NodeId to,
    long term,
    long request,
    boolean insists,
    Operation operation)
    implements ForwardingMessage {

  /** Task for the leader. */
  public sealed interface Operation {
    /** Returns the operation as bytes. */
    default Bytes toBytes() {
      return AdminFormat.write(this);
    }

    /**
     * Returns the operation in these bytes.
     *
     * @throws IllegalArgumentException if the bytes are not an operation
     */
    static Operation fromBytes(Bytes bytes) {
      return AdminFormat.readOperation(bytes);
    }
  }

  /** Changes the members of the cluster. */
  public record ChangeMembers(MembershipChange change) implements Operation {}

  /** Transfers the leadership to this voter, or to the best one if it is null. */
  public record TransferLeadership(@Nullable NodeId target) implements Operation {}

  /** Asks to finish the upgrade from preview 9. Only preview 10 sends this. */
  public record FinishUpgrade() implements Operation {}

  /** Tells the leader facts about the sender. The sender looks for them in its configuration. */
  public record Announce(Announcement announcement) implements Operation {}

  @Override
  public String toString() {
    return from + "→" + to + " AdminRequest t" + term + " " + operation;
  }
}
