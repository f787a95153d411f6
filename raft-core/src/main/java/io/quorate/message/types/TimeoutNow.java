// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The last step of a leadership transfer: the leader's request that a follower with the whole log
 * starts an election at once (§3.10).
 */
public record TimeoutNow(LogId log, NodeId from, NodeId to, long term) implements CoreMessage {

  @Override
  public String toString() {
    return from + "→" + to + " TimeoutNow t" + term;
  }
}
