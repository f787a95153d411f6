// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.extension;

import io.quorate.message.ExtensionMessage;
import io.quorate.message.Message;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.ExtensionKinds;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The content of an {@link ExtensionMessage} with which a follower whose work waits learns whether
 * the work of the voters waits too.
 *
 * <pre>
 *   time of the question (8)  last index (8)  {@link Fields}
 * </pre>
 *
 * @param type the question or the answer
 * @param askedAt time of the question on the clock of the server that asks; an answer repeats it
 * @param lastIndex index of the last entry in the sender's log
 */
public record WaitMessage(Signal type, long askedAt, long lastIndex) {
  /** What the sender says. */
  public enum Signal {
    /** A question: the sender's work waits. */
    WAITING(ExtensionKinds.WAIT_QUESTION),
    /** The same question of a sender that wants to replace the leader. */
    CHALLENGE(ExtensionKinds.WAIT_CHALLENGE),
    /** An answer: nothing waits on the sender. */
    SERVING(ExtensionKinds.WAIT_SERVING),
    /** An answer: the sender's work waits too. */
    WAITING_TOO(ExtensionKinds.WAIT_WAITING_TOO),
    /** The same answer of a leader that commits promptly, but waits for its state machine. */
    APPLYING(ExtensionKinds.WAIT_APPLYING),
    /** The same answer of a voter that would vote for the challenger. */
    SUPPORT(ExtensionKinds.WAIT_SUPPORT),
    /**
     * To the leader: nothing waits on the sender, which would lead for the sake of a challenger.
     */
    OFFER(ExtensionKinds.WAIT_OFFER),
    /** To the leader of an earlier term, which still sends: nothing waits on the sender. */
    REPLACED(ExtensionKinds.WAIT_REPLACED);

    /** The {@link ExtensionMessage#kind}. */
    private final int kind;

    Signal(int kind) {
      this.kind = kind;
    }

    /** Returns whether the work of the sender waits. */
    public boolean senderWaits() {
      return this != SERVING && this != OFFER && this != REPLACED;
    }
  }

  /** Returns the type of a message, or null if it has another content. */
  public static @Nullable Signal typeOf(ExtensionMessage message) {
    for (Signal type : Signal.values()) {
      if (type.kind == message.kind()) {
        return type;
      }
    }
    return null;
  }

  /** Returns whether a message is {@link Signal#REPLACED}, which says nothing but its term. */
  public static boolean isReplacement(Message message) {
    return message instanceof ExtensionMessage extension
        && extension.kind() == Signal.REPLACED.kind;
  }

  /** Returns the message with this content. */
  public ExtensionMessage toMessage(LogId log, NodeId from, NodeId to, long term) {
    WireWriter out = Fields.NONE.writeTo(new WireWriter().putLong(askedAt).putLong(lastIndex));
    return new ExtensionMessage(log, from, to, term, type.kind, out.toBytes());
  }

  /**
   * Returns the content of a message.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  public static WaitMessage of(ExtensionMessage message) {
    String subject = "the comparison of waits";
    Signal type = typeOf(message);
    if (type == null) {
      throw new IllegalArgumentException(subject + " has no kind " + message.kind());
    }
    WireReader in = new WireReader(message.content(), subject);
    WaitMessage content = new WaitMessage(type, in.getLong(), in.getLong());
    Fields.read(in).requireKnown(subject);
    in.end();
    return content;
  }
}
