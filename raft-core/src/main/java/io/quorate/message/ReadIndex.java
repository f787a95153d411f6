// SPDX-License-Identifier: Apache-2.0
package io.quorate.message;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * A request to the leader for an index. The sender must apply the log up to there before it answers
 * a linearizable read (§6.4).
 *
 * @param request number of this request, which the answer repeats
 */
public record ReadIndex(LogId log, NodeId from, NodeId to, long term, long request)
    implements Message {

  @Override
  public String toString() {
    return from + "→" + to + " ReadIndex t" + term + " #" + request;
  }
}
