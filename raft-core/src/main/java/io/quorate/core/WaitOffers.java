// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.WaitLimits;
import io.quorate.core.progress.Progress;
import io.quorate.message.WaitMessage;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * The rules for a third voter's offer to lead. If only one follower has callers, nobody can tell
 * which end of its link to the leader is degraded. A leader on a third server helps in one case,
 * and does no harm in the other. If the leader does not answer the offer, two of its links are
 * degraded, and the third voter joins the challenge.
 */
final class WaitOffers {
  private final NodeState state;
  private final LeadershipTransfer transfer;
  private final WaitLimits limits;

  /** Time at which this server last began to hand over because of an offer. */
  private long handedOverAt = NEVER;

  // The commit index at a recent challenge, and its time.
  private long recentCommit;
  private long recentCommitAt = NEVER;

  WaitOffers(NodeState state, LeadershipTransfer transfer, WaitLimits limits) {
    this.state = state;
    this.transfer = transfer;
    this.limits = limits;
  }

  /**
   * Returns whether this server would lead for a challenger. It would not if the challenger lacks
   * older entries and so seems to be the degraded one, or if it has handed over for it in vain.
   */
  boolean wouldLeadFor(WaitMessage challenge) {
    if (state.now - recentCommitAt >= limits.slow()) {
      recentCommit = state.commitIndex;
      recentCommitAt = state.now;
    }
    return !state.options.witness()
        && state.options.electionTimers()
        && state.now - handedOverAt >= limits.longestBackoff()
        && challenge.lastIndex() >= recentCommit;
  }

  /** Hands over if all voters answer. A silent challenger may be sending a large command. */
  void onOffer(Leader leader, NodeId voter) {
    List<NodeId> answering = leader.followers.stream()
        .filter(Progress::isIntact)
        .filter(follower -> follower.contact.isHeardWithin(limits.prompt(), state.now))
        .map(follower -> follower.id)
        .toList();
    if (answering.containsAll(state.otherVoters())
        && !transfer.isUnderWay()
        && state.now - handedOverAt >= limits.timeout()) {
      handedOverAt = state.now;
      transfer.handOver(leader, voter);
    }
  }
}
