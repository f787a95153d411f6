// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.NotLeaderException;
import io.quorate.client.UrgentCommands;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.message.types.Propose;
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
 * sender. Suppose that a caller proposes A and then B without waiting. The leader refuses A because
 * it is overloaded, and has room again when B arrives. If B went on, the retry of A would follow it
 * in the log, and the older write would win.
 *
 * <p>{@link #add} only collects the proposals of a batch. {@link #release} then sends each one down
 * the first of these paths that fits:
 *
 * <pre>
 *   command              waits in        until
 *   urgent               nothing         it may overtake the others
 *   own                  queue           no earlier one can fall behind it, and the window has room
 *   of a remote client   clientsWaiting  the window has room
 * </pre>
 *
 * <p>An own command is one of a caller on this server. It keeps its place in the
 * {@link OrderedCommandQueue} until it ends, so B waits there for the retry of A. A remote client's
 * B does not wait for A. It fails with an {@link OutOfOrderException} and goes back to the client,
 * which alone knows whether it will retry A; see {@link ClientOrder}.
 *
 * <p>The window limits the bytes that a follower has forwarded without an answer, and a leader has
 * none. When the window has room again, the older of the first own command and the first command of
 * a client goes first, so that neither kind starves.
 *
 * <p>Only the loop of the group uses this class. If assertions are enabled, as in the simulation,
 * each batch ends with {@link OrderedCommandQueue#invariantsHold}.
 */
public final class CommandOrder<C, R> {
  /** The commands that have begun an attempt and have not ended. */
  private final OpenProposals<C, R> open;

  private final Forwarding forwarding;
  private final CallbackExecutor callbacks;
  private final UrgentCommands urgent;
  private final OrderedCommandQueue<C, R> queue;

  /** The proposals that have arrived in this batch. */
  private final ArrayDeque<PendingProposal<C, R>> arrived = new ArrayDeque<>();

  /** Commands of remote clients that wait for room. Their order is checked when they leave. */
  private final ArrayDeque<PendingProposal<C, R>> clientsWaiting = new ArrayDeque<>(1);

  private final CleanupSchedule cleanup = new CleanupSchedule();
  private final Predicate<PendingProposal<C, R>> isNext = this::isNext;

  /** Makes the failure of a command that times out before any leader has taken it. */
  private final Supplier<NotLeaderException> notTaken;

  /** Another server leads in this batch, so the window applies. */
  private boolean forwards;

  /** Bytes in the window, including the attempts of this batch. */
  private long unanswered;

  /** A command has not fitted in this batch. A smaller one must not overtake it. */
  private boolean isFull;

  // The term and the leader of the last batch. After a change, attempts on their way may be lost.
  private long term;
  private @Nullable NodeId leader;

  /** Time at which {@link #tick} next asks whether anything keeps this server from forwarding. */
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
    this.queue = open.retries.queue;
    this.notTaken = forwarding::notTaken;
  }

  /** Takes a new proposal, or a refused one that has no place in the queue. */
  public void add(PendingProposal<?, ?> proposal) {
    proposal.notTaken = notTaken;
    arrived.addLast(open.typed(proposal));
  }

  private boolean isUrgent(Proposal proposal) {
    return urgent.isUrgentEntry(proposal.kind(), proposal.command());
  }

  /**
   * Begins the attempts of this batch. The core must get them as its next input, and no others
   * before its effects are carried out, because only these tell whether it has taken them.
   *
   * @param mayBegin checks a command again that has waited in the queue
   */
  public void release(
      RaftCore core, long now, Predicate<PendingProposal<C, R>> mayBegin, List<Proposal> attempts) {
    if (term != core.term() || !Objects.equals(leader, core.leader())) {
      term = core.term();
      leader = core.leader();
      open.onCommandsMayBeLost();
      open.retries.hasten();
      forwarding.onLeaderChanged();
    }
    forwards = leader != null && !core.isLeader();
    unanswered = forwarding.unansweredBytes();
    isFull = false;
    releaseQueue(core, now, mayBegin, attempts);
    while (!clientsWaiting.isEmpty()
        && (clientsWaiting.getFirst().isOver() || fits(clientsWaiting.getFirst()))) {
      PendingProposal<C, R> proposal = clientsWaiting.removeFirst();
      if (mayBegin.test(proposal)) {
        begin(proposal, attempts);
      }
      releaseQueue(core, now, mayBegin, attempts);
    }
    // One after the other, so that urgent commands and others pass each other only if some wait.
    while (!arrived.isEmpty()) {
      take(arrived.removeFirst(), core, now, attempts);
    }
    assert queue.invariantsHold(term);
  }

  /** Sends a proposal of this batch down its path; see the table in the comment of the class. */
  private void take(
      PendingProposal<C, R> proposal, RaftCore core, long now, List<Proposal> attempts) {
    if (isUrgent(proposal)) {
      begin(proposal, attempts);
    } else if (!proposal.isOfClient()) {
      boolean isHolding = queue.isHolding();
      if (!(isHolding && refuseForBacklog(proposal, core, now))) {
        queue.add(proposal);
      }
      if (!isHolding) {
        releaseQueue(core, now, justChecked -> true, attempts);
      }
    } else if (fits(proposal)) {
      begin(proposal, attempts);
    } else {
      if (cleanup.isDue(clientsWaiting.size(), proposal)) {
        clientsWaiting.removeIf(PendingProposal::isOver);
        cleanup.done(clientsWaiting.size());
      }
      clientsWaiting.addLast(proposal);
    }
  }

  /**
   * Fails a new command that would time out behind the held ones, and returns whether it did. After
   * a change of leader, they wait until the applier gets the entries of the last term, and the
   * backlog alone does not show them.
   */
  private boolean refuseForBacklog(PendingProposal<C, R> command, RaftCore core, long now) {
    int held = queue.waitingForApplier();
    Backlog backlog = held == 0 ? null : core.backlogWith(held);
    if (backlog == null || backlog.waitNanos() <= command.deadline - now) {
      return false;
    }
    callbacks.fail(command, FollowerRejections.refusal(core.status().self(), backlog));
    return true;
  }

  /** Begins attempts for own commands, from the cursor of the queue up to one that must wait. */
  private void releaseQueue(
      RaftCore core, long now, Predicate<PendingProposal<C, R>> mayBegin, List<Proposal> attempts) {
    PendingProposal<C, R> next;
    while ((next = queue.next(core, open.session(), now, isNext)) != null) {
      if (mayBegin.test(next) && open.begin(next)) {
        if (queue.needsNumber(next, core, open.session())) {
          open.number(next);
        }
        offer(next, attempts);
      }
    }
  }

  /** Begins an attempt for a proposal that has no place in the queue. */
  private void begin(PendingProposal<C, R> proposal, List<Proposal> attempts) {
    if (proposal.mayBeOffered() && passOrFail(proposal) && open.begin(proposal)) {
      offer(proposal, attempts);
    }
  }

  private void offer(PendingProposal<C, R> proposal, List<Proposal> attempts) {
    unanswered += Propose.weight(proposal.command());
    attempts.add(proposal);
  }

  /** Returns whether an own command fits, and no older command of a client waits for room. */
  private boolean isNext(PendingProposal<C, R> own) {
    return (clientsWaiting.isEmpty() || own.madeAt <= clientsWaiting.getFirst().madeAt)
        && fits(own);
  }

  /** Returns whether the window has room for a command. If not, marks it as full for this batch. */
  private boolean fits(PendingProposal<C, R> command) {
    isFull |= forwards
        && unanswered > 0
        && unanswered + Propose.weight(command.command()) > ForwardingWindow.MAX_UNANSWERED_BYTES;
    return !isFull;
  }

  /**
   * Returns whether a proposal may go on. Fails a remote client's command instead if the earlier
   * command on which it depends has not passed here.
   */
  private boolean passOrFail(PendingProposal<C, R> proposal) {
    if (proposal.kind() != EntryKind.SESSION_COMMAND
        || isUrgent(proposal)
        || open.retries.clientOrder.pass(proposal.command(), proposal.distance())) {
      return true;
    }
    callbacks.fail(proposal, new OutOfOrderException(proposal.mayBeApplied()));
    return false;
  }

  /**
   * Refuses the waiting own commands if this follower could not apply them, and so would never
   * learn their outcomes; see {@link Forwarding#obstacle}. {@link CommandRetries#refuse} decides
   * for each one whether it fails or is tried again. A waiting command of a remote client stays,
   * and meets the same obstacle when it is forwarded.
   *
   * @return the time at which {@link #release} may have attempts, or Long.MAX_VALUE
   */
  public long tick(long now) {
    boolean isWaiting = !clientsWaiting.isEmpty();
    if ((isWaiting || queue.isHolding()) && now >= checkObstacleAt) {
      checkObstacleAt = now + OrderedCommandQueue.SHORT_PAUSE;
      Refusal obstacle = forwarding.obstacle();
      if (obstacle != null && (leader != null || obstacle == Refusal.NOT_LEADER)) {
        open.retries.refuseQueued(obstacle);
      }
    }
    return Math.min(
        queue.deadline(now), isWaiting ? now + OrderedCommandQueue.SHORT_PAUSE : Long.MAX_VALUE);
  }
}
