// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.util.List;

/** A message about the whole server, which belongs to no group and no term. */
public sealed interface ServerMessage extends Message
    permits ServerHeartbeat,
        ServerMessage.Ping,
        ServerMessage.PingResponse,
        ServerMessage.StatusRequest,
        ServerMessage.StatusResponse,
        ServerMessage.GroupDataRequest,
        ServerMessage.GroupDataResponse {
  @Override
  default LogId log() {
    return LogId.OF_SERVER;
  }

  @Override
  default long term() {
    return 0;
  }

  /**
   * The question whether a member runs, and with which protocol.
   *
   * @param sentAt time on the sender's clock
   * @param protocol newest version of the protocol that the sender has
   */
  record Ping(NodeId from, NodeId to, long sentAt, int protocol) implements ServerMessage {
    /** Version of the protocol in this release. Raise it when a message changes. */
    public static final int PROTOCOL = 6;

    /** Version in the last release, which is the oldest that a member may have. */
    public static final int LAST_PROTOCOL = 5;
  }

  /**
   * The answer to a {@link Ping}.
   *
   * @param sentAt time in the ping
   * @param protocol newest version of the protocol that the sender has
   */
  record PingResponse(NodeId from, NodeId to, long sentAt, int protocol) implements ServerMessage {}

  /**
   * The request for a page of the receiver's status, for a client that reaches only the sender.
   *
   * @param number number of the request, which the answer repeats
   * @param request bytes of the client's request
   */
  record StatusRequest(NodeId from, NodeId to, long number, Bytes request)
      implements ServerMessage {
    @Override
    public long weight() {
      return request.size();
    }
  }

  /**
   * The answer to a {@link StatusRequest}.
   *
   * @param response bytes of the response for the client
   */
  record StatusResponse(NodeId from, NodeId to, long number, Bytes response)
      implements ServerMessage {
    @Override
    public long weight() {
      return response.size();
    }
  }

  /** The question whether the receiver has data of groups for which the sender waits as a seed. */
  record GroupDataRequest(NodeId from, NodeId to, List<GroupId> groups) implements ServerMessage {
    public GroupDataRequest {
      groups = List.copyOf(groups);
    }

    @Override
    public long weight() {
      return (long) Long.BYTES * groups.size();
    }
  }

  /** The answer to a {@link GroupDataRequest}. */
  record GroupDataResponse(NodeId from, NodeId to, List<Group> groups) implements ServerMessage {
    /** The state of a group on the sender. */
    public record Group(GroupId id, State state) {}

    /** The state of a group on one server. */
    public enum State {
      /** The server has no data, and does not wait as a seed. It may have deleted the group. */
      MISSING,
      /** The server runs the group as a seed without data. */
      WAITING,
      /** The server knows that the group has formed. */
      FORMED
    }

    public GroupDataResponse {
      groups = List.copyOf(groups);
    }

    @Override
    public long weight() {
      return (long) Long.BYTES * groups.size();
    }
  }
}
