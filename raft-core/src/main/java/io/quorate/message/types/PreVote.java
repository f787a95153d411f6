// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * A pre-vote request, which asks whether the receiver would vote for the sender (§9.6). It changes
 * neither server, so a server that cannot win does not disturb the others.
 *
 * @param term term of the next election, one later than the sender's current term
 * @param last last entry of the sender's log
 */
public record PreVote(LogId log, NodeId from, NodeId to, long term, EntryId last)
    implements CoreMessage {

  @Override
  public String toString() {
    return from + "→" + to + " PreVote t" + term + " last " + last;
  }
}
