// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.ExtensionKinds;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of the question whether a server has data of some groups, and of the answer.
 *
 * <pre>
 *   list of: group (8)  state (1)
 *   {@link Fields}
 * </pre>
 *
 * @param groups the state of each group on the sender
 */
record GroupDataMessage(Map<GroupId, State> groups) {
  /** The state of a group on one server. */
  enum State {
    /** The server has no data, and does not wait as a seed. It may have deleted the group. */
    MISSING(0),
    /** The server runs the group as a seed without data. */
    WAITING(1),
    /** The server knows that the group has formed. */
    FORMED(2);

    private final int code;

    State(int code) {
      this.code = code;
    }
  }

  /** {@link ExtensionMessage#kind} of the question. */
  static final int QUESTION = ExtensionKinds.GROUP_DATA_QUESTION;

  /** {@link ExtensionMessage#kind} of the answer. */
  static final int ANSWER = ExtensionKinds.GROUP_DATA_ANSWER;

  private static final String SUBJECT = "the list of groups";

  ExtensionMessage toMessage(NodeId from, NodeId to, int kind) {
    WireWriter out = new WireWriter();
    out.putList(
        groups.entrySet(),
        group -> out.putLong(group.getKey().value()).putByte(group.getValue().code));
    return new ExtensionMessage(
        LogId.OF_SERVER, from, to, 0, kind, Fields.NONE.writeTo(out).toBytes());
  }

  /**
   * Returns the content of a message.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  static GroupDataMessage of(ExtensionMessage message) {
    WireReader in = new WireReader(message.content(), SUBJECT);
    Map<GroupId, State> groups = new TreeMap<>();
    in.getList(() -> Map.entry(new GroupId(in.getLong()), stateOf(in.getByte())))
        .forEach(group -> groups.put(group.getKey(), group.getValue()));
    Fields.read(in).requireKnown(SUBJECT);
    in.end();
    return new GroupDataMessage(groups);
  }

  private static State stateOf(int code) {
    return switch (code) {
      case 0 -> State.MISSING;
      case 1 -> State.WAITING;
      default -> State.FORMED;
    };
  }
}
