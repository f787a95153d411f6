// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Proof;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Server C connects to A before A knows the secret of their new cluster, and A reaches C only after
 * that. C does not ask for the secret again, because its connection stays open.
 */
@ExtendWith(LeaksFail.class)
class EarlyQuestionTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId C = NodeId.of("c");
  private static final String CLUSTER = "cluster";
  private static final ClusterNumber SECRET = new ClusterNumber(1, 2);

  private final NettyTransport a =
      Untimed.transport(CLUSTER, A).listen("127.0.0.1:0").build();

  @BeforeEach
  void start() throws IOException {
    a.start(new Recorder());
  }

  @AfterEach
  void close() {
    a.close();
  }

  @Test
  @DisplayName("a member answers a question that came before it knew the secret")
  void answersEarlyQuestion() throws Exception {
    a.update(GroupId.FIRST, firstView(A));
    Recorder atC = new Recorder();
    try (NettyTransport c = Untimed.transport(CLUSTER, C)
        .listen("127.0.0.1:0")
        .peer(A, RawEnd.addressOf(a))
        .listener(atC)
        .build()) {
      c.update(GroupId.FIRST, firstView(C));
      c.start(atC);
      assertThat(atC.nextEvent()).isEqualTo("connected a");

      learnNumberAndCall(RawEnd.addressOf(c));
      assertThat(atC.nextToldSecret()).isEqualTo(SECRET);
      Await.value(
          () -> {
            a.send(List.of(vote(A, C, 1)));
            return atC.messages();
          },
          messages -> !messages.isEmpty());
    }
  }

  @Test
  @DisplayName("a member answers a question whose handshake began before its node started")
  void answersQuestionDuringStart() throws Exception {
    try (ServerSocket addressOfC = RawEnd.listen();
        RawEnd fromC = RawEnd.connect(a.localAddress())) {
      Hello.Builder hello = RawEnd.hello(CLUSTER, C, A);
      hello.getIntroductionBuilder().setQuestion(ClusterSecretRequests.random());
      fromC.sayHello(hello);
      assertThat(fromC.read().type()).isEqualTo(FrameType.CHALLENGE);
      a.update(GroupId.FIRST, firstView(A));
      fromC.sayProof();
      assertThat(fromC.read().type()).isEqualTo(FrameType.WELCOME);

      learnNumberAndCall(RawEnd.addressOf(addressOfC));
      try (RawEnd toC = RawEnd.accept(addressOfC)) {
        assertThat(toC.read().type()).isEqualTo(FrameType.HELLO);
        toC.send(
            FrameType.CHALLENGE, Challenge.newBuilder().setNodeId(C.value()).build());
        Frame answer = toC.read();
        assertThat(answer.type()).isEqualTo(FrameType.PROOF);
        assertThat(answer.header(Proof.parser()).getTold().getQuestion())
            .isEqualTo(hello.getIntroduction().getQuestion());
      }
    }
  }

  /** Returns a view without addresses, with which A does not call C. */
  private static ClusterView firstView(NodeId self) {
    return new ClusterView(
        self, ClusterNumber.UNKNOWN, 1, ClusterConfiguration.ofVoters(List.of(A, C)));
  }

  private void learnNumberAndCall(NodeAddress addressOfC) {
    a.update(GroupId.FIRST, new ClusterView(A, SECRET, 1, firstView(A).configuration()));
    a.setPeers(Map.of(C, addressOfC));
  }
}
