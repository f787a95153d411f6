// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import com.google.protobuf.AbstractParser;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UInt32Value;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * A parser that reads one {@code uint32} of a header and skips the other fields. On protobuf 4, a
 * generated parser builds the descriptors of the whole protocol at its first unknown field, which
 * would slow down the start of every server and client.
 */
final class OneFieldParser extends AbstractParser<UInt32Value> {
  private final int fieldNumber;

  OneFieldParser(int fieldNumber) {
    this.fieldNumber = fieldNumber;
  }

  @Override
  public UInt32Value parsePartialFrom(CodedInputStream in, ExtensionRegistryLite extensions)
      throws InvalidProtocolBufferException {
    int value = 0;
    try {
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        if (WireFormat.getTagFieldNumber(tag) == fieldNumber
            && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT) {
          value = in.readUInt32();
        } else if (!in.skipField(tag)) {
          break;
        }
      }
    } catch (IOException e) {
      throw new InvalidProtocolBufferException(e);
    }
    return UInt32Value.of(value);
  }
}
