// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Server B starts again at another address. Both servers wait for ever for the answers of silent
 * machines.
 */
@ExtendWith(LeaksFail.class)
@Tag("slow")
class MovedServerTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final Recorder recorderOfA = new Recorder();
  private final Recorder recorderOfB = new Recorder();
  private final CountDownLatch processEnded = new CountDownLatch(1);

  private static ClusterView view(NodeId self, Map<NodeId, String> addresses) {
    return new ClusterView(
        self, new ClusterNumber(1, 2), 0, ClusterConfiguration.ofVoters(addresses));
  }

  private NettyTransport startA(NodeAddress addressOfB) throws IOException {
    NettyTransport a = Untimed.transport("cluster", A)
        .listen("127.0.0.1:0")
        .listener(recorderOfA)
        .build();
    a.update(GroupId.FIRST, view(A, Map.of(A, "", B, addressOfB.toString())));
    a.start(new Transport.Receiver() {
      @Override
      public void receive(Message message) {}

      @Override
      public void processEnded(NodeId server) {
        processEnded.countDown();
      }
    });
    return a;
  }

  private NettyTransport startB(NodeAddress listen, String addressOfA) throws IOException {
    NettyTransport b = Untimed.transport("cluster", B).listen(listen).build();

    b.update(GroupId.FIRST, view(B, Map.of(A, addressOfA, B, "")));
    b.start(recorderOfB);
    return b;
  }

  @Test
  @DisplayName("the others reach it although its dead machine has not closed their connections")
  void afterDeathOfMachine() throws Exception {
    NodeAddress former = FreePorts.next();
    // This process stands for the dead machine. It does not know the address of A.
    try (NettyTransport dead = startB(former, "");
        TcpProxy machine = TcpProxy.to(former.port());
        NettyTransport a = startA(NodeAddress.of(machine.address()))) {
      assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
      machine.set(TcpProxy.State.HELD);
      try (NettyTransport moved = startB(FreePorts.next(), RawEnd.addressOf(a).toString())) {
        assertThat(recorderOfA.nextEvent())
            .isEqualTo("disconnected b: the node has moved to " + RawEnd.addressOf(moved));
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        a.send(List.of(vote(A, B, 1)));
        assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 1));
        assertThat(dead.self()).isEqualTo(B);
      }
    }
  }

  @Test
  @DisplayName("the others find it at an address from the application if the former one is silent")
  void foundAtGivenAddress() throws Exception {
    try (ServerSocket former = RawEnd.listen();
        NettyTransport b = startB(FreePorts.next(), "");
        NettyTransport a = startA(RawEnd.addressOf(former))) {
      a.setPeers(Map.of(B, RawEnd.addressOf(b)));
      assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
    }
  }

  @Test
  @DisplayName("the others notice at once if its process ends at the new address")
  void endsAtNewAddress() throws Exception {
    try (ServerSocket former = RawEnd.listen(); // The former address does not answer.
        NettyTransport a = startA(RawEnd.addressOf(former))) {
      try (NettyTransport moved = startB(FreePorts.next(), RawEnd.addressOf(a).toString())) {
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        assertThat(moved.self()).isEqualTo(B);
      }
      assertThat(processEnded.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  @DisplayName("the others reach it when it returns to its former address")
  void returns() throws Exception {
    NodeAddress former = FreePorts.next();
    NodeAddress elsewhere = FreePorts.next();
    try (NettyTransport a = startA(former)) {
      String addressOfA = RawEnd.addressOf(a).toString();
      try (NettyTransport moved = startB(elsewhere, addressOfA)) {
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        assertThat(moved.self()).isEqualTo(B);
      }
      assertThat(recorderOfA.nextEvent()).startsWith("disconnected b");
      // From now on, nobody answers there.
      try (ServerSocket silent =
              new ServerSocket(elsewhere.port(), 5, InetAddress.getLoopbackAddress());
          RawEnd attempt = RawEnd.accept(silent);
          NettyTransport b = startB(former, addressOfA)) {
        assertThat(attempt.read().type()).isEqualTo(FrameType.HELLO);
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        assertThat(b.self()).isEqualTo(B);
      }
    }
  }
}
