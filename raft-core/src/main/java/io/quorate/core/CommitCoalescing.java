// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.CheckMessage.CommitDelay;
import io.quorate.model.NodeId;

/**
 * Lets the news for which nobody waits travel with a group's next batch, on a server with many busy
 * groups. The driver says when that is wanted ({@link Input.Coalescing}). A follower then allows
 * its leader to tell it of commits later, and the driver may put off the reports of the disk and
 * the state machine.
 *
 * <p>To the protocol, these messages and reports are only slow, so safety does not depend on this
 * class. A consent expires, because the message that withdraws it can be lost.
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
final class CommitCoalescing {
  /**
   * Number of its own delays for which a consent holds. The follower renews it after half. With the
   * default delay of 50 ms, a consent holds for 2 s.
   */
  static final int CONSENT_DELAYS = 40;

  private final NodeState state;
  private final Applying applying;
  private final LeadershipTransfer transfer;

  private boolean isWanted;

  /** Term in which this follower has given a consent that it has not withdrawn, or 0. */
  private long agreedTerm;

  private long renewAt;

  CommitCoalescing(NodeState state, Applying applying, LeadershipTransfer transfer) {
    this.state = state;
    this.applying = applying;
    this.transfer = transfer;
  }

  void onWanted(boolean wanted) {
    isWanted = wanted;
  }

  /** Handles a message of the current term. */
  void onConsent(CommitDelay message) {
    Progress follower =
        state.role instanceof Leader leader ? leader.follower(message.from()) : null;
    if (follower != null) {
      long delay = Math.max(0, Math.min(message.delayNanos(), state.options.coalescingDelay()));
      follower.commit.onConsent(delay, state.now + CONSENT_DELAYS * delay);
    }
  }

  /** Ends the consents that this leader cannot use, or gives or withdraws that of this follower. */
  void flush() {
    NodeId known = state.role.leader();
    if (state.role instanceof Leader leader) {
      long end = isCalm(leader) ? state.now : Long.MAX_VALUE;
      for (Progress follower : leader.followers) {
        follower.commit.endConsentBefore(end);
      }
    } else if (known != null) {
      tell(known);
    }
  }

  private void tell(NodeId leader) {
    boolean hasAgreed = agreedTerm == state.currentTerm;
    // Callers may wait on the learners to which this server relays the committed entries.
    if (!isWanted || !state.relayRequests.isEmpty()) {
      if (hasAgreed) {
        agreedTerm = 0;
        send(leader, 0);
      }
    } else if (state.log.lastIndex() > state.commitIndex && (!hasAgreed || state.now >= renewAt)) {
      long delay = state.options.coalescingDelay();
      agreedTerm = state.currentTerm;
      renewAt = state.now + CONSENT_DELAYS / 2 * delay;
      send(leader, delay);
    }
  }

  private void send(NodeId leader, long delay) {
    state.outbox.add(new Effect.SendCheck(
        new CommitDelay(state.logId, state.self, leader, state.currentTerm, delay)));
  }

  /** Changes of the leader or the members, and votes on failed commands, wait for all servers. */
  private boolean isCalm(Leader leader) {
    return !transfer.isUnderWay() && leader.change == null && hasNoFailedCommands();
  }

  private boolean hasNoFailedCommands() {
    return applying.failures().failed() == null && state.log.outcomes().isEmpty();
  }

  /** Returns whether nothing would follow if the core learned now that entries are on disk. */
  boolean canDiskReportWait() {
    if (!isWanted || !(state.role instanceof Leader leader)) {
      return isWanted && applying.expectsCommit() && hasNoFailedCommands();
    }
    // While no follower is ahead, the commit needs an answer, and the report can come with that.
    for (Progress follower : leader.followers) {
      if (follower.matchIndex() > state.persistence.durableIndex()) {
        return false;
      }
    }
    return isCalm(leader) && state.configuration().voters().size() > 1;
  }

  /** Returns whether nothing would follow if the core learned now that entries are applied. */
  boolean canApplyReportWait() {
    if (!isWanted || !applying.hasHandedOutAll()) {
      return false;
    }
    if (!(state.role instanceof Leader leader)) {
      return state.role.leader() != null && hasNoFailedCommands();
    }
    for (Progress follower : leader.followers) {
      if (follower.commit.hasCallers()) {
        return false;
      }
    }
    // Leader services start when the first entry of the term is applied.
    return isCalm(leader) && state.log.termAt(state.lastApplied) == state.currentTerm;
  }
}
