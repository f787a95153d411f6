// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.KeepAlive;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Ping;
import io.quorate.transport.netty.proto.Pong;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.RefusalCode;
import io.quorate.transport.netty.proto.RequestHeader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Servers and clients that follow the protocol, but try to use up resources. */
@ExtendWith(LeaksFail.class)
@Tag("slow")
class HostileCallersTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";
  private static final int MAX_CONNECTIONS = 12;
  private static final int MAX_CLIENTS = 9;

  /** Number of bytes that is much larger than the buffers of both sockets. */
  private static final int FLOOD_BYTES = 64 << 20;

  private final Recorder recorder =
      new Recorder((request, role, responder) -> responder.accept(Bytes.wrap(new byte[100_000])));
  private final List<RawEnd> ends = new ArrayList<>();
  private NettyTransport b;

  @BeforeEach
  void startB() throws IOException {
    startB(Untimed.NEVER);
  }

  private void startB(Duration deadAfter) throws IOException {
    b = Untimed.transport(CLUSTER, B)
        .maxConnections(MAX_CONNECTIONS)
        .deadAfter(deadAfter)
        .listener(recorder)
        .build();
    b.start(recorder);
  }

  @AfterEach
  void close() throws IOException {
    for (RawEnd end : ends) {
      end.close();
    }
    b.close();
  }

  @Test
  @DisplayName("answers many pings with one pong, and sends none if the other end does not read")
  void answersFewPings() {
    EmbeddedChannel channel = new EmbeddedChannel();
    Connection connection = new Connection(channel);
    channel
        .pipeline()
        .addLast(
            KeepAlive.answeringServer(connection, Duration.ofHours(1), Pong::getDefaultInstance));
    byte[] pings = repeated(Wire.encode(FrameType.PING, Ping.getDefaultInstance()));
    channel.writeInbound(Unpooled.copiedBuffer(pings));
    assertThat(channel.outboundMessages()).hasSize(1);

    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    channel.writeInbound(Unpooled.copiedBuffer(pings));
    assertThat(channel.outboundMessages()).hasSize(1);
    channel.finishAndReleaseAll();
  }

  @Test
  @DisplayName("stops reading from a client that does not read its answers, and disconnects it")
  void cutsOffWhoReadsNoAnswers() throws IOException {
    b.close();
    startB(Duration.ofMillis(500));
    RawEnd client = client();
    byte[] requests = repeated(Wire.encode(FrameType.REQUEST, RequestHeader.getDefaultInstance()));
    assertThatThrownBy(() -> {
          for (int sent = 0; sent < FLOOD_BYTES; sent += requests.length) {
            client.send(requests);
          }
        })
        .isInstanceOf(IOException.class);
  }

  private static byte[] repeated(byte[] frame) {
    byte[][] frames = Collections.nCopies(1000, frame).toArray(byte[][]::new);
    return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(frames));
  }

  @Test
  @DisplayName("neither silent strangers nor clients can lock out a member")
  void membersAlwaysGetIn() throws Exception {
    for (int i = 0; i < 3 * MAX_CONNECTIONS; i++) {
      end();
    }
    for (int i = 0; i < MAX_CLIENTS; i++) {
      client();
    }
    RawEnd refused = end();
    refused.sayHello(RawEnd.clientHello(CLUSTER));
    assertThat(refused.read().header(Refusal.parser()).getCode())
        .isEqualTo(RefusalCode.REFUSAL_CODE_NOT_SERVED);
    for (int i = 0; i < 3 * MAX_CONNECTIONS; i++) {
      end();
    }

    try (NettyTransport a = Untimed.transport(CLUSTER, A)
        .peer(B, RawEnd.addressOf(b))
        .listener(recorder)
        .build()) {
      a.start(message -> {});
      while (!recorder.nextEvent().equals("connected b")) {
        // The refused client is reported first.
      }
      Message message = vote(A, B, 1);
      a.send(List.of(message));
      assertThat(recorder.nextMessage()).isEqualTo(message);
    }
  }

  @Test
  @DisplayName("frames behind a refused handshake do not use up the place of a client")
  void refusedCallersTakeNoPlace() throws IOException {
    byte[] refused = Wire.encode(FrameType.HELLO, RawEnd.clientHello("other").build());
    byte[] accepted = Wire.encode(FrameType.HELLO, RawEnd.clientHello(CLUSTER).build());
    for (int i = 0; i < MAX_CLIENTS; i++) {
      RawEnd end = end();
      end.send(ByteBufUtil.getBytes(Unpooled.wrappedBuffer(refused, accepted)));
      assertThat(end.isClosedByOther()).isTrue();
    }
    client();
  }

  @Test
  @DisplayName("refused strangers cause at most one log line and one event a second")
  void limitsLogLines() throws IOException {
    long start = System.nanoTime();
    int strangers = 200;
    for (int i = 0; i < strangers; i++) {
      try (RawEnd end = RawEnd.connect(b.localAddress())) {
        end.sayHello(RawEnd.hello("other " + i, NodeId.of("n" + i), B));
        assertThat(end.read().type()).isEqualTo(FrameType.REFUSAL);
      }
    }
    long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
    b.close();
    assertThat(recorder.otherEvents()).hasSizeLessThanOrEqualTo((int) seconds + 2);
  }

  @Test
  @DisplayName("listens on loopback by default")
  void listensOnLoopback() {
    assertThat(b.localAddress().getAddress().isLoopbackAddress()).isTrue();
    assertThat(b.clientAddress()).isEqualTo(b.localAddress());
  }

  @Test
  @DisplayName("serves clients only at their own address, if there is one")
  void separatesClients() throws Exception {
    try (NettyTransport node =
        Untimed.transport(CLUSTER, A).clients("127.0.0.1:0").build()) {

      node.start(message -> {});
      RawEnd atServers = RawEnd.connect(node.localAddress());
      ends.add(atServers);
      atServers.sayHello(RawEnd.clientHello(CLUSTER));
      assertThat(atServers.read().type()).isEqualTo(FrameType.REFUSAL);

      RawEnd server = RawEnd.connect(node.clientAddress());
      ends.add(server);
      assertThat(server.enter(RawEnd.hello(CLUSTER, B, A)).type()).isEqualTo(FrameType.REFUSAL);

      RawEnd client = RawEnd.connect(node.clientAddress());
      ends.add(client);
      client.sayHello(RawEnd.clientHello(CLUSTER));
      assertThat(client.read().type()).isEqualTo(FrameType.WELCOME);
    }
  }

  private RawEnd end() throws IOException {
    RawEnd end = RawEnd.connect(b.localAddress());
    ends.add(end);
    return end;
  }

  private RawEnd client() throws IOException {
    RawEnd client = end();
    client.sayHello(RawEnd.clientHello(CLUSTER));
    assertThat(client.read().type()).isEqualTo(FrameType.WELCOME);
    return client;
  }
}
