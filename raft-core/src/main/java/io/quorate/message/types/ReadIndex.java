// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * A request to the leader for an index. The sender must apply the log up to there before it answers
 * a linearizable read (§6.4).
 *
 * @param request positive number of this request, which the answer repeats
 * @param diskId id of the sender's disk. The leader can then count the request as that voter's
 *     confirmation of the term.
 */
public record ReadIndex(LogId log, NodeId from, NodeId to, long term, long request, long diskId)
    implements CoreMessage {

  @Override
  public String toString() {
    return from + "→" + to + " ReadIndex t" + term + " #" + request;
  }
}
