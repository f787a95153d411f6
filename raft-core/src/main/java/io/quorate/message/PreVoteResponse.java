// SPDX-License-Identifier: Apache-2.0
package io.quorate.message;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The answer to a {@link PreVote}.
 *
 * @param term requested term if granted, otherwise the sender's current term. A server with an old
 *     term learns the current one from a refusal.
 * @param granted whether the sender would vote for the receiver
 * @param diskId id of the sender's disk, 0 if it has none
 * @param removedAt index of a committed configuration that does not contain the receiver, 0 if
 *     there is none. A removed server learns from it that it was removed.
 */
public record PreVoteResponse(
    LogId log, NodeId from, NodeId to, long term, boolean granted, long diskId, long removedAt)
    implements Message {

  @Override
  public String toString() {
    return from + "→" + to + " PreVoteResponse t" + term + (granted ? " ok" : " refused")
        + (removedAt == 0 ? "" : ", removed at " + removedAt);
  }
}
