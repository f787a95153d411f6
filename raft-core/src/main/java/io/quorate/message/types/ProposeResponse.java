// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The answer to a {@link Propose}. It promises nothing about the disk: the receiver learns the
 * outcome from its own log.
 *
 * @param request number of the request
 * @param result fate of all commands of the request
 */
public record ProposeResponse(
    LogId log, NodeId from, NodeId to, long term, long request, Result result)
    implements ForwardingMessage {
  /** Fate of the commands of another server. */
  public enum Result {
    /** The commands are in the log of the leader. */
    APPENDED,
    /** The server does not lead in this term. */
    REFUSED,
    /** The server leads, but has no room for further commands. */
    OVERLOADED
  }

  @Override
  public String toString() {
    return from + "→" + to + " ProposeResponse t" + term + " #" + request + " " + result;
  }
}
