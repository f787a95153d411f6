// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.Message;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * A request that a server forwards to its leader, or the answer. The loop of the group handles it,
 * and turns a request into an input for the core.
 */
public sealed interface ForwardingMessage extends Message
    permits Propose, ProposeResponse, ForwardingMessage.Overloaded, AdminRequest, AdminResponse {

  /**
   * The reason why the leader refuses commands, ahead of a {@link ProposeResponse} that says so.
   */
  record Overloaded(LogId log, NodeId from, NodeId to, long term, String reason)
      implements ForwardingMessage {
    public Overloaded {
      reason = AdminResponse.printable(reason);
    }
  }
}
