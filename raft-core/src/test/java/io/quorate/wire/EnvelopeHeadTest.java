// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The ways to write and skip fields that allocate nothing, beside the ordinary ones. */
class EnvelopeHeadTest {
  private static final Fields FIELDS =
      Fields.NONE.with(1_000, Bytes.EMPTY).with(3, Bytes.utf8("abc")).with(7, Bytes.utf8("d"));

  @Test
  void writesTheSameBytes() {
    ByteBuffer target = ByteBuffer.allocate(Envelope.headSize(FIELDS));
    Envelope.writeHead(FIELDS, target);
    assertThat(Bytes.wrap(target.array())).isEqualTo(Envelope.head(FIELDS));
  }

  @Test
  void findsTheSameContentOrDamage() {
    Bytes whole = Envelope.begin(FIELDS, 64).putLong(5).toBytes();
    for (int bit = 0; bit < 8 * whole.size(); bit++) {
      byte[] damaged = whole.toByteArray();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      for (Bytes bytes : List.of(Bytes.wrap(damaged), whole.until(bit / 8))) {
        assertThat(outcome(() -> bytes.from(Envelope.contentStart(bytes, "it", 1_000))))
            .isEqualTo(outcome(() -> Envelope.open(bytes, "it", 1_000).content()));
      }
    }
  }

  private static Object outcome(Supplier<Bytes> content) {
    try {
      return content.get();
    } catch (IllegalArgumentException e) {
      return e.toString();
    }
  }
}
