// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.UnknownFormatException;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The bytes that a {@link ByteTransport} gives to its channel at once.
 *
 * <pre>
 *   format (1)  type (1)  group (8)  sender  receiver
 *   proof (4 + 0 or 16)  disk (8)  known disk (8)  new (1)  content  CRC32C of all that (4)
 * </pre>
 *
 * <p>A receiver ignores a type that it does not know, so later releases can add types.
 *
 * <p>The content of type 1 is a message, type 2 is a hello, and type 3 has the disk of the server
 * that asked (8) and the secret (16).
 */
record Packet(
    int type, GroupId group, NodeId from, NodeId to, Credentials credentials, Bytes content) {
  /** The content is a message in the bytes of {@code MessageCodec}. */
  static final int MESSAGE = 1;

  /** There is no content. Without a proof, the packet asks for the secret. */
  static final int HELLO = 2;

  /** The content is the disk id of the server that has asked (8), and the secret (16). */
  static final int SECRET = 3;

  private static final int FORMAT = 1;

  /**
   * What the sender knows of the group. Each packet repeats it, so that a lost packet or a restart
   * leaves no handshake half done.
   *
   * @param proof shows that the sender knows a secret, or is empty
   * @param knownDisk id of the disk that the sender knows for the receiver, or 0
   * @param isNew whether the sender has no data of the group
   */
  record Credentials(Bytes proof, long disk, long knownDisk, boolean isNew) {
    /** The credentials of a message that belongs to no group. */
    static final Credentials NONE = new Credentials(Bytes.EMPTY, 0, 0, false);
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter().putByte(FORMAT).putByte(type).putLong(group.value());
    out.putNode(from).putNode(to).putSized(credentials.proof);
    out.putLong(credentials.disk).putLong(credentials.knownDisk).putBoolean(credentials.isNew);
    Bytes header = out.toBytes();
    ByteBuffer all = ByteBuffer.allocate(header.size() + content.size() + Integer.BYTES);
    header.writeTo(all);
    content.writeTo(all);
    return all.putInt(checksum(all.array(), all.position())).array();
  }

  /**
   * Reads a packet, whose content refers to the array.
   *
   * @throws IllegalArgumentException if the bytes are damaged, or have a later format
   */
  static Packet fromBytes(byte[] bytes) {
    int size = bytes.length - Integer.BYTES;
    if (size < 1 || ByteBuffer.wrap(bytes).getInt(size) != checksum(bytes, size)) {
      throw new IllegalArgumentException("its " + bytes.length + " bytes do not match their"
          + " checksum. The channel must deliver each packet whole and by itself");
    }
    WireReader in = new WireReader(Bytes.wrap(bytes, 0, size), "the packet");
    int format = in.getByte();
    if (format != FORMAT) {
      throw UnknownFormatException.of("the packet", format, FORMAT);
    }
    return new Packet(
        in.getByte(),
        new GroupId(in.getLong()),
        in.getNode(),
        in.getNode(),
        new Credentials(in.getSized(), in.getLong(), in.getLong(), in.getBoolean()),
        in.getRest());
  }

  private static int checksum(byte[] bytes, int size) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, size);
    return (int) crc.getValue();
  }
}
