// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Terms, commit indexes and match indexes never decrease, and a node votes for one candidate a term
 * (paper figure 2). This holds in memory until the process ends. Terms and votes also survive on
 * the disk.
 */
public final class Monotonicity {
  private record Seen(long term, @Nullable NodeId vote, long commit) {}

  private final Map<NodeId, Seen> memories = new HashMap<>();
  private final Map<NodeId, HardState> disks = new HashMap<>();

  /** Id of the disk from which each follower last answered, by leader. */
  private final Map<NodeId, Map<NodeId, Long>> disksHeard = new HashMap<>();

  /** Followers that have answered from a new disk since the last check, by leader. */
  private final Map<NodeId, Set<NodeId>> disksChanged = new HashMap<>();

  /** Forgets the memory of a node, which restarts from its disk. */
  public void started(NodeId node) {
    memories.remove(node);
  }

  /** Forgets the memory and the disk of a node, which restarts with an empty disk. */
  public void wiped(NodeId node) {
    memories.remove(node);
    disks.remove(node);
  }

  /** Checks the term, vote and commit index in the memory of a node. */
  public void inMemory(NodeId node, long term, @Nullable NodeId vote, long commit) {
    Seen before = memories.put(node, new Seen(term, vote, commit));
    if (before == null) {
      return;
    }
    check(node + " in memory", before.term(), before.vote(), term, vote);
    if (commit < before.commit()) {
      throw new InvariantViolation(
          Property.MONOTONICITY,
          node + " went back from commit index " + before.commit() + " to " + commit);
    }
  }

  /** Checks the hard state on the disk of a node. */
  public void onDisk(NodeId node, HardState now) {
    HardState before = disks.put(node, now);
    if (before != null) {
      check(node + " on disk", before.term(), before.votedFor(), now.term(), now.votedFor());
    }
  }

  /** Records that a follower answered a leader from the disk with this id. */
  public void answered(NodeId leader, NodeId follower, long disk) {
    Long before = disksHeard.computeIfAbsent(leader, _ -> new HashMap<>()).put(follower, disk);
    if (before != null && before != disk) {
      disksChanged.computeIfAbsent(leader, _ -> new HashSet<>()).add(follower);
    }
  }

  /**
   * Checks the match indexes of a leader. An entry that matches once matches forever (§3.5). A
   * match index may decrease only if the follower has just answered from another disk.
   *
   * @param before earlier status of the leader in the same term
   */
  public void followers(CoreStatus before, CoreStatus now) {
    Set<NodeId> changed = disksChanged.remove(now.self());
    for (FollowerStatus follower : now.progress()) {
      for (FollowerStatus earlier : before.progress()) {
        if (earlier.id().equals(follower.id())
            && follower.matchIndex() < earlier.matchIndex()
            && !follower.lostDisk()
            && (changed == null || !changed.contains(follower.id()))) {
          throw new InvariantViolation(
              Property.MONOTONICITY,
              now.self() + " lowers the match index of " + follower.id() + " from "
                  + earlier.matchIndex() + " to " + follower.matchIndex());
        }
      }
    }
  }

  private static void check(
      String where, long oldTerm, @Nullable NodeId oldVote, long term, @Nullable NodeId vote) {
    if (term < oldTerm) {
      throw new InvariantViolation(
          Property.MONOTONICITY, where + " went back from term " + oldTerm + " to " + term);
    }
    if (term == oldTerm && oldVote != null && !oldVote.equals(vote)) {
      throw new InvariantViolation(
          Property.ONE_VOTE,
          where + " voted for " + oldVote + " in term " + term + " and now has the vote " + vote);
    }
  }
}
