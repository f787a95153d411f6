// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The rules for messages that take long on a slow link. Heartbeats and their answers wait behind
 * such a message, although both servers work. So its bytes delay the election of a follower, and
 * keep a leader from stepping down.
 *
 * <p>Bytes have no term and no round, and may belong to another group. So they renew no promise,
 * and never confirm a lease or a read. They also count only for a limited time after the last whole
 * message, because the other server may have stopped working for this group.
 */
record SlowLinkRules(NodeState state, QuorumCheck quorumCheck, RelaySource relaySource) {
  /** Number of election timeouts after the last whole message for which bytes count. */
  static final int MAX_TIMEOUTS = 30;

  /** Notes that bytes of an incomplete message arrive from another server. */
  void onArriving(NodeId from) {
    if (state.role instanceof Leader leader) {
      Progress follower = answering(leader, from);
      if (follower != null) {
        quorumCheck.onBusyLink(follower);
      }
    } else if (from.equals(state.role.leader())
        // A quiescent follower has no timer, and must not get one.
        && state.timer.isRunning()
        && state.contact.hearBytes(state.now, limit())) {
      state.timer.onBytes();
    }
  }

  /** Notes that bytes of an incomplete message of this server have reached another server. */
  void onDelivered(NodeId to) {
    relaySource.onBytesDelivered(to);
    Progress follower = state.role instanceof Leader leader ? answering(leader, to) : null;
    if (follower != null) {
      quorumCheck.onBusyLink(follower);
      if (follower.isReplicating() && follower.nextIndex() > follower.matchIndex() + 1) {
        // Entries are on their way, so the follower does not count as stuck.
        follower.startCatchingUp(state.now);
      }
    }
  }

  /** Returns a follower if it has answered within the limit, or null. */
  private @Nullable Progress answering(Leader leader, NodeId id) {
    Progress follower = leader.follower(id);
    return follower != null && follower.contact.isHeardWithin(limit(), state.now) ? follower : null;
  }

  private long limit() {
    return MAX_TIMEOUTS * state.options.electionTimeout();
  }
}
