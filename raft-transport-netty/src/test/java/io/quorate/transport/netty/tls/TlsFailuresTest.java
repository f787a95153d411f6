// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.proto.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class TlsFailuresTest {
  private static final class Reset extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
      ReferenceCountUtil.release(message);
      promise.tryFailure(new IOException("Connection reset by peer"));
    }
  }

  @Test
  void aResetDuringTheHandshakeBlamesNoCertificate() throws Exception {
    var channel = new EmbeddedChannel();
    var connection = new Connection(channel);
    List<Refusal> refusals = new ArrayList<>();
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(true);
    channel.pipeline().addFirst(new TlsFailures(connection, refusals::add));
    channel.pipeline().addFirst("socket", new Reset());
    channel.pipeline().addAfter("socket", "tls", new SslHandler(engine));
    channel.runPendingTasks();

    assertThat(channel.isOpen()).isFalse();
    assertThat(refusals).isEmpty();
    assertThat(connection.failure().cause()).isEqualTo(Cause.OTHER);
    assertThat(connection.failure().why()).contains("Connection reset by peer");
  }
}
