// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftStatus;
import io.quorate.cli.status.SplitBrain;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import java.util.function.Predicate;

/**
 * Whether a group accepts writes. Only a server that has answered counts as working.
 *
 * @param level good, bad or unknown
 * @param reason why the level is not good, as a part of a sentence
 * @param spare number of further servers that the group can lose, whichever they are
 */
record GroupAvailability(Level level, String reason, int spare) {
  static final GroupAvailability UNSEEN = unknown("no server answers");

  /** Judges a group by the status of its leader, or of the server that knows most. */
  static GroupAvailability of(RaftStatus best, List<MemberView> members, List<Finding> findings) {
    ClusterConfiguration configuration = best.configuration();
    if (configuration.isEmpty()) {
      return down("its servers have not formed a cluster yet");
    }
    List<NodeId> working = ids(members, MemberView::isWorking);
    boolean hasQuorum = SplitBrain.isQuorum(working, configuration);
    if (best.role() != RaftRole.LEADER) {
      NodeId followed = best.leader();
      if (followed != null && ids(members, member -> member.status() == null).contains(followed)) {
        return unknown("the leader " + followed + " does not answer");
      }
      return hasQuorum ? down("it has no leader") : noQuorum(working, configuration);
    }
    if (best.diskFull()) {
      return down("the leader " + best.self() + " cannot write to its disk");
    }
    List<NodeId> stuck = ids(members, member -> member.isStuck(findings));
    if (stuck.contains(best.self())) {
      return down(
          stuck.size() == members.size()
              ? "its state machine is stuck on every server"
              : "the state machine of the leader " + best.self() + " is stuck");
    }
    if (!hasQuorum) {
      List<NodeId> possible = ids(
          members,
          member -> member.isWorking() || (member.status() == null && !member.isUnheard()));
      return SplitBrain.isQuorum(possible, configuration)
          ? unknown("no quorum answers this tool")
          : noQuorum(working, configuration);
    }
    List<NodeId> ofItsTerm = ids(
        members,
        member -> member.isWorking() && requireNonNull(member.status()).term() <= best.term());
    if (!SplitBrain.isQuorum(ofItsTerm, configuration)) {
      return down("it is electing a new leader");
    }
    List<NodeId> withState = ids(members, member -> member.isWorking() && !member.isWitness());
    int spare = Math.min(
        spareOf(configuration.voters(), working), count(configuration.allVoters(), withState) - 1);
    if (configuration.isJoint()) {
      spare = Math.min(spare, spareOf(configuration.outgoingVoters(), working));
    }
    return new GroupAvailability(Level.GOOD, "", Math.max(0, spare));
  }

  boolean isServing() {
    return level == Level.GOOD;
  }

  private static GroupAvailability noQuorum(
      List<NodeId> working, ClusterConfiguration configuration) {
    List<NodeId> voters = spareOf(configuration.voters(), working) < 0
        ? configuration.voters()
        : configuration.outgoingVoters();
    return down("a quorum needs " + (voters.size() / 2 + 1) + " of " + voters.size()
        + " voters, and it has " + count(voters, working));
  }

  private static int spareOf(List<NodeId> voters, List<NodeId> working) {
    return count(voters, working) - (voters.size() / 2 + 1);
  }

  private static int count(List<NodeId> voters, List<NodeId> among) {
    return (int) voters.stream().filter(among::contains).count();
  }

  private static List<NodeId> ids(List<MemberView> members, Predicate<MemberView> condition) {
    return members.stream().filter(condition).map(MemberView::id).toList();
  }

  private static GroupAvailability down(String reason) {
    return new GroupAvailability(Level.BAD, reason, 0);
  }

  private static GroupAvailability unknown(String reason) {
    return new GroupAvailability(Level.UNKNOWN, reason, 0);
  }
}
