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
  /** Features that each member needs. Preview 9 uses one only with a server that names it. */
  static final long REQUIRED = 0x1_1C7F;

  /** Those of them that a server of preview 9 lacks if its log does not support extensions. */
  static final long OF_THE_LOG = 0x12;

  /** The sender has version 5 of the protocol, which only Netty also tells in its handshake. */
  static final long VERSION_5 = 0x2_0000;

  /** The sender has a group whose upgrade is not finished, so the cluster may still roll back. */
  static final long UNFINISHED = 0x4_0000;

  /** Features of this release. */
  static final long OWN = REQUIRED | VERSION_5;

  private static final String SUBJECT = "the ping";

  /** Returns the required features that the sender lacks. */
  long missing() {
    return REQUIRED & ~features;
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
