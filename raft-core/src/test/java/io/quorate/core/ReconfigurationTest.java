// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.Reconfiguration.Impossible;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Form;
import io.quorate.model.MembershipChange.Procedure;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every change of every configuration of up to four servers: M2, M17, M18, M19. */
class ReconfigurationTest {
  private static final List<NodeId> NODES =
      List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"), NodeId.of("d"));

  /** The role of a server in a configuration. */
  private enum Part {
    NO_MEMBER,
    LEARNER,
    VOTER
  }

  private static List<Procedure> procedures() {
    return List.of(
        MembershipChange.NONE.procedure(),
        MembershipChange.NONE.stayJoint().procedure(),
        MembershipChange.NONE.simple().procedure(),
        MembershipChange.NONE.joint().procedure(),
        MembershipChange.NONE.joint().stayJoint().procedure());
  }

  @ParameterizedTest
  @MethodSource("procedures")
  @DisplayName("a change reaches its target, and quorums before and after each step overlap")
  void everyChange(Procedure procedure) throws Impossible {
    int refused = 0;
    int made = 0;
    for (Part[] before : parts()) {
      ClusterConfiguration now = configuration(before);
      if (now.voters().isEmpty()) {
        continue;
      }
      for (Part[] after : parts()) {
        MembershipChange change = change(before, after);
        ClusterConfiguration wanted = configuration(after);
        if (wanted.voters().isEmpty()) {
          assertThatThrownBy(() -> Reconfiguration.target(now, change))
              .isInstanceOf(Impossible.class);
          refused++;
          continue;
        }
        ClusterConfiguration target = Reconfiguration.target(now, change);
        assertThat(target).isEqualTo(wanted);
        made += checkSteps(now, target, procedure);
      }
    }
    assertThat(refused).isPositive();
    assertThat(made).isGreaterThan(1000);
  }

  /** Checks each step of the change. Returns 1, or 0 if the procedure does not allow the change. */
  private static int checkSteps(
      ClusterConfiguration now, ClusterConfiguration target, Procedure procedure)
      throws Impossible {
    TreeSet<NodeId> kept = new TreeSet<>(now.voters());
    kept.retainAll(target.voters());
    boolean oneDiffers = now.voters().size() + target.voters().size() - 2 * kept.size() <= 1;
    if (procedure.form() == Form.SIMPLE && !oneDiffers) {
      assertThatThrownBy(() -> Reconfiguration.enter(now, target, procedure))
          .isInstanceOf(Impossible.class);
      return 0;
    }
    ClusterConfiguration first = Reconfiguration.enter(now, target, procedure);
    assertThat(first.isJoint()).isEqualTo(procedure.form() == Form.JOINT || !oneDiffers);
    assertQuorumsOverlap(now, first);
    if (!first.isJoint()) {
      assertThat(first).isEqualTo(target);
      return 1;
    }
    assertThat(first.voters()).isEqualTo(target.voters());
    assertThat(first.outgoingVoters()).isEqualTo(now.voters());
    assertThat(first.autoLeave()).isEqualTo(!procedure.staysJoint());
    assertThat(Reconfiguration.leave(first)).isEqualTo(target);
    assertQuorumsOverlap(first, target);
    // Learners of the target are already members of the joint configuration.
    for (NodeId node : target.learners()) {
      assertThat(first.isMember(node)).isTrue();
    }
    return 1;
  }

  /** Checks that each quorum of one configuration shares a server with each quorum of the other. */
  private static void assertQuorumsOverlap(ClusterConfiguration one, ClusterConfiguration other) {
    for (int members = 0; members < 1 << NODES.size(); members++) {
      List<NodeId> these = subset(members);
      List<NodeId> others = subset(~members);
      boolean separate = isQuorum(one, these) && isQuorum(other, others);
      assertThat(separate)
          .as("quorum %s of %s and quorum %s of %s", these, one, others, other)
          .isFalse();
    }
  }

  private static boolean isQuorum(ClusterConfiguration configuration, List<NodeId> nodes) {
    return Quorum.vote(configuration, nodes::contains, node -> false) == Quorum.Vote.WON;
  }

  private static List<NodeId> subset(int members) {
    List<NodeId> subset = new ArrayList<>();
    for (int i = 0; i < NODES.size(); i++) {
      if ((members >> i & 1) == 1) {
        subset.add(NODES.get(i));
      }
    }
    return subset;
  }

  private static List<Part[]> parts() {
    List<Part[]> all = new ArrayList<>();
    for (int i = 0; i < 81; i++) {
      Part[] parts = new Part[4];
      for (int node = 0, rest = i; node < 4; node++, rest /= 3) {
        parts[node] = Part.values()[rest % 3];
      }
      all.add(parts);
    }
    return all;
  }

  private static ClusterConfiguration configuration(Part[] parts) {
    return new ClusterConfiguration(
        nodesWith(parts, Part.VOTER), List.of(), nodesWith(parts, Part.LEARNER), List.of());
  }

  private static List<NodeId> nodesWith(Part[] parts, Part part) {
    return NODES.stream().filter(node -> parts[NODES.indexOf(node)] == part).toList();
  }

  private static MembershipChange change(Part[] before, Part[] after) {
    MembershipChange change = MembershipChange.NONE;
    for (int i = 0; i < 4; i++) {
      NodeId node = NODES.get(i);
      if (before[i] != after[i]) {
        change = switch (after[i]) {
          case NO_MEMBER -> change.remove(node);
          case LEARNER -> before[i] == Part.VOTER ? change.demote(node) : change.addLearner(node);
          case VOTER -> before[i] == Part.LEARNER ? change.promote(node) : change.addVoter(node);
        };
      }
    }
    return change;
  }

  @Test
  @DisplayName("a change sets the addresses of voters and learners, and refuses those of others")
  void addresses() throws Impossible {
    NodeId a = NODES.get(0);
    NodeId b = NODES.get(1);
    ClusterConfiguration now =
        new ClusterConfiguration(List.of(a), List.of(), List.of(b), List.of());
    MembershipChange moved = MembershipChange.NONE.address(a, "host:1").address(b, "host:2");

    ClusterConfiguration target = Reconfiguration.target(now, moved);
    assertThat(target.member(a).address()).isEqualTo("host:1");
    assertThat(target.member(b).address()).isEqualTo("host:2");

    ClusterConfiguration without =
        new ClusterConfiguration(List.of(a), List.of(), List.of(), List.of());
    assertThatThrownBy(() -> Reconfiguration.target(without, moved)).isInstanceOf(Impossible.class);
    // The removal of a member also removes its address.
    ClusterConfiguration after = Reconfiguration.target(target, MembershipChange.NONE.remove(b));
    assertThat(after.details()).containsOnlyKeys(a);
  }

  @Test
  @DisplayName("a change names each server once, and promotes or demotes only members")
  void contradictions() {
    NodeId a = NODES.get(0);
    NodeId b = NODES.get(1);
    ClusterConfiguration now = ClusterConfiguration.ofVoters(List.of(a));
    for (MembershipChange change : List.of(
        MembershipChange.NONE.addVoter(b).addLearner(b),
        MembershipChange.NONE.demote(a).remove(a),
        MembershipChange.NONE.promote(b),
        MembershipChange.NONE.demote(b))) {
      assertThatThrownBy(() -> Reconfiguration.target(now, change)).isInstanceOf(Impossible.class);
    }
  }
}
