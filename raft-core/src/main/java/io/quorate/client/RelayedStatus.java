// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.Bytes;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.ExtensionKinds;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;

/**
 * The content of the messages with which one server fetches the status of another one.
 *
 * <pre>
 *   number (8)  size of the content (4)  content  {@link Fields}
 * </pre>
 *
 * @param number number of the question, which the answer repeats
 * @param content a {@link ClientRequest} in a question, and a {@link ClientResponse} in an answer
 */
public record RelayedStatus(long number, Bytes content) {
  /** {@link ExtensionMessage#kind} of the question. */
  public static final int QUESTION = ExtensionKinds.STATUS_QUESTION;

  /** {@link ExtensionMessage#kind} of the answer. */
  public static final int ANSWER = ExtensionKinds.STATUS_ANSWER;

  private static final String SUBJECT = "a relayed status";

  public static boolean isIn(ExtensionMessage message) {
    return message.kind() == QUESTION || message.kind() == ANSWER;
  }

  public ExtensionMessage toMessage(NodeId from, NodeId to, int kind) {
    WireWriter out = new WireWriter().putLong(number).putSized(content);
    return new ExtensionMessage(
        LogId.OF_SERVER, from, to, 0, kind, Fields.NONE.writeTo(out).toBytes());
  }

  /**
   * Returns the content of a message.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  public static RelayedStatus of(ExtensionMessage message) {
    WireReader in = new WireReader(message.content(), SUBJECT);
    RelayedStatus relayed = new RelayedStatus(in.getLong(), in.getSized());
    Fields.read(in).requireKnown(SUBJECT);
    in.end();
    return relayed;
  }
}
