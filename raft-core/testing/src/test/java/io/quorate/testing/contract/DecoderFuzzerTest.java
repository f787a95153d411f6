// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.testing.contract.DecoderFuzzer.Decoder;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The samples are numbers of four bytes. */
@Tag("slow")
class DecoderFuzzerTest {
  private static final byte[] SAMPLE = {0, 0, 0, 7};

  @Test
  @DisplayName("the fuzzer finds an undocumented exception, and names the seed")
  void findsExceptions() {
    assertFails("is not refused as documented; repeat it with -Dfuzz.seed=", input -> {
      if (ByteBuffer.wrap(input).getInt() < 0) {
        throw new IllegalStateException("negative");
      }
    });
  }

  @Test
  @DisplayName("the fuzzer finds a decoder that trusts a wrong length")
  void findsMemory() {
    assertFails("B of memory", input -> {
      int length = ByteBuffer.wrap(input).getInt();
      var _ = new byte[Math.floorMod(length, 16 << 20)];
    });
  }

  @Test
  @DisplayName("the fuzzer finds an endless loop")
  void findsLoops() {
    AtomicBoolean isOver = new AtomicBoolean();
    try {
      assertFails("takes too long", input -> {
        while (ByteBuffer.wrap(input).getInt() < 0 && !isOver.get()) {
          Thread.onSpinWait();
        }
      });
    } finally {
      isOver.set(true); // Otherwise the loop takes a processor from all later tests.
    }
  }

  private static void assertFails(String how, Decoder decoder) {
    assertThatThrownBy(
            () -> DecoderFuzzer.run(List.of(SAMPLE), BufferUnderflowException.class, decoder))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(how);
  }
}
