// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.extension;

import io.quorate.message.ExtensionMessage;
import io.quorate.message.Message;
import io.quorate.message.ReadIndex;
import io.quorate.message.ReadIndexResponse;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.ExtensionKinds;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;

/**
 * The content of an {@link ExtensionMessage} that stands for a {@link ReadIndex}, and also names
 * the disk of its sender. The leader can then count the question as that voter's confirmation of
 * the term. It answers with a {@link ReadIndexResponse}.
 *
 * <pre>
 *   request (8)  disk (8)  {@link Fields}
 * </pre>
 *
 * @param request number of this request, which the answer repeats
 */
public record ReadQuestion(long request, long diskId) {
  /** The {@link ExtensionMessage#kind}. */
  private static final int KIND = ExtensionKinds.READ_QUESTION;

  /** Size up to which the content has no {@link Message#weight}, like a {@link ReadIndex}. */
  public static final int WEIGHTLESS_BYTES = 64;

  /** Returns whether a message has this kind. */
  public static boolean isIn(Message message) {
    return message instanceof ExtensionMessage extension && extension.kind() == KIND;
  }

  /** Returns the message with this content. */
  public ExtensionMessage toMessage(LogId log, NodeId from, NodeId to, long term) {
    WireWriter out = Fields.NONE.writeTo(new WireWriter().putLong(request).putLong(diskId));
    return new ExtensionMessage(log, from, to, term, KIND, out.toBytes());
  }

  /**
   * Returns the content of a message of this kind.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  public static ReadQuestion of(ExtensionMessage message) {
    String subject = "the question for a read index";
    WireReader in = new WireReader(message.content(), subject);
    ReadQuestion content = new ReadQuestion(in.getLong(), in.getLong());
    Fields.read(in).requireKnown(subject);
    in.end();
    if (content.request <= 0) {
      throw new IllegalArgumentException(subject + " has the number " + content.request);
    }
    return content;
  }
}
