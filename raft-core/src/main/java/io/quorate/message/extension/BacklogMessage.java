// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.extension;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.ExtensionKinds;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;

/**
 * The content of an {@link ExtensionMessage} with which a slow follower learns whether the other
 * servers are slow too.
 *
 * <pre>
 *   question  {@link Fields}
 *   answer    backlog of a majority (8)  smallest backlog (8)  {@link Fields}
 * </pre>
 */
public sealed interface BacklogMessage {
  /** {@link ExtensionMessage#kind} of a {@link Question}. */
  int QUESTION = ExtensionKinds.BACKLOG_QUESTION;

  /** {@link ExtensionMessage#kind} of an {@link Answer}. */
  int ANSWER = ExtensionKinds.BACKLOG_ANSWER;

  /** The question of a follower to its leader. */
  record Question() implements BacklogMessage {}

  /**
   * The numbers of committed entries that the voters have not applied.
   *
   * @param ofMajority number that a majority does not exceed
   * @param smallest number of the voter that has come furthest
   */
  record Answer(long ofMajority, long smallest) implements BacklogMessage {}

  /** Returns the message with this content. */
  default ExtensionMessage toMessage(LogId log, NodeId from, NodeId to, long term) {
    WireWriter out = new WireWriter();
    if (this instanceof Answer answer) {
      out.putLong(answer.ofMajority).putLong(answer.smallest);
    }
    int kind = this instanceof Answer ? ANSWER : QUESTION;
    return new ExtensionMessage(
        log, from, to, term, kind, Fields.NONE.writeTo(out).toBytes());
  }

  /** Returns whether a message has one of these kinds. */
  static boolean isIn(ExtensionMessage message) {
    return message.kind() == QUESTION || message.kind() == ANSWER;
  }

  /**
   * Returns the content of a message of one of these kinds.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  static BacklogMessage of(ExtensionMessage message) {
    String subject = "the comparison of backlogs";
    WireReader in = new WireReader(message.content(), subject);
    BacklogMessage content =
        message.kind() == QUESTION ? new Question() : new Answer(in.getLong(), in.getLong());
    Fields.read(in).requireKnown(subject);
    in.end();
    return content;
  }
}
