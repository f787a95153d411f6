// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.settings.NameResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;

/** Server A has a link to B, whose process ends or only loses its connections. */
@ExtendWith(LeaksFail.class)
@Tag("slow")
class ProcessEndedTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";

  private final Recorder recorder = new Recorder();
  private final BlockingQueue<NodeId> ended = new LinkedBlockingQueue<>();

  @Test
  @DisplayName("reports an ended process again and again, until it is connected again")
  void reportsEndedProcess() throws Exception {
    NodeAddress addressOfB = FreePorts.next();
    try (NettyTransport a = startA(addressOfB, NameResolver.SYSTEM)) {
      for (int lives = 0; lives < 2; lives++) {
        try (NettyTransport b = Untimed.transport(CLUSTER, B).listen(addressOfB).build()) {
          b.start(message -> {});
          assertThat(recorder.nextEvent()).isEqualTo("connected b");
          ended.clear();
        }
        for (int reports = 0; reports < 3; reports++) {
          assertThat(ended.poll(30, TimeUnit.SECONDS)).isEqualTo(B);
        }
        assertThat(recorder.nextEvent()).startsWith("disconnected b");
      }
      assertThat(a.self()).isEqualTo(A);
    }
  }

  @Test
  @DisplayName("reports nothing if connections are reset while the process runs, and connects"
      + " again without a storm of connections")
  void survivesResets() throws Exception {
    int resets = 40;
    long start = System.nanoTime();
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = startA(RawEnd.addressOf(server), NameResolver.SYSTEM)) {
      for (int i = 0; i < resets; i++) {
        RawEnd end = RawEnd.accept(server);
        assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
        end.sayWelcome(CLUSTER, B);
        assertThat(recorder.nextEvent()).isEqualTo("connected b");
        end.reset();
        assertThat(recorder.nextEvent()).startsWith("disconnected b");
      }
      assertThat(ended).isEmpty();
      assertThat(a.self()).isEqualTo(A);
    }
    // Most of the pauses last at least 25 ms.
    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isGreaterThan(Duration.ofMillis(20L * resets));
  }

  @Test
  @DisplayName("reports nothing about a server to which it was never connected")
  void ignoresUnknownProcesses() throws Exception {
    CountDownLatch attempts = new CountDownLatch(5);
    NameResolver names = host -> {
      attempts.countDown();
      return List.of(InetAddress.getLoopbackAddress());
    };
    NodeAddress unused = new NodeAddress("b.example", FreePorts.next().port());
    try (NettyTransport a = startA(unused, names)) {
      assertThat(attempts.await(30, TimeUnit.SECONDS)).isTrue();
      assertThat(ended).isEmpty();
      assertThat(a.self()).isEqualTo(A);
    }
  }

  @Test
  @DisplayName(
      "finds a server behind a closed port and another server, and reports only its own end")
  @EnabledOnOs(OS.LINUX) // Other systems have only one loopback address.
  void findsTheServerAmongSeveralAddresses() throws Exception {
    int port = FreePorts.next().port();
    List<InetAddress> hosts = List.of(
        InetAddress.getLoopbackAddress(),
        InetAddress.getByName("127.0.0.2"),
        InetAddress.getByName("127.0.0.3"));
    try (NettyTransport c =
        Untimed.transport(CLUSTER, NodeId.of("c")).listen("127.0.0.2:" + port).build()) {
      c.start(message -> {});
      try (NettyTransport a = startA(new NodeAddress("all.example", port), host -> hosts)) {
        try (NettyTransport b =
            Untimed.transport(CLUSTER, B).listen("127.0.0.3:" + port).build()) {
          b.start(message -> {});
          // Until B listens, the refusal of C is reported.
          String event = recorder.nextEvent();
          while (!event.equals("connected b")) {
            assertThat(event).startsWith("refused");
            event = recorder.nextEvent();
          }
          assertThat(ended).isEmpty();
        }
        assertThat(ended.poll(30, TimeUnit.SECONDS)).isEqualTo(B);
        assertThat(a.self()).isEqualTo(A);
      }
    }
  }

  private NettyTransport startA(NodeAddress addressOfB, NameResolver names) throws IOException {
    NettyTransport a = Untimed.transport(CLUSTER, A)
        .peer(B, addressOfB)
        .nameResolver(names)
        .listener(recorder)
        .build();
    a.start(new Transport.Receiver() {
      @Override
      public void receive(Message message) {}

      @Override
      public void processEnded(NodeId server) {
        ended.add(server);
      }
    });
    return a;
  }
}
