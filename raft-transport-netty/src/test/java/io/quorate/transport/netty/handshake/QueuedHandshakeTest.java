// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.model.ClusterView;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.tls.TlsLayer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time that a server gives a handshake while its TLS threads are busy, in virtual time. */
class QueuedHandshakeTest {
  private static final NodeId SELF = NodeId.of("a");

  private final LocalEnd local = RawEnd.localEnd("cluster", ClusterView.ofNewServer(SELF));
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<Runnable> queued = new ArrayList<>();
  private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(1) {
    @Override
    public void execute(Runnable task) {
      queued.add(task);
    }
  };

  private static final class Nobody implements HandshakeAcceptor.Reception {
    @Override
    public boolean admitClient(Connection connection, boolean isOperator) {
      throw new AssertionError();
    }

    @Override
    public void nodeConnected(
        Connection connection, HandshakeAcceptor.CallingNode caller, boolean handsOver) {
      throw new AssertionError();
    }

    @Override
    public void clientConnected(Connection connection) {
      throw new AssertionError();
    }
  }

  @BeforeEach
  void accept(@TempDir Path directory) throws Exception {
    new Authority().issue(directory, "a");
    channel.freezeTime();
    Connection connection = new Connection(channel);
    TlsLayer.of(Authority.filesIn(directory), SELF, threads).accept(connection, refusal -> {});
    channel.pipeline().addLast(new HandshakeAcceptor(connection, local, new Nobody(), Set.of()));
    channel.pipeline().fireChannelActive();
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    channel.finishAndReleaseAll();
  }

  private void beginTls() throws Exception {
    SSLEngine client = SSLContext.getDefault().createSSLEngine();
    client.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
    client.wrap(ByteBuffer.allocate(0), hello);
    channel.writeInbound(Unpooled.wrappedBuffer(hello.flip()));
  }

  /**
   * Lets up to this number of quarters of the limit pass, and returns how many the channel lived.
   */
  private int live(int quarters) {
    int lived = 0;
    for (; lived < quarters && channel.isOpen(); lived++) {
      channel.advanceTimeBy(
          local.settings().handshakeTimeout().toNanos() / 4, TimeUnit.NANOSECONDS);
      channel.runPendingTasks();
    }
    return lived;
  }

  @Test
  void aSilentStrangerGetsOnlyTheLimit() {
    assertThat(live(100)).isEqualTo(4);
  }

  @Test
  void theWaitForAThreadDoesNotCount() throws Exception {
    live(1);
    beginTls();
    assertThat(live(10)).isEqualTo(10);
    List.copyOf(queued).forEach(Runnable::run);
    assertThat(live(100)).isEqualTo(3);
  }

  @Test
  void theWaitForAThreadHasALimitToo() throws Exception {
    beginTls();
    assertThat(live(100)).isEqualTo(20);
  }
}
