// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.fixtures.Await;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.KeepAlive;
import io.quorate.transport.netty.connection.PipelineBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
  void aPipelineThatCannotBeBuiltIsClosedAndReportedByOurLogger() {
    List<String> lines = new ArrayList<>();
    // All connections of the JVM share a limit of one such line per second.
    Await.until(() -> {
      SafeLogger.redirect(lines::add, FailedSetupTest::failToBuildPipeline);
      return !lines.isEmpty();
    });

    assertThat(lines).singleElement().asString().contains("ERROR closed the connection", "planted");
  }

  private static void failToBuildPipeline() {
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
