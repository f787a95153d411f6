// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.function.ToLongFunction;

/**
 * The indexes of a server are in order: applied ≤ committed ≤ last. The match index that a leader
 * has for a follower is not beyond the log on the disk of that follower (paper figure 2).
 */
public final class IndexOrder {
  /**
   * Checks the status of a server.
   *
   * @param memory log with all writes that the server has requested
   * @param disk log on the disk of the server
   * @param durable returns the index of the last entry on a follower's disk that the leader may
   *     count, or {@link Long#MAX_VALUE} if the disk was lost
   */
  public void observed(
      CoreStatus status, LogImage memory, LogImage disk, ToLongFunction<NodeId> durable) {
    if (status.role() == RaftRole.STOPPED) {
      return; // The server has dropped the entries that it had not yet written.
    }
    if (!status.last().equals(memory.last())
        || !status.base().equals(memory.base().lastIncluded())) {
      throw new InvariantViolation(
          Property.INDEX_ORDER,
          "the requested writes give " + memory + ", but the status is " + status);
    }
    if (disk.last().index() < status.durableIndex()) {
      throw new InvariantViolation(
          Property.INDEX_ORDER, "the disk has " + disk + ", but the status is " + status);
    }
    if (status.lastApplied() > status.commitIndex()
        || status.commitIndex() > status.last().index()
        || status.base().index() > status.commitIndex()
        || status.durableIndex() > status.last().index()) {
      throw new InvariantViolation(Property.INDEX_ORDER, "the indexes are not in order: " + status);
    }
    if (status.role() == RaftRole.LEADER) {
      for (FollowerStatus follower : status.progress()) {
        check(status, follower, durable.applyAsLong(follower.id()));
      }
    }
  }

  private static void check(CoreStatus status, FollowerStatus follower, long durable) {
    if (follower.nextIndex() <= follower.matchIndex()) {
      throw new InvariantViolation(
          Property.INDEX_ORDER,
          "the next index is not above the match index: " + follower + " on " + status);
    }
    if (!follower.lostDisk() && follower.matchIndex() > durable) {
      throw new InvariantViolation(
          Property.INDEX_ORDER,
          status.self() + " has the match index " + follower.matchIndex() + " for " + follower.id()
              + ", whose disk ends at " + durable);
    }
  }
}
