// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * A request for a vote (paper, figure 2).
 *
 * @param last last entry of the candidate's log
 * @param transfer whether the leader has asked for this election (§3.10). The receiver then votes
 *     even if it has just heard from that leader.
 */
public record RequestVote(
    LogId log, NodeId from, NodeId to, long term, EntryId last, boolean transfer)
    implements CoreMessage {

  @Override
  public String toString() {
    return from + "→" + to + " RequestVote t" + term + " last " + last
        + (transfer ? " transfer" : "");
  }
}
