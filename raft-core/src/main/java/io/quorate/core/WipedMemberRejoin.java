// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.CatchUp;
import io.quorate.core.progress.Progress;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.internal.DiskOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Gives members that have lost their disks their places back, if they were started with seeds. No
 * operator is needed for that.
 *
 * <p>For a voter, the leader makes two changes, and each one must be committed:
 *
 * <ol>
 *   <li>The voter becomes a learner on any disk. From then on, nobody counts the votes of its old
 *       disk, which may still exist somewhere.
 *   <li>When the learner has caught up with the log, it becomes a voter on its new disk. Its
 *       release must support the version of the commands.
 * </ol>
 *
 * <p>A learner counts in no quorum, so the leader only writes its new disk into the configuration.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
record WipedMemberRejoin(NodeState state, LeaderLog leaderLog, MemberDetails details) {
  /** Returns whether this learner was a voter, and becomes one again when it has the log. */
  static boolean isReturning(ClusterConfiguration configuration, NodeId node) {
    return configuration.learners().contains(node)
        && configuration.member(node).diskId() == Member.RETURNING;
  }

  /** Takes the next step for one member, unless another change is under way. */
  void flush(Leader leader) {
    if (leader.change != null || !details.mayCorrect()) {
      return;
    }
    ClusterConfiguration now = state.configuration();
    for (Progress follower : leader.followers) {
      long disk = follower.disk.id();
      if (isReturning(now, follower.id)) {
        if (disk != 0
            && !follower.disk.isLost()
            && Membership.supportsVersion(now, follower.id)
            && hasCaughtUp(leader, follower)) {
          leader.returning.remove(follower.id);
          leaderLog.append(leader, withVoter(now, follower.id, disk));
          return;
        }
      } else if (!now.acceptsDisk(follower.id, disk) && DiskOrigin.of(disk) == DiskOrigin.SEEDS) {
        leaderLog.append(
            leader,
            now.isVoter(follower.id)
                ? withLearner(now, follower.id)
                : withDisk(now, follower.id, disk));
        return;
      }
    }
  }

  /**
   * Returns whether the learner has the log, or follows closely. Under load, it never has the
   * newest entry.
   */
  private boolean hasCaughtUp(Leader leader, Progress follower) {
    long last = state.log.lastIndex();
    CatchUp catchUp = leader.returning.computeIfAbsent(
        follower.id, learner -> new CatchUp(learner, last, state.now));
    catchUp.onMatch(follower.matchIndex(), last, state.now, state.options.electionTimeout());
    return catchUp.isDone();
  }

  private static ClusterConfiguration withLearner(ClusterConfiguration now, NodeId node) {
    List<NodeId> voters = new ArrayList<>(now.voters());
    voters.remove(node);
    List<NodeId> learners = new ArrayList<>(now.learners());
    learners.add(node);
    // The server may have returned with another release, so it must announce its version again.
    Member returning = now.member(node).withDiskId(Member.RETURNING).withVersion(0);
    return with(now, voters, learners, node, returning);
  }

  private static ClusterConfiguration withDisk(ClusterConfiguration now, NodeId node, long disk) {
    Member returned = now.member(node).withDiskId(disk).withVersion(0);
    return with(now, now.voters(), now.learners(), node, returned);
  }

  private static ClusterConfiguration withVoter(ClusterConfiguration now, NodeId node, long disk) {
    List<NodeId> voters = new ArrayList<>(now.voters());
    voters.add(node);
    List<NodeId> learners = new ArrayList<>(now.learners());
    learners.remove(node);
    return with(now, voters, learners, node, now.member(node).withDiskId(disk));
  }

  private static ClusterConfiguration with(
      ClusterConfiguration now,
      List<NodeId> voters,
      List<NodeId> learners,
      NodeId node,
      Member member) {
    NavigableMap<NodeId, Member> members = new TreeMap<>(now.details());
    members.put(node, member);
    return new ClusterConfiguration(
        voters, List.of(), learners, List.of(), true, members, now.cluster(), now.version());
  }
}
