// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.message.types.ServerHeartbeat;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.GroupIntroduction;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Servers A and B have several groups, whose clusters have different secrets. */
@Tag("slow")
@ExtendWith(LeaksFail.class)
class ManyGroupsTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";
  private static final GroupId NEW = new GroupId(1);
  private static final GroupId OLD = new GroupId(7);

  private final Recorder recorderOfA = new Recorder();
  private final Recorder recorderOfB = new Recorder();

  @Test
  @DisplayName("two servers find the only group that they have in common")
  void findsCommonGroup() throws Exception {
    NodeAddress addressOfB = FreePorts.next();
    try (NettyTransport a = transport(A, B, addressOfB, recorderOfA);
        NettyTransport b = transport(B, A, FreePorts.next(), recorderOfB, addressOfB)) {
      for (int group = 0; group < 10; group++) {
        a.update(new GroupId(group), member(A, group));
      }
      // Server b does not have the first groups, and its last one belongs to another cluster.
      b.update(OLD, member(B, OLD.value()));
      b.update(new GroupId(9), member(B, 99));
      a.start(recorderOfA);
      b.start(recorderOfB);
      while (!recorderOfA.nextEvent().equals("connected b")) {
        // The group of the other cluster may be refused first.
      }
      a.send(List.of(message(A, B, new GroupId(9)), message(A, B, NEW), message(A, B, OLD)));
      assertThat(recorderOfB.nextMessage()).isEqualTo(message(A, B, OLD));
    }
  }

  @Test
  @DisplayName("a server tells the secret of a group only to servers that have proved another one")
  void keepsNumbersSecret() throws Exception {
    NetworkSettings settings = Untimed.settings(CLUSTER, builder -> {
      builder.listener = recorderOfA;
      builder.proofTimeout = Duration.ofMillis(50);
    });
    try (ServerSocket addressOfB = RawEnd.listen();
        NettyTransport a =
            new NettyTransport(A, Map.of(B, RawEnd.addressOf(addressOfB)), settings)) {
      a.update(NEW, firstVoter(A));
      a.update(OLD, new ClusterView(A, new ClusterNumber(1, 2), 0, voters(A)));
      a.start(recorderOfA);
      try (RawEnd b = RawEnd.accept(addressOfB)) {
        assertThat(b.read().type()).isEqualTo(FrameType.HELLO);
        b.sayWelcome(CLUSTER, B);
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        a.send(List.of(message(A, B, OLD), message(A, B, NEW)));

        Frame next = b.read();
        assertThat(next.type()).isEqualTo(FrameType.MESSAGES);
        assertThat(Wire.messages(next, A, B)).containsExactly(message(A, B, NEW));
        // The next connection could have a proof.
        assertThat(b.isClosedByOther()).isTrue();
      }
    }
  }

  @Test
  @DisplayName("without a proof, a stranger can only send messages of groups without a secret")
  void limitsStrangers() throws Exception {
    try (NettyTransport b = transport(B, A, FreePorts.next(), recorderOfB)) {
      b.update(NEW, firstVoter(B));
      b.update(OLD, member(B, 3));
      b.start(recorderOfB);
      try (RawEnd stranger = RawEnd.connect(b.localAddress())) {
        assertThat(stranger.enter(helloAbout(NEW)).type()).isEqualTo(FrameType.WELCOME);
        stranger.send(
            FrameType.GROUP,
            GroupIntroduction.newBuilder()
                .setGroup(OLD.value())
                .setClusterLow(4)
                .setKnowsReceiver(true)
                .build());
        stranger.send(Wire.encode(message(A, B, OLD)));
        stranger.send(Wire.encode(new ServerHeartbeat(
            A, B, 1, List.of(new ServerHeartbeat.Change(OLD, true)), 1, 0, 5, 0, false)));
        stranger.send(Wire.encode(message(A, B, NEW)));
        assertThat(recorderOfB.nextMessage()).isEqualTo(message(A, B, NEW));
      }
    }
  }

  @Test
  @DisplayName("without a proof, a stranger cannot replace the connection of a member")
  void keepsMembersConnected() throws Exception {
    try (NettyTransport b = transport(B, A, FreePorts.next(), recorderOfB)) {
      b.update(NEW, firstVoter(B));
      b.update(OLD, member(B, 3));
      b.start(recorderOfB);
      try (NettyTransport a = transport(A, B, RawEnd.addressOf(b), recorderOfA);
          RawEnd stranger = RawEnd.connect(b.localAddress())) {
        a.update(OLD, member(A, 3));
        a.start(recorderOfA);
        assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
        stranger.enter(helloAbout(NEW));
        assertThat(stranger.isClosedByOther()).isTrue();
        a.send(List.of(message(A, B, OLD)));
        assertThat(recorderOfB.nextMessage()).isEqualTo(message(A, B, OLD));
        assertThat(recorderOfA.otherEvents()).isEmpty();
      }
    }
  }

  /** Returns the Hello of a stranger that claims to be A. */
  private static Hello.Builder helloAbout(GroupId group) {
    Hello.Builder hello = RawEnd.hello(CLUSTER, A, B);
    hello.getIntroductionBuilder().setGroup(group.value());
    return hello;
  }

  private static ClusterConfiguration voters(NodeId... voters) {
    return ClusterConfiguration.ofVoters(List.of(voters));
  }

  /** Returns the view of a member of the cluster with this secret. */
  private static ClusterView member(NodeId self, long cluster) {
    return new ClusterView(self, new ClusterNumber(0, cluster + 1), 0, voters(A, B));
  }

  private static ClusterView firstVoter(NodeId self) {
    return new ClusterView(self, ClusterNumber.UNKNOWN, 0, voters(A, B));
  }

  private static Message message(NodeId from, NodeId to, GroupId group) {
    return new TimeoutNow(new LogId(group, Fork.NONE), from, to, 1);
  }

  private static NettyTransport transport(
      NodeId self, NodeId peer, NodeAddress address, Recorder recorder) throws IOException {
    return transport(self, peer, address, recorder, FreePorts.next());
  }

  private static NettyTransport transport(
      NodeId self, NodeId peer, NodeAddress address, Recorder recorder, NodeAddress listen) {
    return Untimed.transport(CLUSTER, self)
        .listen(listen)
        .peer(peer, address)
        .listener(recorder)
        .build();
  }
}
