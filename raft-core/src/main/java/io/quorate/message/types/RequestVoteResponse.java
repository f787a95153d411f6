// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The answer to a {@link RequestVote}. Only {@code granted} means a vote: the sender also adopts
 * the term of a candidate that it refuses.
 *
 * @param granted whether the sender votes for the receiver. The vote is on its disk already.
 * @param diskId id of the sender's disk, 0 if it has none
 * @param clockMillis wall clock of the sender, in milliseconds since 1970; 0 if unknown
 */
public record RequestVoteResponse(
    LogId log, NodeId from, NodeId to, long term, boolean granted, long diskId, long clockMillis)
    implements CoreMessage {

  /** Creates the answer of a server that does not know its clock. */
  public RequestVoteResponse(
      LogId log, NodeId from, NodeId to, long term, boolean granted, long diskId) {
    this(log, from, to, term, granted, diskId, 0);
  }

  @Override
  public String toString() {
    return from + "→" + to + " RequestVoteResponse t" + term + (granted ? " ok" : " refused");
  }
}
