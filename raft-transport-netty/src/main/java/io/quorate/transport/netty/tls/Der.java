// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * An element of ASN.1 in the encoding DER. Methods throw an {@link IllegalArgumentException} if the
 * bytes are damaged.
 */
final class Der {
  static final int INTEGER = 0x02;
  static final int OCTET_STRING = 0x04;
  static final int SEQUENCE = 0x30;

  private final byte[] encoded;
  private final int headerBytes;

  private Der(byte[] encoded, int headerBytes) {
    this.encoded = encoded;
    this.headerBytes = headerBytes;
  }

  /** Returns the first element in these bytes. */
  static Der of(byte[] bytes) {
    return read(ByteBuffer.wrap(bytes));
  }

  private static Der read(ByteBuffer in) {
    int start = in.position();
    require(in.remaining() >= 2);
    in.get(); // Skip the type.
    int length = Byte.toUnsignedInt(in.get());
    if (length >= 0x80) {
      int digits = length - 0x80;
      require(digits <= Math.min(3, in.remaining()));
      for (length = 0; digits > 0; digits--) {
        length = length << 8 | Byte.toUnsignedInt(in.get());
      }
    }
    require(length <= in.remaining());
    int headerBytes = in.position() - start;
    byte[] encoded = new byte[headerBytes + length];
    in.position(start).get(encoded);
    return new Der(encoded, headerBytes);
  }

  private static void require(boolean isComplete) {
    if (!isComplete) {
      throw new IllegalArgumentException("a part is missing");
    }
  }

  /** Returns the encoding of an element of less than 64 KiB. */
  static byte[] encode(int type, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(type);
    if (length >= 0x100) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length >= 0x80) {
      out.write(0x81);
    }
    out.write(length);
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }

  int type() {
    return Byte.toUnsignedInt(encoded[0]);
  }

  byte[] encoded() {
    return encoded.clone();
  }

  byte[] content() {
    return Arrays.copyOfRange(encoded, headerBytes, encoded.length);
  }

  List<Der> children() {
    List<Der> elements = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(content()); in.hasRemaining(); ) {
      elements.add(read(in));
    }
    return elements;
  }

  Der child(int index) {
    List<Der> children = children();
    require(index < children.size());
    return children.get(index);
  }

  int number() {
    return new BigInteger(content()).intValue();
  }

  /** Returns the object identifier with which this sequence begins, as hexadecimal digits. */
  String algorithm() {
    return HexFormat.of().formatHex(child(0).content());
  }
}
