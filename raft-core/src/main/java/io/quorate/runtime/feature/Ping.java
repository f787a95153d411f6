// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;

/**
 * The content of a ping between two servers, and of its answer.
 *
 * <pre>
 *   time of the ping (8)  features of the sender (8)  {@link Fields}
 * </pre>
 *
 * @param sentAt time of the ping, on the clock of the server that has sent it
 * @param features one bit for each feature. A bit never gets a second meaning.
 */
record Ping(long sentAt, long features) {
  /** The sender has version 5 of the protocol, which only Netty also tells in its handshake. */
  static final long VERSION_5 = 0x2_0000;

  /**
   * Features of this release. Preview 10 refuses a server that lacks one of the low bits, and keeps
   * the old rules beside one without {@link #VERSION_5}. It also sends the bit 0x4_0000.
   */
  static final long OWN = 0x1_1C7F | VERSION_5;

  private static final String SUBJECT = "the ping";

  /** Returns whether the sender has a release with which this one cannot work. */
  boolean isTooOld() {
    return (features & VERSION_5) == 0;
  }

  ExtensionMessage toMessage(NodeId from, NodeId to, int kind) {
    WireWriter out = new WireWriter(20).putLong(sentAt).putLong(features);
    return new ExtensionMessage(
        LogId.OF_SERVER, from, to, 0, kind, Fields.NONE.writeTo(out).toBytes());
  }

  /**
   * Returns the content of a message.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  static Ping of(ExtensionMessage message) {
    WireReader in = new WireReader(message.content(), SUBJECT);
    Ping content = new Ping(in.getLong(), in.getLong());
    Fields.read(in).requireKnown(SUBJECT);
    in.end();
    return content;
  }
}
