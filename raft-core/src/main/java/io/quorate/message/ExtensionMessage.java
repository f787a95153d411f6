// SPDX-License-Identifier: Apache-2.0
package io.quorate.message;

import io.quorate.message.extension.ReadQuestion;
import io.quorate.model.Bytes;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * A message whose meaning only the servers know. Every new kind of message travels in this type, so
 * a transport that carries it needs no change for later releases.
 *
 * <p>Every transport must carry it. A server ignores a kind that it does not know, and then also
 * ignores the term.
 *
 * @param log log that the message refers to, or {@link LogId#OF_SERVER}
 * @param kind number that Quorate has given to the meaning of the content
 * @param content bytes that a transport must deliver unchanged
 */
public record ExtensionMessage(
    LogId log, NodeId from, NodeId to, long term, int kind, Bytes content) implements Message {
  @Override
  public long weight() {
    // A leader whose memory is full of commands must still get the questions of reads.
    boolean isQuestion = ReadQuestion.isIn(this) && content.size() <= ReadQuestion.WEIGHTLESS_BYTES;
    return isQuestion ? 0 : content.size();
  }

  @Override
  public String toString() {
    return from + "→" + to + " Extension t" + term + " kind " + kind + " " + content;
  }
}
