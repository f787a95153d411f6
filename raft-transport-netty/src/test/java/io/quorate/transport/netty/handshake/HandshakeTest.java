// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.RefusalCode;
import io.quorate.transport.netty.proto.Welcome;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeaksFail.class)
class HandshakeTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final String CLUSTER = "cluster";

  private static final Duration SHORT = Duration.ofMillis(50);

  private final Recorder recorderOfB = new Recorder();
  private NettyTransport b;

  @BeforeEach
  void startB() throws IOException {
    b = Untimed.transport(CLUSTER, B)
        .listen("127.0.0.1:0")
        .clients("127.0.0.1:0")
        .peer(A, FreePorts.next())
        .listener(recorderOfB)
        .build();
    b.start(recorderOfB);
  }

  @AfterEach
  void closeB() {
    b.close();
  }

  @Test
  @DisplayName("M39: refuses a server of another cluster, and each end reports it once")
  void refusesOtherCluster() throws Exception {
    String explanation = "node b belongs to another cluster";
    Recorder recorder = new Recorder();
    try (NettyTransport a = connect("other", A, B, RawEnd.addressOf(b), recorder)) {
      assertThat(recorder.nextEvent()).isEqualTo("refused b WRONG_CLUSTER: " + explanation);
      assertThat(recorderOfB.nextEvent())
          .isEqualTo("refused a (127.0.0.1) WRONG_CLUSTER: " + explanation
              + ": this end expects cluster \"cluster\", and the other end \"other\"");
      // The next attempts are refused too. The refusal at a second address shows that they have
      // happened.
      a.setPeers(Map.of(B, RawEnd.addressOf(b), C, RawEnd.addressOf(b)));
      assertThat(recorder.nextEvent()).startsWith("refused c WRONG_CLUSTER");
      assertThat(recorder.otherEvents()).isEmpty();
      assertThat(recorderOfB.otherEvents()).isEmpty();
    }
  }

  @Test
  @DisplayName("text from strangers reaches the log and the listener as one printable line")
  void printsNoControlCharacters() throws Exception {
    String unprintable = "a\u009b\u2028\u2029\u202e\u0085\u001b\nb";
    assertThat(answerTo(hello().setClusterId(unprintable)))
        .isEqualTo(RefusalCode.REFUSAL_CODE_WRONG_CLUSTER);
    assertThat(recorderOfB.nextEvent()).endsWith("and the other end \"a???????b\"");

    Recorder recorder = new Recorder();
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = connect(CLUSTER, A, C, RawEnd.addressOf(server), recorder);
        RawEnd end = RawEnd.accept(server)) {
      end.send(
          FrameType.REFUSAL, Refusal.newBuilder().setExplanation(unprintable).build());
      assertThat(recorder.nextEvent()).isEqualTo("refused c OTHER: a???????b");
      assertThat(a.peers()).containsOnlyKeys(C);
    }
  }

  @Test
  @DisplayName("refuses a caller that expects another node")
  void refusesMistakenIdentity() throws Exception {
    Recorder recorder = new Recorder();
    try (NettyTransport a = connect(CLUSTER, A, C, RawEnd.addressOf(b), recorder)) {
      assertThat(a.self()).isEqualTo(A);
      assertThat(recorder.nextEvent())
          .isEqualTo("refused c UNEXPECTED_NODE: the caller expected node c and found node b");
      assertThat(recorderOfB.nextEvent()).startsWith("refused a (127.0.0.1) UNEXPECTED_NODE");
    }
  }

  @Test
  @DisplayName("refuses a caller without a node id, or with the id of this server")
  void refusesUnknownNode() throws Exception {
    for (Lane lane : new Lane[] {Lane.LANE_CONSENSUS, Lane.LANE_BULK}) {
      assertThat(answerTo(hello().setLane(lane).clearNodeId()))
          .isEqualTo(RefusalCode.REFUSAL_CODE_UNKNOWN_NODE);
      assertThat(answerTo(hello().setLane(lane).setNodeId("b")))
          .isEqualTo(RefusalCode.REFUSAL_CODE_UNKNOWN_NODE);
    }
  }

  @Test
  @DisplayName("refuses a server that does not name the node that it expects")
  void refusesAimlessNode() throws Exception {
    assertThat(answerTo(hello().clearExpectedNodeId()))
        .isEqualTo(RefusalCode.REFUSAL_CODE_UNEXPECTED_NODE);
  }

  @Test
  @DisplayName("refuses a caller that only supports other versions of the protocol")
  void refusesOtherVersions() throws Exception {
    assertThat(answerTo(hello().setMinVersion(7).setMaxVersion(8)))
        .isEqualTo(RefusalCode.REFUSAL_CODE_VERSION_MISMATCH);
    assertThat(recorderOfB.nextEvent())
        .isEqualTo("refused a (127.0.0.1) VERSION_MISMATCH: node b supports versions 5 to 6"
            + " of the protocol, and the caller 7 to 8");
  }

  @Test
  @DisplayName("chooses the newest version that both ends support")
  void agreesOnVersion() throws Exception {
    try (RawEnd end = RawEnd.connect(b.localAddress())) {
      Frame welcome = end.enter(hello().setMinVersion(1).setMaxVersion(9));
      assertThat(welcome.header(Welcome.parser()).getVersion()).isEqualTo(6);
    }
    try (RawEnd end = RawEnd.connect(b.localAddress())) {
      Frame welcome = end.enter(hello().setMinVersion(4).setMaxVersion(5));
      assertThat(welcome.header(Welcome.parser()).getVersion()).isEqualTo(5);
    }
  }

  @Test
  @DisplayName("refuses lanes that it does not serve")
  void refusesUnservedLanes() throws Exception {
    for (Lane lane : new Lane[] {Lane.LANE_CLIENT, Lane.LANE_UNSPECIFIED}) {
      assertThat(answerTo(hello().setLane(lane))).isEqualTo(RefusalCode.REFUSAL_CODE_NOT_SERVED);
    }
  }

  @Test
  @DisplayName("refuses, as the caller, a server that answers with another node id")
  void refusesWrongWelcome() throws Exception {
    Recorder recorder = new Recorder();
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = connect(CLUSTER, A, C, RawEnd.addressOf(server), recorder);
        RawEnd end = RawEnd.accept(server)) {
      assertThat(end.read().header(Hello.parser()).getNodeId())
          .isEqualTo(a.self().value());
      end.send(FrameType.CHALLENGE, Challenge.newBuilder().setNodeId("b").build());
      Refusal refusal = end.read().header(Refusal.parser());
      assertThat(refusal.getCode()).isEqualTo(RefusalCode.REFUSAL_CODE_UNEXPECTED_NODE);
      assertThat(recorder.nextEvent()).startsWith("refused c UNEXPECTED_NODE");
    }
  }

  @Test
  @DisplayName("closes a connection on which there is no handshake in time")
  void hangsUpOnSilence() throws Exception {
    try (NettyTransport c =
        Untimed.transport(CLUSTER, C).handshakeTimeout(SHORT).build()) {
      c.start(new Recorder());
      try (RawEnd silent = RawEnd.connect(c.localAddress())) {
        assertThat(silent.isClosedByOther()).isTrue();
      }
    }
  }

  @Test
  @DisplayName("closes a connection with an invalid handshake at once")
  void hangsUp() throws Exception {
    try (RawEnd wrongMagic = RawEnd.connect(b.localAddress());
        RawEnd hasty = RawEnd.connect(b.localAddress());
        RawEnd noisy = RawEnd.connect(b.localAddress());
        RawEnd lost = RawEnd.connect(b.localAddress());
        RawEnd large = RawEnd.connect(b.localAddress())) {
      wrongMagic.sayHello(hello().setMagic(1));
      hasty.send(FrameType.PING, Hello.getDefaultInstance());
      noisy.send("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      lost.sayHello(hello().setAddress("nowhere"));
      large.sayHello(hello().setClusterId("x".repeat(Frame.MAX_HANDSHAKE_BYTES)));
      for (RawEnd end : new RawEnd[] {wrongMagic, hasty, noisy, lost, large}) {
        assertThat(end.isClosedByOther()).isTrue();
      }
    }
  }

  @Test
  @DisplayName("tries again if nobody answers the handshake")
  void retriesAfterSilence() throws Exception {
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .peer(C, RawEnd.addressOf(server))
            .handshakeTimeout(SHORT)
            .build()) {
      a.start(new Recorder());
      try (RawEnd first = RawEnd.accept(server);
          RawEnd second = RawEnd.accept(server)) {
        assertThat(first.read().type()).isEqualTo(FrameType.HELLO);
        assertThat(first.isClosedByOther()).isTrue();
        assertThat(second.read().header(Hello.parser()).getNodeId()).isEqualTo(A.value());
      }
    }
  }

  private static Hello.Builder hello() {
    return RawEnd.hello(CLUSTER, A, B);
  }

  private RefusalCode answerTo(Hello.Builder hello) throws IOException {
    try (RawEnd end = RawEnd.connect(b.localAddress())) {
      end.sayHello(hello);
      RefusalCode code = end.read().header(Refusal.parser()).getCode();
      assertThat(end.isClosedByOther()).isTrue();
      return code;
    }
  }

  private static NettyTransport connect(
      String cluster, NodeId self, NodeId sought, NodeAddress address, Recorder recorder)
      throws IOException {
    NettyTransport transport = Untimed.transport(cluster, self)
        .listen("127.0.0.1:0")
        .peer(sought, address)
        .listener(recorder)
        .build();
    transport.start(recorder);
    return transport;
  }
}
