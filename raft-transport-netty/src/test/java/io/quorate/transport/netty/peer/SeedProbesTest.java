// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.message.Message;
import io.quorate.message.types.SeedReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.handshake.HandshakeAcceptor.CallingNode;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.GroupIntroduction;
import io.quorate.transport.netty.proto.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The empty seed {@code a} asks the connected server {@code b}, in virtual time. */
class SeedProbesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<Message> holds = new ArrayList<>();

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private AcceptedGroups ask(NodeId... seeds) {
    ClusterConfiguration voters = ClusterConfiguration.ofVoters(List.of(seeds));
    LocalEnd end =
        RawEnd.localEnd("cluster", new ClusterView(A, ClusterNumber.UNKNOWN, 2, voters, true));
    LocalEnd local = new LocalEnd(
        A, end.settings(), end.address(), end.clusters(), end.events(), end.callers(), holds::add);
    channel.freezeTime();
    Connection connection = new Connection(channel);
    CallingNode caller =
        new CallingNode(B, Lane.LANE_CONSENSUS, null, local.clusters().commonWith(B, null), true);
    AcceptedGroups groups = new AcceptedGroups(connection, caller, local);
    groups.onEmptySeed(GroupId.FIRST);
    return groups;
  }

  private int holdsWithin(int millis) {
    holds.clear();
    for (int passed = 0; passed < millis; passed += 50) {
      channel.advanceTimeBy(50, TimeUnit.MILLISECONDS);
      channel.runScheduledPendingTasks();
    }
    return holds.size();
  }

  @Test
  @DisplayName("a group is held until the connected server answers that it has no cluster")
  void holdsUntilDenied() {
    AcceptedGroups groups = ask(A);
    assertThat(holdsWithin(250)).isOne();
    groups.introduce(GroupIntroduction.newBuilder().setClusterLow(7).build());
    assertThat(holdsWithin(5000)).isEqualTo(5);

    groups.introduce(GroupIntroduction.getDefaultInstance());
    assertThat(holdsWithin(5000)).isZero();
    assertThat(channel.runScheduledPendingTasks()).as("time of the next task").isEqualTo(-1);
  }

  @Test
  @DisplayName("a prompt denial does not delay a new group")
  void promptDenial() {
    ask(A).introduce(GroupIntroduction.getDefaultInstance());
    assertThat(holdsWithin(5000)).isZero();
  }

  @Test
  @DisplayName("another seed holds no group, and the server learns if that seed lacks the group")
  void otherSeed() {
    AcceptedGroups groups = ask(A, B);
    assertThat(channel.outboundMessages()).as("the question").isNotEmpty();
    assertThat(holdsWithin(5000)).isZero();
    groups.introduce(
        GroupIntroduction.newBuilder().setDisk(7).setHasMembers(true).build());
    assertThat(holds).isEmpty();
    groups.introduce(GroupIntroduction.getDefaultInstance());
    assertThat(holds)
        .containsExactly(new SeedReport(LogId.FIRST, B, A, 0, ClusterConfiguration.EMPTY, false));
  }
}
