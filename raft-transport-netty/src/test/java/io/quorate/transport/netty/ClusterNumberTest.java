// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.cluster.ClusterProof;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Introduction;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Server B does not know the secret of its cluster yet, but it knows the address of A. */
@ExtendWith(LeaksFail.class)
class ClusterNumberTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId STRANGER = NodeId.of("x");
  private static final String CLUSTER = "cluster";

  private final Recorder recorder = new Recorder();
  private final ServerSocket addressOfA = RawEnd.listen();
  private final NetworkSettings settings =
      Untimed.settings(CLUSTER, builder -> builder.proofTimeout = Duration.ofMillis(50));
  private final NettyTransport b =
      new NettyTransport(B, Map.of(A, RawEnd.addressOf(addressOfA)), settings);

  ClusterNumberTest() throws IOException {}

  @BeforeEach
  void start() throws IOException {
    b.start(recorder);
  }

  @AfterEach
  void close() throws IOException {
    b.close();
    addressOfA.close();
  }

  @Test
  @DisplayName("a server sends the question for the secret only to listed servers")
  void asksOnlyListedServers() throws Exception {
    try (RawEnd toA = RawEnd.accept(addressOfA);
        ServerSocket addressOfStranger = RawEnd.listen();
        RawEnd stranger = RawEnd.connect(b.localAddress())) {
      assertThat(introduction(toA).getQuestion()).isNotEmpty();

      stranger.sayHello(RawEnd.hello(CLUSTER, STRANGER, B)
          .setAddress(RawEnd.addressOf(addressOfStranger).toString()));
      Challenge challenge = stranger.read().header(Challenge.parser());
      assertThat(challenge.getIntroduction().getQuestion()).isEmpty();

      stranger.sayProof();
      assertThat(stranger.read().type()).isEqualTo(FrameType.WELCOME);
      stranger.send(Wire.encode(vote(STRANGER, B, 1)));
      assertThat(recorder.nextMessage()).isEqualTo(vote(STRANGER, B, 1));
      b.send(List.of(vote(B, STRANGER, 1)));
      try (RawEnd answer = RawEnd.accept(addressOfStranger)) {
        assertThat(introduction(answer).getQuestion()).isEmpty();
      }
    }
  }

  @Test
  @DisplayName("after a server has learned the secret, it closes all connections without a proof")
  void renewsConnections() throws Exception {
    try (RawEnd toA = RawEnd.accept(addressOfA);
        RawEnd fromA = RawEnd.connect(b.localAddress())) {
      assertThat(introduction(toA).getClusterHash()).isZero();
      toA.sayWelcome(CLUSTER, A);
      assertThat(fromA.enter(RawEnd.hello(CLUSTER, A, B)).type()).isEqualTo(FrameType.WELCOME);

      ClusterNumber secret = new ClusterNumber(1, 2);
      b.update(
          GroupId.FIRST,
          new ClusterView(B, secret, 0, ClusterConfiguration.ofVoters(List.of(A, B))));
      assertThat(fromA.isClosedByOther()).isTrue();
      assertThat(toA.isClosedByOther()).isTrue();
      try (RawEnd again = RawEnd.accept(addressOfA)) {
        assertThat(introduction(again).getClusterHash()).isEqualTo(secret.hash());
      }
    }
  }

  @Test
  @DisplayName("a server learns the secret if a member proves the one in its log")
  void learnsNumberInLog() throws Exception {
    ClusterNumber secret = new ClusterNumber(1, 2);
    ClusterConfiguration voters = ClusterConfiguration.ofVoters(List.of(A, B)).withCluster(secret);
    b.update(GroupId.FIRST, new ClusterView(B, ClusterNumber.UNKNOWN, 0, voters));
    ClusterNumber wrong = new ClusterNumber(3, 4);
    // The first connection may have begun before the update.
    for (ClusterNumber proved : List.of(wrong, wrong, secret)) {
      try (RawEnd toA = RawEnd.accept(addressOfA)) {
        Hello hello = toA.read().header(Hello.parser());
        Challenge challenge = Challenge.newBuilder()
            .setNodeId(A.value())
            .setIntroduction(Introduction.newBuilder().setClusterHash(proved.hash()))
            .build();
        toA.send(
            FrameType.CHALLENGE,
            challenge.toBuilder()
                .setProof(ClusterProof.ofCalled(proved, hello, challenge))
                .build());
        assertThat(toA.isClosedByOther()).isTrue();
      }
    }
    assertThat(recorder.nextToldSecret()).isEqualTo(secret);
  }

  @Test
  @DisplayName("a server also learns the secret if a member connects to it and proves the secret")
  void learnsNumberInLogFromCaller() throws Exception {
    ClusterNumber secret = new ClusterNumber(1, 2);
    ClusterConfiguration voters = ClusterConfiguration.ofVoters(List.of(A, B)).withCluster(secret);
    b.update(GroupId.FIRST, new ClusterView(B, ClusterNumber.UNKNOWN, 0, voters));
    // This member has not got a question from B, so it cannot tell the secret.
    try (NettyTransport a = Untimed.transport(CLUSTER, A)
        .listen("127.0.0.1:0")
        .peer(B, RawEnd.addressOf(b))
        .build()) {
      a.update(GroupId.FIRST, new ClusterView(A, secret, 0, voters));
      a.start(new Recorder());
      assertThat(recorder.nextToldSecret()).isEqualTo(secret);
    }
  }

  private static Introduction introduction(RawEnd end) throws Exception {
    return end.read().header(Hello.parser()).getIntroduction();
  }
}
