// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Unprintable;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.settings.NameResolver;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.threads.Sockets;
import io.quorate.transport.netty.tls.TlsLayer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeaksFail.class)
class DialerTest {
  private final NetworkThread network = new NetworkThread("test");
  private final NetworkSettings settings = Untimed.settings("cluster");
  private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();

  @AfterEach
  void close() {
    network.shutdown();
  }

  @Test
  @DisplayName("an attempt ends if resolving the host name throws an Error")
  void reportsErrorsOfResolver() throws Exception {
    NameResolver failing = host -> {
      throw new OutOfMemoryError("on purpose");
    };
    dial(network.bootstrap(settings), failing, Runnable::run, "b.example:1");
    assertThat(next(outcomes)).isEqualTo("failed: cannot resolve b.example: on purpose");
  }

  @Test
  @DisplayName("an attempt ends if resolving throws an exception whose message cannot be read")
  void reportsUnprintableExceptions() throws Exception {
    NameResolver failing = host -> {
      throw new Unprintable();
    };
    dial(network.bootstrap(settings), failing, Runnable::run, "b.example:1");
    assertThat(next(outcomes)).isEqualTo("failed: cannot resolve b.example: Unprintable");
  }

  @Test
  @DisplayName("an attempt ends if there is no thread to resolve the host name")
  void reportsMissingThreads() throws Exception {
    Executor failing = task -> {
      throw new OutOfMemoryError("unable to create native thread");
    };
    dial(network.bootstrap(settings), NameResolver.SYSTEM, failing, "b.example:1");
    assertThat(next(outcomes))
        .isEqualTo("failed: cannot resolve b.example: unable to create native thread");
  }

  @Test
  @DisplayName("reports on its event loop that there is no file descriptor for a connection")
  void staysOnItsLoop() throws Exception {
    ChannelFactory<Channel> failing = () -> {
      throw new ChannelException("too many open files");
    };
    Bootstrap bootstrap = new Bootstrap().group(network.loop()).channelFactory(failing);
    dial(bootstrap, NameResolver.SYSTEM, Runnable::run, "127.0.0.1:1");
    assertThat(next(outcomes)).isEqualTo("failed: too many open files");
  }

  /** If a system has no room for another connection, it silently drops the first packet. */
  @Test
  @DisplayName("tells a refused connection from a timeout, whatever the name of the host is")
  void knowsRefusals() {
    assertThat(ConnectFailures.isPortClosed(new ConnectException("Connection refused")))
        .isTrue();
    assertThat(ConnectFailures.isPortClosed(new ConnectException("Connection timed out")))
        .isFalse();
    assertThat(ConnectFailures.isPortClosed(new IOException("refused"))).isFalse();
    ConnectException withAddress = new ConnectException("Connection timed out: refused.example:1");
    withAddress.initCause(new ConnectException("Connection timed out"));
    assertThat(ConnectFailures.isPortClosed(withAddress)).isFalse();
  }

  @Test
  @DisplayName("a timeout of the operating system means that the server does not answer")
  void knowsTimeoutsOfTheSystem() {
    assertThat(ConnectFailures.describe(new ConnectException("Connection timed out"))
            .cause())
        .isEqualTo(Cause.TIMEOUT);
    assertThat(ConnectFailures.describe(new IOException("No route to host")).cause())
        .isEqualTo(Cause.OTHER);
  }

  @Test
  @DisplayName("recognizes a refusal in the language of the system")
  @EnabledOnOs(OS.LINUX)
  void knowsTranslatedRefusals() {
    String german = "Verbindungsaufbau abgelehnt";
    assertThat(ConnectFailures.isPortClosed(new ConnectException(german), () -> german))
        .isTrue();
    assertThat(ConnectFailures.isPortClosed(new ConnectException("Zeit abgelaufen"), () -> german))
        .isFalse();
    assertThat(ConnectFailures.isPortClosed(new ConnectException(german), () -> ""))
        .isFalse();
    assertThat(ConnectFailures.localRefusal()).isNotEmpty();
  }

