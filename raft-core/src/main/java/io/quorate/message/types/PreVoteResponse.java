// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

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
 * @param unconfirmedNanos time for which the sender's log still counts as unconfirmed, because the
 *     sender has restarted and may have forgotten entries; 0 if the log is confirmed
 */
public record PreVoteResponse(
    LogId log,
    NodeId from,
    NodeId to,
    long term,
    boolean granted,
    long diskId,
    long removedAt,
    long unconfirmedNanos)
    implements CoreMessage {
  /** Creates the answer of a server whose log is confirmed. */
  public PreVoteResponse(
      LogId log, NodeId from, NodeId to, long term, boolean granted, long diskId, long removedAt) {
    this(log, from, to, term, granted, diskId, removedAt, 0);
  }

  @Override
  public String toString() {
    return from + "→" + to + " PreVoteResponse t" + term + (granted ? " ok" : " refused")
        + (unconfirmedNanos == 0 ? "" : ", unconfirmed")
        + (removedAt == 0 ? "" : ", removed at " + removedAt);
  }
}
