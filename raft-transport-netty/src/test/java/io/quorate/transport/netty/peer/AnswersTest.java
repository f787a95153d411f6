// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.fixtures.Views;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Hello;
import java.io.EOFException;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Server B has no peers, like a server that waits to be added. */
@ExtendWith(LeaksFail.class)
class AnswersTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";

  private final Recorder recorderOfA = new Recorder();
  private final Recorder recorderOfB = new Recorder();
  private NettyTransport b;

  @BeforeEach
  void startB() throws IOException {
    b = Untimed.transport(CLUSTER, B)
        .listen("127.0.0.1:0")
        .listener(recorderOfB)
        .build();
    b.start(recorderOfB);
  }

  @AfterEach
  void closeB() {
    b.close();
  }

  @Test
  @DisplayName("answers a server that is not a peer, also if that server listens on all addresses")
  void answersStranger() throws Exception {
    for (String listen : new String[] {"127.0.0.1:0", "0.0.0.0:0"}) {
      try (NettyTransport a = Untimed.transport(CLUSTER, A)
          .listen(listen)
          .peer(B, RawEnd.addressOf(b))
          .listener(recorderOfA)
          .build()) {
        a.start(recorderOfA);
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        a.send(List.of(vote(A, B, 1)));
        assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 1));
        // Send the answer only once, because it waits for its connection.
        b.send(List.of(vote(B, A, 2)));
        assertThat(recorderOfA.nextMessage()).isEqualTo(vote(B, A, 2));
        assertThat(recorderOfB.nextEvent()).isEqualTo("connected a");
      }
      assertThat(recorderOfB.nextEvent()).startsWith("disconnected a");
      assertThat(recorderOfA.nextEvent()).startsWith("disconnected b");
    }
  }

  @Test
  @DisplayName("answers at the address that a connected server has told")
  void believesAdvertisedAddress() throws Exception {
    try (ServerSocket server = RawEnd.listen()) {
      RawEnd caller = connectAsA(RawEnd.addressOf(server));
      b.send(List.of(vote(B, A, 1)));
      try (RawEnd answered = acceptFromB(server)) {
        assertThat(answered.readMessage(B, A)).isEqualTo(vote(B, A, 1));
        assertThat(recorderOfB.nextEvent()).isEqualTo("connected a");
        caller.close();
        assertThat(answered.isClosedByOther()).isTrue();
        assertThat(recorderOfB.nextEvent())
            .isEqualTo("disconnected a: the node has disconnected from this one");
      }
    }
  }

  @Test
  @DisplayName("tells other servers the advertised address")
  void advertises() throws Exception {
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .listen("127.0.0.1:0")
            .advertise("a.example:7000")
            .peer(B, RawEnd.addressOf(server))
            .build()) {
      a.start(recorderOfA);
      try (RawEnd end = RawEnd.accept(server)) {
        assertThat(end.read().header(Hello.parser()).getAddress()).isEqualTo("a.example:7000");
      }
    }
  }

  @Test
  @DisplayName("prefers the configured address of a member to the one that the member has told")
  void configurationGoesFirst() throws Exception {
    try (ServerSocket said = RawEnd.listen();
        ServerSocket stated = RawEnd.listen();
        RawEnd caller = connectAsA(RawEnd.addressOf(said))) {
      b.send(List.of(vote(B, A, 1)));
      try (RawEnd answered = acceptFromB(said)) {
        b.update(GroupId.FIRST, Views.of(B, Map.of(A, RawEnd.addressOf(stated).toString(), B, "")));
        assertThat(answered.isClosedByOther()).isTrue();
      }
      try (RawEnd moved = acceptFromB(stated)) {
        // Server A is no longer a member. B ends its link, but still receives and answers messages.
        b.update(GroupId.FIRST, Views.of(B, Map.of(B, "")));
        assertThat(moved.isClosedByOther()).isTrue();
      }
      caller.send(Wire.encode(vote(A, B, 3)));
      assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 3));
      b.send(List.of(vote(B, A, 4)));
      assertThat(nextMessageAt(said)).isEqualTo(vote(B, A, 4));
    }
  }

  /** Skips attempts that B has given up. If an address answers late, B tries the next one too. */
  private static Message nextMessageAt(ServerSocket server) throws IOException {
    try (RawEnd end = acceptFromB(server)) {
      return end.readMessage(B, A);
    } catch (EOFException _) {
      return nextMessageAt(server);
    }
  }

  private RawEnd connectAsA(NodeAddress address) throws IOException {
    RawEnd end = RawEnd.connect(b.localAddress());
    assertThat(end.enter(RawEnd.hello(CLUSTER, A, B).setAddress(address.toString()))
            .type())
        .isEqualTo(FrameType.WELCOME);
    // Wait until B has noted the address of A. Before that, it would drop messages to A.
    end.send(Wire.encode(vote(A, B, 0)));
    try {
      assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 0));
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
    return end;
  }

  private static RawEnd acceptFromB(ServerSocket server) throws IOException {
    RawEnd end = RawEnd.accept(server);
    assertThat(end.read().header(Hello.parser()).getNodeId()).isEqualTo("b");
    end.sayWelcome(CLUSTER, A);
    return end;
  }
}
