// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static io.quorate.transport.netty.fixtures.Messages.append;
import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.fixtures.Views;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.MessageHeader;
import io.quorate.transport.netty.proto.Ping;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.settings.NameResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeaksFail.class)
@Tag("slow")
class NettyTransportTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";

  private final Recorder recorderOfA = new Recorder();
  private final Recorder recorderOfB = new Recorder();

  @Test
  @DisplayName("names the address that is not available")
  void namesTakenAddress() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .listen("127.0.0.1:" + taken.getLocalPort())
            .build()) {
      assertThatThrownBy(() -> a.start(recorderOfA))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("cannot listen on 127.0.0.1:" + taken.getLocalPort());
    }
  }

  @Test
  @DisplayName("reports when a peer connects and disconnects")
  void tellsOfPeers() throws Exception {
    NodeAddress addressOfB = FreePorts.next();
    try (NettyTransport a = start(A, FreePorts.next(), B, addressOfB, recorderOfA)) {
      try (NettyTransport b = start(B, addressOfB, A, RawEnd.addressOf(a), recorderOfB)) {
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        assertThat(recorderOfB.nextEvent()).isEqualTo("connected a");
        assertThat(b.self()).isEqualTo(B);
      }
      assertThat(recorderOfA.nextEvent()).isEqualTo("disconnected b: closed by the other end");
    }
  }

  @Test
  @DisplayName("follows a peer to its new address, and still receives messages from a former peer")
  void followsPeers() throws Exception {
    try (NettyTransport a = start(A, FreePorts.next(), B, FreePorts.next(), recorderOfA);
        NettyTransport b = start(B, FreePorts.next(), A, RawEnd.addressOf(a), recorderOfB)) {
      assertThat(recorderOfB.nextEvent()).isEqualTo("connected a");

      a.setPeers(Map.of(A, RawEnd.addressOf(a), B, RawEnd.addressOf(b)));
      assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
      assertThat(a.peers()).containsOnlyKeys(B);

      a.setPeers(Map.of());
      assertThat(recorderOfA.nextEvent()).isEqualTo("disconnected b: the node is no longer a peer");
      Message heard = vote(B, A, 5);
      b.send(List.of(heard));
      assertThat(recorderOfA.nextMessage()).isEqualTo(heard);
      assertThat(recorderOfA.otherEvents()).isEmpty();
    }
  }

  @Test
  @DisplayName("finds a peer that has moved at the address that the application has given")
  void findsMovedPeer() throws Exception {
    NodeAddress addressOfB = FreePorts.next();
    try (NettyTransport a = Untimed.transport(CLUSTER, A)
            .listen("127.0.0.1:0")
            .peer(B, addressOfB)
            .listener(recorderOfA)
            .build();
        NettyTransport b = start(B, addressOfB, A, FreePorts.next(), recorderOfB)) {
      a.update(GroupId.FIRST, Views.of(A, Map.of(A, "", B, FreePorts.next().toString())));
      a.start(recorderOfA);
      assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
      assertThat(b.self()).isEqualTo(B);
    }
  }

  @Test
  @DisplayName("resolves the host name of a peer again for each connection")
  void resolvesAgain() throws Exception {
    BlockingQueue<String> lookups = new LinkedBlockingQueue<>();
    NameResolver names = host -> {
      lookups.add(host);
      if (lookups.size() == 1) {
        throw new UnknownHostException(host);
      }
      return List.of(InetAddress.getLoopbackAddress());
    };
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .listen("127.0.0.1:0")
            .peer(B, new NodeAddress("b.example", server.getLocalPort()))
            .nameResolver(names)
            .build()) {
      a.start(recorderOfA);
      for (int connections = 1; connections <= 3; connections++) {
        RawEnd.accept(server).close();
        assertThat(lookups).hasSizeGreaterThan(connections).containsOnly("b.example");
      }
    }
  }

  @Test
  @DisplayName("tries again after an Error while it resolved the host name of a peer")
  void goesOnAfterErrors() throws Exception {
    AtomicInteger lookups = new AtomicInteger();
    NameResolver names = host -> {
      if (lookups.incrementAndGet() == 1) {
        throw new OutOfMemoryError("on purpose");
      }
      return List.of(InetAddress.getLoopbackAddress());
    };
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .listen("127.0.0.1:0")
            .peer(B, new NodeAddress("b.example", server.getLocalPort()))
            .nameResolver(names)
            .build()) {
      a.start(recorderOfA);
      try (RawEnd end = RawEnd.accept(server)) {
        assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
      }
    }
  }

  @Test
  @DisplayName("drops a message that does not fit into a frame, and sends the next one")
  void dropsTooLarge() throws Exception {
    NodeAddress addressOfB = FreePorts.next();
    try (NettyTransport a = start(A, FreePorts.next(), B, addressOfB, recorderOfA);
        NettyTransport b = start(B, addressOfB, A, RawEnd.addressOf(a), recorderOfB)) {
      assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
      a.send(List.of(append(A, B, Frame.MAX_BYTES), vote(A, B, 2)));
      // Until the dropped message has left the queue, there is no room for another large one.
      assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 2));
      a.send(List.of(append(A, B, (int) a.maxEntryBytes()), vote(A, B, 1)));
      assertThat(recorderOfB.nextMessage()).isEqualTo(append(A, B, (int) a.maxEntryBytes()));
      assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 1));
      assertThat(b.maxEntryBytes()).isEqualTo(a.maxEntryBytes());
    }
  }

  @Test
  @DisplayName("does not take a connection for dead while a large frame arrives slowly")
  void answersWhileFrameArrives() throws Exception {
    try (NettyTransport b = serverWithShortTimeout();
        RawEnd end = RawEnd.connect(b.localAddress())) {
      byte[] frame = Wire.encode(append(A, B, 100));
      enterWith(end, Arrays.copyOf(frame, frame.length - 1));
      assertThat(end.read().type()).isEqualTo(FrameType.PONG);
    }
  }

  @Test
  @DisplayName("closes a connection on which nothing arrives, and opens another one")
  void givesUpTheDead() throws Exception {
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .listen("127.0.0.1:0")
            .peer(B, RawEnd.addressOf(server))
            .deadAfter(Duration.ofMillis(200))
            .listener(recorderOfA)
            .build()) {
      a.start(recorderOfA);
      try (RawEnd dead = RawEnd.accept(server)) {
        assertThat(dead.read().type()).isEqualTo(FrameType.HELLO);
        dead.sayWelcome(CLUSTER, B);
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        assertThat(dead.read().type()).isEqualTo(FrameType.PING);
        assertThat(recorderOfA.nextEvent()).isEqualTo("disconnected b: nothing arrived for 200 ms");
      }
      try (RawEnd next = RawEnd.accept(server)) {
        assertThat(next.read().type()).isEqualTo(FrameType.HELLO);
      }
    }
  }

  @Test
  @DisplayName("answers pings, and disconnects a server that becomes silent")
  void expectsSignsOfLife() throws Exception {
    try (NettyTransport b = serverWithShortTimeout();
        RawEnd end = RawEnd.connect(b.localAddress())) {
      enterWith(end, Wire.encode(FrameType.PING, Ping.getDefaultInstance()));
      assertThat(end.read().type()).isEqualTo(FrameType.PONG);
      assertThat(end.isClosedByOther()).isTrue();
    }
  }

  @Test
  @DisplayName("receives only from the newest connection of a server")
  void newestConnectionCounts() throws Exception {
    try (NettyTransport b = start(B, FreePorts.next(), A, FreePorts.next(), recorderOfB);
        RawEnd older = connectedNode(b);
        RawEnd newer = connectedNode(b)) {
      assertThat(older.isClosedByOther()).isTrue();
      newer.send(Wire.encode(vote(A, B, 7)));
      assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 7));
    }
  }

  @Test
  @DisplayName("accepts no messages from a client, even if it claims to be a server")
  void tellsClientsFromNodes() throws Exception {
    NodeId stranger = NodeId.of("stranger");
    try (NettyTransport b = Untimed.transport(CLUSTER, B).listen("127.0.0.1:0").build();
        RawEnd end = startAndConnect(b)) {
      assertThat(end.enter(RawEnd.hello(CLUSTER, stranger, B).setLane(Lane.LANE_CLIENT))
              .type())
          .isEqualTo(FrameType.WELCOME);
      end.send(Wire.encode(vote(A, B, 1)));
      end.send(FrameType.REQUEST, RequestHeader.newBuilder().setId(1).build());
      assertThat(end.read().type()).isEqualTo(FrameType.RESPONSE);
      assertThat(recorderOfB.messages()).isEmpty();
    }
  }

  private RawEnd startAndConnect(NettyTransport b) throws IOException {
    b.start(recorderOfB);
    return RawEnd.connect(b.localAddress());
  }

  @Test
  @DisplayName("skips unknown messages and frames")
  void skipsTheUnknown() throws Exception {
    try (NettyTransport b = start(B, FreePorts.next(), A, FreePorts.next(), recorderOfB);
        RawEnd end = connectedNode(b)) {
      end.send(FrameType.OLD_MESSAGE, MessageHeader.getDefaultInstance());
      end.send(FrameType.OLD_MESSAGE, MessageHeader.newBuilder().setGroup(-1).build());
      end.send(Wire.encode(
          FrameType.MESSAGES, Batch.HEADER, new BytesPayload(Bytes.wrap(new byte[] {0, 0, 0, 1, 99
          }))));
      end.send(FrameType.RESPONSE, Hello.getDefaultInstance());
      end.send(Wire.encode(vote(A, B, 1)));
      assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 1));
    }
  }

  @Test
  @DisplayName("closes a connection after a damaged frame, and accepts a new one")
  void survivesDamage() throws Exception {
    try (NettyTransport b = start(B, FreePorts.next(), A, FreePorts.next(), recorderOfB)) {
      byte[] damaged = Wire.encode(append(A, B, 100));
      damaged[damaged.length - 1] ^= 1;
      try (RawEnd end = connectedNode(b)) {
        end.send(damaged);
        assertThat(end.isClosedByOther()).isTrue();
      }
      try (RawEnd end = connectedNode(b)) {
        end.send(Wire.encode(vote(A, B, 1)));
        assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 1));
      }
    }
  }

  @Test
  @DisplayName("continues after an exception of a receiver or a listener")
  void survivesCallers() throws Exception {
    NodeAddress addressOfB = FreePorts.next();
    Recorder recorder = new Recorder();
    TransportListener failing = new TransportListener() {
      @Override
      public void connected(NodeId node, NodeAddress address) {
        recorder.connected(node, address);
        throw new IllegalStateException("on purpose");
      }
    };
    try (NettyTransport a = Untimed.transport(CLUSTER, A)
            .listen("127.0.0.1:0")
            .peer(B, addressOfB)
            .listener(failing)
            .build();
        NettyTransport b = Untimed.transport(CLUSTER, B)
            .listen(addressOfB)
            .peer(A, FreePorts.next())
            .build()) {
      b.start(message -> {
        recorderOfB.receive(message);
        throw new IllegalStateException("on purpose");
      });
      a.start(recorderOfA);
      assertThat(recorder.nextEvent()).isEqualTo("connected b");
      a.send(List.of(vote(A, B, 1)));
      assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 1));
      a.send(List.of(vote(A, B, 2)));
      assertThat(recorderOfB.nextMessage()).isEqualTo(vote(A, B, 2));
    }
  }

  @Test
  @DisplayName("refuses to send a message in the name of another server")
  void refusesForeignSender() {
    try (NettyTransport b = Untimed.transport(CLUSTER, B).build()) {
      assertThatThrownBy(() -> b.send(List.of(vote(A, B, 1))))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  private static NettyTransport start(
      NodeId self, NodeAddress listen, NodeId peer, NodeAddress address, Recorder recorder)
      throws IOException {
    NettyTransport transport = Untimed.transport(CLUSTER, self)
        .listen(listen)
        .peer(peer, address)
        .listener(recorder)
        .build();
    transport.start(recorder);
    return transport;
  }

  /** Starts B, which disconnects others after half a second of silence. */
  private NettyTransport serverWithShortTimeout() throws IOException {
    NettyTransport b =
        Untimed.transport(CLUSTER, B).deadAfter(Duration.ofMillis(500)).build();
    b.start(recorderOfB);
    return b;
  }

  /** Sends these bytes together with the end of a handshake, so that no pause comes between. */
  private static void enterWith(RawEnd end, byte[] first) throws IOException {
    end.sayHello(RawEnd.hello(CLUSTER, A, B));
    assertThat(end.read().type()).isEqualTo(FrameType.CHALLENGE);
    byte[] proof = Wire.encode(FrameType.PROOF, Proof.getDefaultInstance());
    end.send(
        ByteBuffer.allocate(proof.length + first.length).put(proof).put(first).array());
    assertThat(end.read().type()).isEqualTo(FrameType.WELCOME);
  }

  /** Connects to B as server A. */
  private static RawEnd connectedNode(NettyTransport b) throws IOException {
    RawEnd end = RawEnd.connect(b.localAddress());
    assertThat(end.enter(RawEnd.hello(CLUSTER, A, B)).type()).isEqualTo(FrameType.WELCOME);
    return end;
  }
}