  @Test
  @DisplayName("tries the addresses of a name that follow a silent one, and names each failure")
  @EnabledOnOs(OS.LINUX) // Other systems have only one loopback address.
  @SuppressWarnings("try") // The silent server ends early.
  void triesAllAddresses() throws Exception {
    InetAddress second = InetAddress.getByName("127.0.0.2");
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket rude = new ServerSocket(silent.getLocalPort(), 1, second)) {
      List<Socket> others = fill(silent);
      int port = silent.getLocalPort();
      NameResolver names = host -> List.of(silent.getInetAddress(), second);
      dial(network.bootstrap(settings), names, Runnable::run, "all.example:" + port);

      try (RawEnd end = RawEnd.accept(rude)) {
        assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
        silent.close();
      }
      assertThat(next(outcomes))
          .isEqualTo("failed: 127.0.0.1:" + port + " refuses connections; 127.0.0.2:" + port
              + ": closed by the other end");
      for (Socket other : others) {
        other.close();
      }
    }
  }

  @Test
  @DisplayName("opens a further connection if the first packet is lost, and keeps the first one")
  void opensFurtherConnections() throws Exception {
    BlockingQueue<Channel> opened = new LinkedBlockingQueue<>();
    ChannelFactory<Channel> recording = () -> {
      Channel channel =
          Sockets.BEST == Sockets.EPOLL ? new EpollSocketChannel() : new NioSocketChannel();
      opened.add(channel);
      return channel;
    };
    Bootstrap bootstrap = new Bootstrap().group(network.loop()).channelFactory(recording);
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<Socket> others = fill(server);
      dial(
          bootstrap,
          NameResolver.SYSTEM,
          Runnable::run,
          RawEnd.addressOf(server).toString());
      Channel first = next(opened);
      Channel second = next(opened);
      next(opened);
      assertThat(first.isOpen()).as("the first connection is still open").isTrue();
      assertThat(second.isOpen())
          .as("the third connection replaces the second one")
          .isFalse();
      for (Socket other : others) {
        server.accept().close();
        other.close();
      }
      try (RawEnd end = RawEnd.accept(server)) {
        assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
      }
      assertThat(next(outcomes)).isEqualTo("failed: closed by the other end");
      assertThat(outcomes).isEmpty();
    }
  }

  /** Connects until the server's system accepts no more connections, and returns them. */
  private static List<Socket> fill(ServerSocket server) throws IOException {
    List<Socket> connected = new ArrayList<>();
    while (true) {
      Socket socket = new Socket();
      try {
        socket.connect(server.getLocalSocketAddress(), 100);
        connected.add(socket);
      } catch (SocketTimeoutException _) {
        socket.close();
        return connected;
      }
    }
  }

  private void dial(Bootstrap bootstrap, NameResolver names, Executor resolver, String address) {

    NetworkSettings resolving =
        Untimed.settings("cluster", builder -> builder.nameResolver = names);
    Dialer dialer = new Dialer(network, bootstrap, resolving, resolver, TlsLayer.NONE);
    network
        .loop()
        .execute(() -> dialer.dial(
            NodeAddress.of(address), new CallingEnd.Client("cluster"), new Recording()));
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(30, TimeUnit.SECONDS);
    assertThat(next).as("the next one within 30 s").isNotNull();
    return next;
  }

  private final class Recording implements Dialer.Attempt {
    @Override
    public void established(Connection connection) {
      add("established");
    }

    @Override
    public void refused(Refusal refusal) {
      add("refused");
    }

    @Override
    public void failed(DialFailure why) {
      add("failed: " + why);
    }

    @Override
    public void lost(String why) {
      add("lost: " + why);
    }

    private void add(String outcome) {
      outcomes.add(network.loop().inEventLoop() ? outcome : outcome + " on another thread");
    }
  }
}
