// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ways to spread the leaders of many groups, each without any knowledge of other groups. */
public enum SpreadRule {
  ALL_VOTERS,

  /** Only the running voters with the highest priority lead. */
  BY_PRIORITY;

  /**
   * Returns the voter that should lead a group, or null if there is none.
   *
   * @param status status of the present leader
   * @param lost members that do not run the group
   */
  public @Nullable NodeId choose(GroupId group, CoreStatus status, List<NodeId> lost) {
    ClusterConfiguration members = status.configuration();
    List<NodeId> voters = candidates(members);
    if (this == BY_PRIORITY) {
      List<NodeId> running = voters.stream()
          .filter(voter -> !lost.contains(voter) && hasDisk(voter, status))
          .toList();
      int highest = running.stream()
          .mapToInt(voter -> members.member(voter).priority())
          .max()
          .orElse(0);
      voters = running.stream()
          .filter(voter -> members.member(voter).priority() == highest)
          .toList();
    }
    // The fractions of the golden ratio's multiples lie evenly between 0 and 1, even if there are
    // few. Here, 2^32 stands for 1.
    long fraction = (group.value() * 0x9E3779B97F4A7C15L) >>> 32;
    return voters.isEmpty() ? null : voters.get((int) ((fraction * voters.size()) >>> 32));
  }

  /** Returns whether some voters that can lead are preferred to others. */
  public static boolean prioritiesDiffer(ClusterConfiguration members) {
    return candidates(members).stream()
            .map(voter -> members.member(voter).priority())
            .distinct()
            .count()
        > 1;
  }

  private static List<NodeId> candidates(ClusterConfiguration members) {
    return members.voters().stream()
        .filter(voter -> !members.member(voter).isWitness())
        .toList();
  }

  private static boolean hasDisk(NodeId voter, CoreStatus status) {
    return voter.equals(status.self())
        ? !status.diskFull()
        : status.progress().stream()
            .noneMatch(follower ->
                follower.id().equals(voter) && (follower.diskFull() || follower.lostDisk()));
  }
}
