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
 * The content of an {@link ExtensionMessage} with which a follower tells its leader how late it may
 * learn of a commit. That is the commit delay, which the name of this released type calls patience.
 *
 * <pre>
 *   delay (8)  {@link Fields}
 * </pre>
 *
 * @param delayNanos time that the follower allows, or 0 if it withdraws its consent
 */
public record PatienceMessage(long delayNanos) {
  /** The {@link ExtensionMessage#kind}. */
  private static final int KIND = ExtensionKinds.COMMIT_DELAY;

  /** Returns whether a message has this kind. */
  public static boolean isIn(ExtensionMessage message) {
    return message.kind() == KIND;
  }

  /** Returns the message with this content. */
  public ExtensionMessage toMessage(LogId log, NodeId from, NodeId to, long term) {
    WireWriter out = Fields.NONE.writeTo(new WireWriter().putLong(delayNanos));
    return new ExtensionMessage(log, from, to, term, KIND, out.toBytes());
  }

  /**
   * Returns the content of a message of this kind.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  public static PatienceMessage of(ExtensionMessage message) {
    String subject = "the commit delay of a follower";
    WireReader in = new WireReader(message.content(), subject);
    PatienceMessage content = new PatienceMessage(in.getLong());
    Fields.read(in).requireKnown(subject);
    in.end();
    return content;
  }
}
