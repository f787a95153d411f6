// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BatchTest {
  private record Zeros(long id, long size) implements Batch.Item {
    @Override
    public void writeTo(ByteBuffer target) {
      target.put(new byte[(int) size]);
    }
  }

  private final List<Zeros> read = new ArrayList<>();

  private void read(byte[] payload) throws ProtocolException {
    Batch.read(
        new Frame(FrameType.REQUESTS, payload, 0, payload.length, 0),
        (id, content) -> read.add(new Zeros(id, content.size())));
  }

  private static byte[] bytesOf(Batch batch) {
    ByteBuffer buffer = ByteBuffer.allocate((int) batch.size());
    batch.writeTo(buffer);
    return buffer.array();
  }

  @Test
  @DisplayName("a receiver reads the fullest batches that a sender makes")
  void full() throws ProtocolException {
    for (int size : new int[] {0, 1000, Batch.MAX_BYTES - 12}) {
      Batch batch = new Batch();
      List<Zeros> added = new ArrayList<>();
      while (batch.add(new Zeros(added.size(), size))) {
        added.add(new Zeros(added.size(), size));
      }
      read.clear();
      read(bytesOf(batch));
      assertThat(read).isNotEmpty().isEqualTo(added);
    }
    assertThat(Batch.canHold(new Zeros(1, Batch.MAX_BYTES - 12))).isTrue();
    assertThat(Batch.canHold(new Zeros(1, Batch.MAX_BYTES - 11))).isFalse();
  }

  @Test
  @DisplayName("no item of a damaged or oversized batch is passed on")
  void invalid() {
    Batch batch = new Batch();
    batch.add(new Zeros(1, 3));
    batch.add(new Zeros(2, 3));
    byte[] two = bytesOf(batch);
    List<byte[]> invalid = List.of(
        Arrays.copyOf(two, two.length - 1),
        Arrays.copyOf(two, two.length - 5),
        ByteBuffer.wrap(two.clone()).putInt(23, -1).array(),
        ByteBuffer.wrap(two.clone()).putInt(23, Integer.MAX_VALUE).array(),
        new byte[12 * (Batch.MAX_ITEMS + 1)],
        ByteBuffer.allocate(Batch.MAX_BYTES + 1).putInt(8, Batch.MAX_BYTES - 11).array());
    for (byte[] payload : invalid) {
      assertThatThrownBy(() -> read(payload)).isInstanceOf(ProtocolException.class);
    }
    assertThat(read).isEmpty();
  }
}
