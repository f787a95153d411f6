// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.tls.TlsLayer;
import io.quorate.wire.Fields;
import java.net.ServerSocket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeaksFail.class)
class ClientLinkTest {
  private static final int MIB = 1 << 20;

  private final NetworkThread network = new NetworkThread("test");

  /** An allocator without memory for large buffers. */
  private static final class SmallMemory extends AbstractByteBufAllocator {
    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
      return UnpooledByteBufAllocator.DEFAULT.heapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
      if (initialCapacity > MIB) {
        throw new OutOfMemoryError("direct buffer memory");
      }
      return UnpooledByteBufAllocator.DEFAULT.directBuffer(initialCapacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
      return false;
    }
  }

  @AfterEach
  void close() {
    network.shutdown();
  }

  @Test
  @DisplayName("a request ends even if there is no memory to send it")
  void withoutMemory() throws Exception {
    NetworkSettings settings = Untimed.settings("cluster");
    Bootstrap bootstrap =
        network.bootstrap(settings).option(ChannelOption.ALLOCATOR, new SmallMemory());
    Dialer dialer = new Dialer(network, bootstrap, settings, Runnable::run, TlsLayer.NONE);
    try (ServerSocket server = RawEnd.listen()) {
      ClientLink link =
          new ClientLink(RawEnd.addressOf(server), "cluster", dialer, /* isOperator= */ false);
      FutureRequest large = request(2 * MIB);
      FutureRequest small = request(1);
      network.loop().execute(() -> {
        link.send(large);
        link.send(small);
      });
      try (RawEnd end = RawEnd.accept(server)) {
        assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
        end.sayWelcomeToClient("cluster", NodeId.of("a"));
        assertThatThrownBy(() -> large.future.get(30, TimeUnit.SECONDS))
            .hasCauseInstanceOf(RequestFailedException.class);
        assertThatThrownBy(() -> small.future.get(30, TimeUnit.SECONDS))
            .hasCauseInstanceOf(RequestFailedException.class);
      }
    }
  }

  private static FutureRequest request(int bytes) {
    return new FutureRequest(
        Bytes.wrap(new byte[bytes]), Fields.NONE, System.nanoTime() + TimeUnit.SECONDS.toNanos(2));
  }
}
