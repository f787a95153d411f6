// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.client.UrgentCommands;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.model.EntryKind;
import io.quorate.model.NodeId;
import io.quorate.runtime.request.CallbackExecutor;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which commands the core gets in a batch, so that none overtakes an earlier one of its
 * sender. A command of this server waits for that in the {@link OrderedCommandQueue}. One of a
 * remote client goes back to that client, which alone knows whether it will retry the earlier one.
 */
public final class CommandOrder<C, R> {
  private final OpenProposals<C, R> open;
  private final Forwarding forwarding;
  private final CallbackExecutor callbacks;
  private final UrgentCommands urgent;
  private final OrderedCommandQueue<C, R> line;

  /** The proposals that have arrived in this batch. */
  private final ArrayDeque<PendingProposal<C, R>> arrived = new ArrayDeque<>();

  private long term;
  private @Nullable NodeId leader;
  private long checkObstacleAt = Long.MIN_VALUE;

  CommandOrder(
      OpenProposals<C, R> open,
      Forwarding forwarding,
      CallbackExecutor callbacks,
      UrgentCommands urgent) {
    this.open = open;
    this.forwarding = forwarding;
    this.callbacks = callbacks;
    this.urgent = urgent;
    this.line = open.retries.line;
  }

  /** Takes a new proposal, or a refused one that has no place in the line. */
  public void add(PendingProposal<?, ?> proposal) {
    arrived.addLast(open.own(proposal));
  }

  private boolean isUrgent(Proposal proposal) {
    return urgent.isUrgentEntry(proposal.kind(), proposal.command());
  }

  /**
   * Begins the attempts of this batch. The core must get them as its next input, and no others
   * before its effects are carried out, because only these tell whether it has taken them.
   *
   * @param mayBegin checks a command again that has waited in the line
   */
  public void release(
      RaftCore core, long now, Predicate<PendingProposal<C, R>> mayBegin, List<Proposal> attempts) {
    if (term != core.term() || !Objects.equals(leader, core.leader())) {
      term = core.term();
      leader = core.leader();
      open.onGap();
      open.retries.hasten();
    }
    releaseLine(core, now, mayBegin, attempts);
    // One after the other, so that urgent commands and others pass each other only if some wait.
    while (!arrived.isEmpty()) {
      PendingProposal<C, R> proposal = arrived.removeFirst();
      if (!proposal.isOfClient() && (proposal.lacksKeys() || !isUrgent(proposal))) {
        boolean isHolding = line.isHolding();
        line.add(proposal);
        if (!isHolding) {
          releaseLine(core, now, justChecked -> true, attempts);
        }
      } else if (proposal.mayBeOffered() && isInOrder(proposal) && open.begin(proposal)) {
        attempts.add(proposal);
      }
    }
  }

  private void releaseLine(
      RaftCore core, long now, Predicate<PendingProposal<C, R>> mayBegin, List<Proposal> attempts) {
    PendingProposal<C, R> next;
    while ((next = line.next(core, open.session(), now)) != null) {
      if (mayBegin.test(next) && open.begin(next)) {
        attempts.add(next);
      }
    }
  }

  /** Returns whether a proposal may go on, and fails it otherwise. */
  private boolean isInOrder(PendingProposal<C, R> proposal) {
    if (proposal.kind() != EntryKind.SESSION_COMMAND
        || isUrgent(proposal)
        || open.retries.ofClients.pass(proposal.command(), proposal.distance())) {
      return true;
    }
    callbacks.fail(proposal, new OutOfOrderException(proposal.mayBeApplied()));
    return false;
  }

  /**
   * Fails the commands that wait for outcomes which this server cannot learn.
   *
   * @return the time at which {@link #release} may have attempts, or Long.MAX_VALUE
   */
  public long tick(long now) {
    if (line.isHolding() && now >= checkObstacleAt) {
      checkObstacleAt = now + OrderedCommandQueue.SHORT_PAUSE;
      Refusal obstacle = forwarding.obstacle();
      if (obstacle != null && (leader != null || obstacle == Refusal.NOT_LEADER)) {
        open.retries.refuseQueued(obstacle);
      }
    }
    return line.deadline(now);
  }
}
