// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.message.Message;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.cluster.ClusterProof;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Ping;
import io.quorate.transport.netty.proto.Proof;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first connections of a new cluster have no proof, and others replace them. */
@ExtendWith(LeaksFail.class)
@Tag("slow")
class ConnectionRenewalTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";
  private static final ClusterNumber SECRET = new ClusterNumber(1, 2);

  @Test
  @DisplayName("a connection without a proof carries messages until one with a proof is open")
  void oldConnectionServesMeanwhile() throws Exception {
    Recorder recorder = new Recorder();
    try (ServerSocket addressOfA = RawEnd.listen();
        NettyTransport b = NettyTransport.builder(CLUSTER, B)
            .listen("127.0.0.1:0")
            .peer(A, RawEnd.addressOf(addressOfA))
            .listener(recorder)
            .deadAfter(Duration.ofHours(1))
            .handshakeTimeout(Duration.ofHours(1))
            .build()) {
      b.update(GroupId.FIRST, viewOf(B, ClusterNumber.UNKNOWN));
      b.start(recorder);
      try (RawEnd first = RawEnd.accept(addressOfA)) {
        assertThat(first.read().type()).isEqualTo(FrameType.HELLO);
        first.sayWelcome(CLUSTER, A);
        assertThat(recorder.nextEvent()).startsWith("connected");
        b.update(GroupId.FIRST, viewOf(B, SECRET));

        try (RawEnd second = RawEnd.accept(addressOfA)) {
          Hello hello = second.read().header(Hello.parser());
          b.send(List.of(vote(B, A, 1)));
          assertThat(first.readMessage(B, A)).isEqualTo(vote(B, A, 1));

          welcomeWithProof(second, hello);
          assertThat(first.read().type()).isEqualTo(FrameType.LAST);
          b.send(List.of(vote(B, A, 2)));
          assertThat(second.readMessage(B, A)).isEqualTo(vote(B, A, 2));
        }
      }
    }
  }

  @Test
  @DisplayName("the change of the connection loses no message, and keeps their order")
  void nothingIsLost() throws Exception {
    try (Pair pair = new Pair()) {
      pair.update(SECRET);
      List<Message> sent = new ArrayList<>();
      Await.until(() -> {
        boolean isRenewed =
            pair.atB.otherEvents().stream().anyMatch(event -> event.startsWith("connected"));
        sent.add(vote(B, A, sent.size() + 1));
        pair.b.send(List.of(sent.getLast()));
        return isRenewed;
      });
      for (Message message : sent) {
        assertThat(pair.atA.nextMessage()).isEqualTo(message);
      }
    }
  }

  @Test
  @DisplayName("the first message of a group with a secret waits for a connection with a proof")
  void groupThatWasNotIntroduced() throws Exception {
    try (Pair pair = new Pair()) {
      pair.update(SECRET);
      GroupId other = new GroupId(7);
      pair.a.update(other, viewOf(A, SECRET));
      pair.b.update(other, viewOf(B, SECRET));
      Message message = new TimeoutNow(new LogId(other, LogId.FIRST.fork()), B, A, 1);
      pair.b.send(List.of(message));
      assertThat(pair.atA.nextMessage()).isEqualTo(message);
    }
  }

  @ParameterizedTest
  @CsvSource({"true,false", "false,false", "true,true"})
  @DisplayName("the newer connection is read when the older one has ended or fallen silent")
  void newerConnectionWaits(boolean ends, boolean hasTls, @TempDir Path files) throws Exception {
    Authority authority = hasTls ? new Authority() : null;
    var builder = Untimed.transport(CLUSTER, A).listen("127.0.0.1:0");
    if (hasTls) {
      builder.tls(authority.issue(files, A.value()));
    }
    Recorder recorder = new Recorder();
    try (NettyTransport a = builder.build()) {
      a.start(recorder);
      try (RawEnd older = connect(a, authority);
          RawEnd newer = connect(a, authority)) {
        assertThat(older.enter(RawEnd.hello(CLUSTER, B, A)).type()).isEqualTo(FrameType.WELCOME);
        newer.send(FrameType.HELLO, RawEnd.hello(CLUSTER, B, A).build());
        assertThat(newer.read().type()).isEqualTo(FrameType.CHALLENGE);
        newer.send(FrameType.PROOF, Proof.newBuilder().setHandsOver(true).build());
        assertThat(newer.read().type()).isEqualTo(FrameType.WELCOME);

        newer.send(Wire.encode(vote(B, A, 2)));
        older.send(Wire.encode(vote(B, A, 1)));
        if (ends) {
          older.send(FrameType.LAST, Ping.getDefaultInstance());
        }
        assertThat(recorder.nextMessage()).isEqualTo(vote(B, A, 1));
        assertThat(recorder.nextMessage()).isEqualTo(vote(B, A, 2));
        assertThat(older.isClosedByOther()).isTrue();
      }
    }
  }

  private static RawEnd connect(NettyTransport to, Authority authority) throws Exception {
    return authority == null
        ? RawEnd.connect(to.localAddress())
        : authority.connect(to.localAddress(), authority.certificate(30, B.value()));
  }

  /** Two servers without a secret. A handshake between them takes long enough for many messages. */
  private static final class Pair implements AutoCloseable {
    final Recorder atA = new Recorder();
    final Recorder atB = new Recorder();
    final NettyTransport a = Untimed.transport(CLUSTER, A).listen("127.0.0.1:0").build();
    final NettyTransport b;
    private final TcpProxy link;

    Pair() throws Exception {
      a.update(GroupId.FIRST, viewOf(A, ClusterNumber.UNKNOWN));
      a.start(atA);
      link = TcpProxy.to(a.localAddress().getPort()).roundTrip(Duration.ofMillis(100));
      b = Untimed.transport(CLUSTER, B)
          .listen("127.0.0.1:0")
          .peer(A, link.address())
          .listener(atB)
          .build();
      b.update(GroupId.FIRST, viewOf(B, ClusterNumber.UNKNOWN));
      b.start(atB);
      assertThat(atB.nextEvent()).startsWith("connected");
    }

    void update(ClusterNumber secret) {
      a.update(GroupId.FIRST, viewOf(A, secret));
      b.update(GroupId.FIRST, viewOf(B, secret));
    }

    @Override
    public void close() {
      b.close();
      a.close();
      link.close();
    }
  }

  private static ClusterView viewOf(NodeId self, ClusterNumber secret) {
    return new ClusterView(self, secret, 0, ClusterConfiguration.ofVoters(List.of(A, B)));
  }

  private static void welcomeWithProof(RawEnd end, Hello hello) throws Exception {
    Challenge.Builder challenge = Challenge.newBuilder().setNodeId(A.value());
    challenge.getIntroductionBuilder().setClusterHash(SECRET.hash());
    challenge.setProof(ClusterProof.ofCalled(SECRET, hello, challenge.build()));
    end.send(FrameType.CHALLENGE, challenge.build());
    assertThat(end.read().type()).isEqualTo(FrameType.PROOF);
    end.sayWelcomeToClient(CLUSTER, A);
  }
}
