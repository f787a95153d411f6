// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.OngoingMembershipChange.Stage;
import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.progress.Progress;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Facts that a leader learns by itself and writes into the configuration: the number of the
 * cluster, the disks of its members, and what the members announce.
 */
record MemberDetails(NodeState state, LeaderLog leaderLog) {
  /**
   * Learns the number of the cluster from a committed configuration. Before the commit, another
   * leader may still replace the number by its own.
   */
  void learnCluster() {
    if (!state.cluster.isKnown() && !state.isForming()) {
      onClusterTold(state.committedConfiguration().cluster());
    }
  }

  void onClusterTold(ClusterNumber cluster) {
    if (!state.cluster.isKnown() && cluster.isKnown()) {
      state.cluster = cluster;
      state.outbox.add(new Effect.ClusterKnown(cluster));
    }
  }

  /**
   * Writes what a member has announced into the configuration. New voters may announce something
   * while they catch up, because the configuration is settled then.
   */
  void onAnnounced(Input.Announced announced) {
    if (!(state.role instanceof Leader leader)) {
      return;
    }
    leader.unwrittenWitnesses.remove(announced.member());
    if (mayCorrect() && (leader.change == null || leader.change.stage == Stage.CATCHING_UP)) {
      ClusterConfiguration now = state.configuration();
      ClusterConfiguration next = now.with(announced.member(), announced.announcement());
      if (!next.equals(now)) {
        leaderLog.append(leader, next);
      }
    } else if (announced.announcement().version() == Member.EVERY_VERSION) {
      leader.unwrittenWitnesses.put(announced.member(), announced.announcement());
      leader.unwrittenWitnesses.keySet().retainAll(state.configuration().members());
    }
  }

  /**
   * Raises the version of the commands by itself, once all members support a later one. A witness
   * leaves that to the next leader, because it cannot know whether its setting is meant for the
   * state machine of this group.
   */
  void raiseVersion(Leader leader) {
    ClusterConfiguration now = state.configuration();
    int limit = state.options.raiseVersion() ? Integer.MAX_VALUE : state.options.baseVersion();
    if (limit > now.version() && !state.options.witness() && mayCorrect()) {
      int supported = now.members().stream()
          .map(now::member)
          .filter(member -> !member.isWitness())
          .mapToInt(Member::version)
          .min()
          .orElse(0);
      if (supported > now.version()) {
        leaderLog.append(leader, now.withVersion(Math.min(supported, limit)));
      }
    }
  }

  /** Writes the disk ids that members have reported into the configuration. */
  void learnDiskIds(Leader leader) {
    if (!mayCorrect()) {
      return;
    }
    ClusterConfiguration known = withDiskIds(leader, state.configuration());
    if (!known.equals(state.configuration())) {
      leaderLog.append(leader, known);
    }
  }

  /** Returns whether the leader may correct the details of the same members now. */
  boolean mayCorrect() {
    return leaderLog.mayAppend()
        && state.isConfigurationCommitted()
        && state.hasCommittedInTerm()
        && !state.configuration().isJoint();
  }

  /**
   * Returns whether this leader is the first of a new cluster, whose number is not in the log yet.
   */
  boolean lacksNumber() {
    return state.newCluster.isKnown() && !state.configuration().cluster().isKnown();
  }

  /**
   * Returns a configuration with the disk ids that members have reported. If a member returns on a
   * new disk, its id must wait until the member is a voter. Until then, the configuration says that
   * the member returns.
   */
  ClusterConfiguration withDiskIds(Leader leader, ClusterConfiguration now) {
    NavigableMap<NodeId, Long> diskIds = new TreeMap<>();
    for (NodeId node : now.members()) {
      Progress follower = leader.reliable(node);
      long diskId =
          node.equals(state.self) ? state.diskId : follower == null ? 0 : follower.disk.id();
      if (!now.member(node).isDiskKnown()
          && !WipedMemberRejoin.isReturning(now, node)
          && diskId != 0) {
        diskIds.put(node, diskId);
      }
    }
    return diskIds.isEmpty() ? now : Reconfiguration.withDiskIds(now, diskIds);
  }
}
