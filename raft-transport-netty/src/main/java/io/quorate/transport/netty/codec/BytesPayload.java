// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;

/** The bytes of a request, of a response or of a part of a snapshot. */
public record BytesPayload(Bytes bytes) implements FrameEncoder.Payload {
  @Override
  public long size() {
    return bytes.size();
  }

  @Override
  public void writeTo(ByteBuffer target) {
    bytes.writeTo(target);
  }
}
