// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.cluster.ClusterProof;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The first connections of a new cluster have no proof, and others replace them. */
@ExtendWith(LeaksFail.class)
class ConnectionRenewalTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";
  private static final ClusterNumber NUMBER = new ClusterNumber(1, 2);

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
      b.update(GroupId.FIRST, viewOfB(ClusterNumber.UNKNOWN));
      b.start(recorder);
      try (RawEnd first = RawEnd.accept(addressOfA)) {
        assertThat(first.read().type()).isEqualTo(FrameType.HELLO);
        first.sayWelcome(CLUSTER, A);
        assertThat(recorder.nextEvent()).startsWith("connected");
        b.update(GroupId.FIRST, viewOfB(NUMBER));

        try (RawEnd second = RawEnd.accept(addressOfA)) {
          Hello hello = second.read().header(Hello.parser());
          b.send(List.of(vote(B, A, 1)));
          assertThat(first.readMessage(B, A)).isEqualTo(vote(B, A, 1));

          welcomeWithProof(second, hello);
          assertThat(first.isClosedByOther()).isTrue();
          b.send(List.of(vote(B, A, 2)));
          assertThat(second.readMessage(B, A)).isEqualTo(vote(B, A, 2));
        }
      }
    }
  }

  private static ClusterView viewOfB(ClusterNumber number) {
    return new ClusterView(B, number, 0, ClusterConfiguration.ofVoters(List.of(A, B)));
  }

  private static void welcomeWithProof(RawEnd end, Hello hello) throws Exception {
    Challenge.Builder challenge = Challenge.newBuilder().setNodeId(A.value());
    challenge.getIntroductionBuilder().setClusterHash(NUMBER.hash());
    challenge.setProof(ClusterProof.ofCalled(NUMBER, hello, challenge.build()));
    end.send(FrameType.CHALLENGE, challenge.build());
    assertThat(end.read().type()).isEqualTo(FrameType.PROOF);
    end.sayWelcomeToClient(CLUSTER, A);
  }
}
