// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.handshake.HandshakeAcceptor.CallingNode;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.GroupIntroduction;
import io.quorate.transport.netty.proto.Lane;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeaksFail.class)
class AcceptedGroupsTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  @Test
  @Tag("slow")
  @DisplayName("a connection remembers nothing about groups that the receiver does not have")
  void forgetsUnknownGroups() {
    LocalEnd local = RawEnd.localEnd("cluster", viewOfB(1));
    EmbeddedChannel channel = new EmbeddedChannel();
    GroupView own = local.clusters().commonWith(A, null);
    AcceptedGroups groups = new AcceptedGroups(
        new Connection(channel), new CallingNode(A, Lane.LANE_CONSENSUS, null, own, true), local);
    for (int group = 1; group <= 10_000; group++) {
      groups.introduce(GroupIntroduction.newBuilder().setGroup(group).build());
      assertThat(groups.hears(new GroupId(group))).isFalse();
    }
    assertThat(groups.size()).isZero();
    for (int group = 1; group <= 10_000; group++) {
      local.clusters().update(new GroupId(group), viewOfB(group));
      assertThat(groups.hears(new GroupId(group))).isFalse();
      local.clusters().remove(new GroupId(group));
    }
    assertThat(groups.size()).isLessThan(100);
    channel.finishAndReleaseAll();
  }

  private static ClusterView viewOfB(long cluster) {
    return new ClusterView(
        B, new ClusterNumber(0, cluster), 0, ClusterConfiguration.ofVoters(List.of(A, B)));
  }
}
