// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.List;

/**
 * The content of the question whether a server has data of some groups, and of the answer.
 *
 * <pre>
 *   list of groups without data (8 each)  list of formed groups (8 each)  {@link Fields}
 * </pre>
 *
 * @param empty groups of which the sender has no data. A question is about these.
 * @param formed groups that the sender knows to have formed
 */
record GroupDataMessage(List<GroupId> empty, List<GroupId> formed) {
  /** {@link ExtensionMessage#kind} of the question. */
  static final int QUESTION = 20;

  /** {@link ExtensionMessage#kind} of the answer. */
  static final int ANSWER = 21;

  private static final String SUBJECT = "the list of groups";

  ExtensionMessage toMessage(NodeId from, NodeId to, int kind) {
    WireWriter out = new WireWriter();
    out.putList(empty, group -> out.putLong(group.value()));
    out.putList(formed, group -> out.putLong(group.value()));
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
    GroupDataMessage content = new GroupDataMessage(groupsIn(in), groupsIn(in));
    Fields.read(in).requireKnown(SUBJECT);
    in.end();
    return content;
  }

  private static List<GroupId> groupsIn(WireReader in) {
    return in.getList(() -> new GroupId(in.getLong()));
  }
}
