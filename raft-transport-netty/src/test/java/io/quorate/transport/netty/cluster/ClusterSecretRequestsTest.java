// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.proto.ClusterTold;
import io.quorate.transport.netty.proto.Introduction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClusterSecretRequestsTest {
  @Test
  @DisplayName(
      "a stranger who asks in the name of all members does not displace a member's question")
  void keepsQuestions() {
    List<NodeId> members = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      members.add(NodeId.of("n" + i));
    }
    NodeId joining = members.get(0);
    GroupView own = new GroupView(
        GroupId.FIRST,
        new ClusterView(
            members.get(1), new ClusterNumber(1, 2), 0, ClusterConfiguration.ofVoters(members)),
        false);
    ClusterSecretRequests secretRequests = new ClusterSecretRequests(members::contains);
    ByteString question = ClusterSecretRequests.random();
    secretRequests.note(own, joining, "10.0.0.1", question);
    for (int i = 0; i < 10; i++) {
      members.forEach(
          node -> secretRequests.note(own, node, "10.0.0.66", ClusterSecretRequests.random()));
    }

    List<ByteString> answered = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      ClusterTold told = Objects.requireNonNull(secretRequests.answerTo(joining, own));
      answered.add(told.getQuestion());
    }
    assertThat(answered).contains(question);
  }

  @Test
  @DisplayName("an answer to an earlier process proves the secret, but teaches none")
  void answerToEarlierQuestion() {
    NodeId self = NodeId.of("restarted");
    ClusterConfiguration members = ClusterConfiguration.ofVoters(List.of(self));
    ClusterNumber secret = new ClusterNumber(1, 2);
    GroupView started =
        new GroupView(GroupId.FIRST, new ClusterView(self, secret, 0, members), false);
    GroupView starting = new GroupView(
        GroupId.FIRST, new ClusterView(self, ClusterNumber.UNKNOWN, 0, members), false);
    ClusterSecretRequests secretRequests = new ClusterSecretRequests(members::isMember);
    Introduction member = Introduction.getDefaultInstance();
    ClusterTold.Builder told =
        ClusterTold.newBuilder().setHigh(1).setLow(2).setQuestion(ClusterSecretRequests.random());

    assertThat(secretRequests.takenFrom(member, starting, told.build())).isNull();
    assertThat(secretRequests.takenFrom(member, started, told.build())).isEqualTo(secret);
    assertThat(secretRequests.takenFrom(member, started, told.setLow(3).build()))
        .isNull();
  }

  @Test
  @DisplayName("a new server may ask about any group, and learns only the secret of its own")
  void questionAboutAnotherGroup() {
    NodeId self = NodeId.of("old");
    NodeId joining = NodeId.of("new");
    GroupView without = view(1, self, List.of(self));
    GroupView with = view(2, self, List.of(self, joining));
    ClusterSecretRequests secretRequests = new ClusterSecretRequests(joining::equals);

    secretRequests.note(without, joining, "10.0.0.1", ClusterSecretRequests.random());

    assertThat(secretRequests.answerTo(joining, without)).isNull();
    assertThat(secretRequests.answerTo(joining, with)).isNotNull();
  }

  private static GroupView view(long group, NodeId self, List<NodeId> voters) {
    ClusterNumber secret = new ClusterNumber(1, group);
    return new GroupView(
        new GroupId(group),
        new ClusterView(self, secret, 0, ClusterConfiguration.ofVoters(voters)),
        false);
  }
}
