// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes a leader step down if no quorum has answered it for an election timeout (dissertation
 * §6.2). The leader also steps down if its disk hangs. Otherwise, its heartbeats would prevent the
 * election of a better leader.
 */
final class QuorumCheck {
  private final NodeState state;

  /** Followers whose answers may have waited behind a large message since the last check. */
  private final Set<NodeId> busy = new TreeSet<>();

  QuorumCheck(NodeState state) {
    this.state = state;
  }

  void onTime(Leader leader) {
    long waits = state.now - state.persistence.waitingSince(state.now);
    if (waits >= state.options.maxWriteStall()) {
      state.stepDown("its disk has not completed a write for " + waits / 1_000_000 + " ms");
    } else if (state.options.checkQuorum() && state.now - leader.quorumDeadline >= 0) {
      leader.quorumDeadline = state.now + state.options.electionTimeout();
      check(leader);
    }
  }

  /** Lets a follower count in the next check; see {@link SlowLinkRules}. */
  void onBusyLink(Progress follower) {
    busy.add(follower.id);
  }

  private void check(Leader leader) {
    boolean reached = Quorum.isReached(state.configuration(), voter -> {
      Progress follower = leader.reliable(voter);
      return follower == null
          ? voter.equals(state.self)
          : busy.contains(voter) || follower.contact.heardAt() > leader.quorumCheckedAt;
    });
    busy.clear();
    leader.quorumCheckedAt = state.now;
    if (!reached) {
      state.stepDown(
          "no quorum has answered for " + state.options.electionTimeout() / 1_000_000 + " ms");
    }
  }

  /** Returns the time of the next check. */
  long deadline(Leader leader) {
    long stall = state.persistence.waitingSince(state.now) + state.options.maxWriteStall();
    boolean alone = leader.followers.isEmpty();
    return state.options.checkQuorum() && !alone ? Math.min(stall, leader.quorumDeadline) : stall;
  }
}
