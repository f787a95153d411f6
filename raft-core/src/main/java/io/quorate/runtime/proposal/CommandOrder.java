// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.NotLeaderException;
import io.quorate.client.UrgentCommands;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.message.Propose;
import io.quorate.model.EntryKind;
import io.quorate.model.NodeId;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.request.FollowerRejections;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which commands the core gets in a batch, so that none overtakes an earlier one of its
 * sender. A command of this server waits for that in the {@link OrderedCommandQueue}. One of a
 * remote client goes back to that client, which alone knows whether it will retry the earlier one.
 *
 * <p>While the window for forwarding is full, the commands of both kinds wait here, and the older
 * one goes first.
 */
public final class CommandOrder<C, R> {
  private final OpenProposals<C, R> open;
  private final Forwarding forwarding;
  private final CallbackExecutor callbacks;
  private final UrgentCommands urgent;
  private final OrderedCommandQueue<C, R> line;

  /** The proposals that have arrived in this batch. */
  private final ArrayDeque<PendingProposal<C, R>> arrived = new ArrayDeque<>();

  private final CommandsAwaitingKeys<C, R> awaitingKeys = new CommandsAwaitingKeys<>();

  /** Commands of remote clients that wait for room. Their order is checked when they leave. */
  private final ArrayDeque<PendingProposal<C, R>> ofClients = new ArrayDeque<>(1);

  private final CleanupSchedule purge = new CleanupSchedule();
  private final Predicate<PendingProposal<C, R>> isNext = this::isNext;
  private final Supplier<NotLeaderException> notTaken;

  // The window for forwarding in this batch.
  private boolean forwards;
  private long unanswered;
  private boolean isFull;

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
    this.notTaken = forwarding::notTaken;
  }

  /** Takes a new proposal, or a refused one that has no place in the line. */
  public void add(PendingProposal<?, ?> proposal) {
    proposal.notTaken = notTaken;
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
      forwarding.onLeaderChanged();
    }
    forwards = leader != null && !core.isLeader();
    unanswered = forwarding.unansweredBytes();
    isFull = false;
    if (!awaitingKeys.isEmpty()) {
      awaitingKeys.release(core, now, line::add);
    }
    releaseLine(core, now, mayBegin, attempts);
    while (!ofClients.isEmpty() && (ofClients.getFirst().isOver() || fits(ofClients.getFirst()))) {
      PendingProposal<C, R> proposal = ofClients.removeFirst();
      if (mayBegin.test(proposal)) {
        begin(proposal, attempts);
      }
      releaseLine(core, now, mayBegin, attempts);
    }
    // One after the other, so that urgent commands and others pass each other only if some wait.
    while (!arrived.isEmpty()) {
      take(arrived.removeFirst(), core, now, attempts);
    }
  }

  private void take(
      PendingProposal<C, R> proposal, RaftCore core, long now, List<Proposal> attempts) {
    if (!proposal.lacksKeys() && isUrgent(proposal)) {
      begin(proposal, attempts);
    } else if (!proposal.isOfClient()) {
      boolean isHolding = line.isHolding();
      if (!(isHolding && isRefusedForBacklog(proposal, core, now))
          && !awaitingKeys.keeps(proposal, now)) {
        line.add(proposal);
      }
      if (!isHolding) {
        releaseLine(core, now, justChecked -> true, attempts);
      }
    } else if (fits(proposal)) {
      begin(proposal, attempts);
    } else {
      if (purge.isDue(ofClients.size(), proposal)) {
        ofClients.removeIf(PendingProposal::isOver);
        purge.done(ofClients.size());
      }
      ofClients.addLast(proposal);
    }
  }

  /**
   * Fails a new command that would time out behind the held ones. After a change of leader, they
   * wait until the applier gets the entries of the last term, and the backlog alone does not show
   * them.
   */
  private boolean isRefusedForBacklog(PendingProposal<C, R> command, RaftCore core, long now) {
    int held = line.waitingForApplier();
    Backlog backlog = held == 0 ? null : core.backlogWith(held);
    if (backlog == null || backlog.waitNanos() <= command.deadline - now) {
      return false;
    }
    callbacks.fail(command, FollowerRejections.refusal(core.status().self(), backlog));
    return true;
  }

  private void releaseLine(
      RaftCore core, long now, Predicate<PendingProposal<C, R>> mayBegin, List<Proposal> attempts) {
    PendingProposal<C, R> next;
    while ((next = line.next(core, open.session(), now, isNext)) != null) {
      if (mayBegin.test(next) && open.begin(next)) {
        if (line.needsNumber(next, core, open.session())) {
          open.number(next);
        }
        offer(next, attempts);
      }
    }
  }

  /** Begins an attempt for a proposal that has no place in the line. */
  private void begin(PendingProposal<C, R> proposal, List<Proposal> attempts) {
    if (proposal.mayBeOffered() && isInOrder(proposal) && open.begin(proposal)) {
      offer(proposal, attempts);
    }
  }

  private void offer(PendingProposal<C, R> proposal, List<Proposal> attempts) {
    unanswered += Propose.weight(proposal.command());
    attempts.add(proposal);
  }

  private boolean isNext(PendingProposal<C, R> own) {
    return (ofClients.isEmpty() || own.madeAt <= ofClients.getFirst().madeAt) && fits(own);
  }

  /** Returns whether the window has room for a command. If not, no later one fits in this batch. */
  private boolean fits(PendingProposal<C, R> command) {
    isFull |= forwards
        && unanswered > 0
        && unanswered + Propose.weight(command.command()) > ForwardingWindow.MAX_UNANSWERED_BYTES;
    return !isFull;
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
    boolean isWaiting = !awaitingKeys.isEmpty() || !ofClients.isEmpty();
    if ((isWaiting || line.isHolding()) && now >= checkObstacleAt) {
      checkObstacleAt = now + OrderedCommandQueue.SHORT_PAUSE;
      Refusal obstacle = forwarding.obstacle();
      if (obstacle != null && (leader != null || obstacle == Refusal.NOT_LEADER)) {
        open.retries.refuseQueued(obstacle);
        awaitingKeys.takeAll().forEach(command -> open.retries.refuse(command, obstacle));
      }
    }
    return Math.min(
        line.deadline(now), isWaiting ? now + OrderedCommandQueue.SHORT_PAUSE : Long.MAX_VALUE);
  }
}
