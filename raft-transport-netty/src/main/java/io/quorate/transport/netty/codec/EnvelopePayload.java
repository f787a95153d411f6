// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import io.quorate.model.Bytes;
import io.quorate.wire.Envelope;
import io.quorate.wire.Fields;
import java.nio.ByteBuffer;

/** A request in the extended form of an {@link Envelope}, without a copy of its content. */
public record EnvelopePayload(Bytes head, Bytes content) implements FrameEncoder.Payload {
  private static final Bytes WITHOUT_FIELDS = Envelope.head(Fields.NONE);

  public static EnvelopePayload of(Fields fields, Bytes content) {
    return new EnvelopePayload(fields.isEmpty() ? WITHOUT_FIELDS : Envelope.head(fields), content);
  }

  @Override
  public long size() {
    return (long) head.size() + content.size();
  }

  @Override
  public void writeTo(ByteBuffer target) {
    head.writeTo(target);
    content.writeTo(target);
  }
}
