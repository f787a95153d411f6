// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.KeepAlive;
import io.quorate.transport.netty.connection.PipelineBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Netty would log an exception that nobody handles, and do so on the network thread. */
class FailedSetupTest {
  @Test
  void aFailureAfterTheHandshakeDoesNotReachNetty() {
    EmbeddedChannel channel = new EmbeddedChannel();
    Connection connection = new Connection(channel);
    HandshakeHandler handshake = new HandshakeHandler(connection, Duration.ofSeconds(2)) {
      @Override
      public void onFrame(Frame frame) {}
    };
    channel.pipeline().addLast(handshake);

    handshake.finish(KeepAlive.asking(connection, Duration.ofSeconds(2)), () -> {
      throw new IllegalStateException("planted");
    });

    channel.checkException();
    assertThat(channel.isOpen()).isFalse();
    assertThat(connection.whyClosed()).isEqualTo("planted");
  }

  @Test
  void aPipelineThatCannotBeBuiltIsClosed() {
    EmbeddedChannel channel = new EmbeddedChannel(new PipelineBuilder() {
      @Override
      protected void initChannel(Channel opened) {
        throw new IllegalStateException("planted");
      }
    });

    channel.checkException();
    assertThat(channel.isOpen()).isFalse();
  }
}
