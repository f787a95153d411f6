// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import static io.quorate.transport.netty.connection.FrameWriter.MAX_SHARED_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.FrameDecoder;
import io.quorate.transport.netty.codec.FrameEncoder.Payload;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FrameWriterTest {
  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final FrameWriter writer = new FrameWriter(channel);

  FrameWriterTest() {
    channel.config().setAllocator(allocator);
  }

  @Test
  void framesOfAllSizesKeepTheirOrderAndContent() {
    Random random = new Random(1);
    List<Bytes> written = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      byte[] content = new byte[random.nextInt(1 << random.nextInt(17))];
      random.nextBytes(content);
      written.add(Bytes.wrap(content));
      if (random.nextInt(5) == 0) {
        writer.write(FrameType.MESSAGES, Batch.HEADER, new BytesPayload(written.get(i)));
      } else {
        collect(new BytesPayload(written.get(i)));
      }
    }

    assertThat(Wire.decode(flush().toArray(byte[][]::new)))
        .map(frame -> frame.payload())
        .isEqualTo(written);
  }

  @Test
  void smallFramesShareBuffersOfALimitedSize() {
    for (int i = 0; i < 17; i++) {
      collect(frameOf(MAX_SHARED_BYTES / 16));
    }

    assertThat(flush())
        .map(buffer -> buffer.length)
        .containsExactly(MAX_SHARED_BYTES, MAX_SHARED_BYTES / 16);
  }

  @Test
  void aFailureLosesOnlyTheCollectedFramesAndNoMemory() {
    collect(frameOf(MAX_SHARED_BYTES + 1));
    collect(frameOf(100));
    Payload failing = new Payload() {
      @Override
      public long size() {
        return 1;
      }

      @Override
      public void writeTo(ByteBuffer target) {
        throw new OutOfMemoryError("planned");
      }
    };
    collect(failing);
    assertThatThrownBy(writer::flush).hasMessage("planned");
    assertThat(channel.outboundMessages()).hasSize(1);
    assertThatThrownBy(() -> writer.write(FrameType.MESSAGES, Batch.HEADER, failing))
        .hasMessage("planned");
    collect(frameOf(200));

    assertThat(flush()).map(buffer -> buffer.length).containsExactly(MAX_SHARED_BYTES + 1, 200);
    assertThat(allocator.metric().usedDirectMemory()).isZero();
  }

  private void collect(Payload payload) {
    writer.collect(FrameType.MESSAGES, Batch.HEADER, payload);
  }

  private static Payload frameOf(int bytes) {
    return new BytesPayload(Bytes.wrap(new byte[bytes - FrameDecoder.PREFIX_BYTES]));
  }

  /** Returns the content of each buffer, none of which may have room to spare. */
  private List<byte[]> flush() {
    writer.flush();
    List<byte[]> buffers = new ArrayList<>();
    for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
      assertThat(next.capacity()).isEqualTo(next.readableBytes());
      buffers.add(ByteBufUtil.getBytes(next));
      next.release();
    }
    return buffers;
  }
}
