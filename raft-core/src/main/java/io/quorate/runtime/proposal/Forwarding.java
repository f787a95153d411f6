// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.NotLeaderException;
import io.quorate.client.UrgentCommands;
import io.quorate.core.api.AwaitedVoters;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.message.Message;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.model.NodeId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.network.BusyLinks;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.proposal.ForwardingWindow.Route;
import io.quorate.runtime.request.AnswerWait;
import io.quorate.runtime.request.FollowerRejections;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the commands of this server to the leader, and repeats each message until the leader has
 * answered. The log may then contain a command twice, but its session lets the servers apply it
 * only once.
 *
 * <p>A repetition has a new number, because the leader handles each number once. So an answer tells
 * what has become of one attempt of a command.
 *
 * <p>Urgent commands have messages and a window of their own, because a message waits or is refused
 * as a whole.
 *
 * <p>The other messages of a term form a <em>chain</em>: while one has no answer, the leader may
 * append the next only behind it. So the unanswered ones are repeated together. A refusal breaks
 * the chain, and a new one begins when all its commands are appended or back with their senders.
 */
public final class Forwarding {
  /** Least time before the first repetition of a message. The time doubles with each one. */
  private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Also limits the first pause, because one answer after an outage makes the round trip long. */
  private static final long MAX_REPEAT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Time after the last sign of a busy link for which answers may still wait on that link. */
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Longest time for which a busy link postpones a repetition. The message may be lost. */
  private static final long MAX_POSTPONED_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Time after a needless repetition for which a busy link gets no further one. */
  private static final long QUEUED_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Number of unanswered bytes from which repetitions would clog a slow link. */
  private static final long LARGE_BYTES = 64 << 10;

  /** Time that each byte adds to the pause before a repetition, as on a link of 10 MB/s. */
  private static final long NANOS_PER_BYTE = 100;

  private static final long MAX_MESSAGE_BYTES = 1 << 20;

  private final CoreHandle coreHandle;
  private final Workers workers;
  private final MessageSender sender;
  private final OpenProposals<?, ?> open;
  private final UrgentCommands urgent;
  private final ForwardingWindow chain;

  /** The urgent messages, which do not depend on each other. */
  private final ForwardingWindow single;

  /** Longest recent time between a message and its answer. */
  private long roundTrip;

  /** Time until which the link is known to be slow rather than lossy. */
  private long queuedUntil;

  /**
   * Creates an object that has sent nothing.
   *
   * @param process random number that tells this process of the server from earlier ones
   */
  Forwarding(
      CoreHandle coreHandle,
      Workers workers,
      MessageSender sender,
      OpenProposals<?, ?> open,
      UrgentCommands urgent,
      int process) {
    this.coreHandle = coreHandle;
    this.workers = workers;
    this.sender = sender;
    this.open = open;
    this.urgent = urgent;
    this.chain = ForwardingWindow.chain(process);
    this.single = ForwardingWindow.urgent(process);
  }

  /**
   * Forwards commands of this server to the leader, each with its session and number. Refuses them
   * if this server would not learn their outcome, because it cannot apply entries.
   */
  void forward(List<Proposal> proposals, NodeId leader) {
    Refusal obstacle = obstacle();
    if (obstacle != null) {
      refuse(proposals, obstacle);
      return;
    }
    List<Proposal> numbered = new ArrayList<>(proposals.size());
    List<Proposal> first = new ArrayList<>();
    for (Proposal proposal : proposals) {
      Proposal next = open.forOtherLeader(proposal);
      if (next != null) {
        (urgent.isUrgentEntry(next.kind(), next.command()) ? first : numbered).add(next);
      }
    }
    if (!first.isEmpty()) {
      send(first, leader, single);
    }
    if (!numbered.isEmpty()) {
      send(numbered, leader, chain);
    }
  }

  /** Returns why this server would not learn the outcome of a forwarded command, or null. */
  @Nullable
  Refusal obstacle() {
    return FollowerRejections.toApply(
        Long.MAX_VALUE, coreHandle.status(), coreHandle::healthFacts, workers.nanoTime());
  }

  /** Returns the bytes of the commands in the chain that the present leader has not answered. */
  long unansweredBytes() {
    return chain.bytes();
  }

  /** Returns the waits for the answers to ordinary and to urgent commands. */
  public List<AnswerWait> answers() {
    return List.of(chain.answers, single.answers);
  }

  void onLeaderChanged() {
    if (chain.bytes() > 0) {
      chain.forgetFormerLeaders(coreHandle.status());
    }
  }

  /** Returns the failure of a command that no leader has taken. Safe for use by any thread. */
  NotLeaderException notTaken() {
    CoreStatus status = coreHandle.status();
    AwaitedVoters awaited = coreHandle.healthFacts().awaited();
    String why =
        awaited == null ? coreHandle.whyNoMember() : "the election waits for " + awaited.voters();
    return NotLeaderException.ofCommand(status.self(), status.leader(), why);
  }

  /** Sends proposals to the leader, in as few messages as possible. */
  private void send(List<Proposal> proposals, NodeId leader, ForwardingWindow window) {
    CoreStatus status = coreHandle.status();
    if (!leader.equals(status.leader())) {
      // An election has begun in the same batch, perhaps in a later term. A former leader might
      // never answer a message of that term, and the next entries would not tell that either.
      refuse(proposals, Refusal.NOT_LEADER);
      return;
    }
    window.forgetFormerLeaders(status);
    Route route = new Route(status.log(), status.self(), leader, status.term());
    for (int start = 0, end; start < proposals.size(); start = end) {
      end = endOfMessage(proposals, start);
      List<Proposal> part = List.copyOf(proposals.subList(start, end));
      Propose message = window.next(route, part);
      if (!window.admits(message)) {
        // A smaller message behind this one might fit, and would overtake it.
        proposals.subList(start, proposals.size()).forEach(open::onHeldBack);
        return;
      }
      await(window, message, part, 0);
      part.forEach(proposal -> open.onTaken(proposal, status.term()));
      sender.send(List.of(message));
    }
  }

  private static int endOfMessage(List<Proposal> proposals, int start) {
    Proposal first = proposals.get(start);
    long bytes = Propose.weight(first.command());
    for (int end = start + 1; end < proposals.size(); end++) {
      bytes += Propose.weight(proposals.get(end).command());
      if (bytes > MAX_MESSAGE_BYTES || proposals.get(end).kind() != first.kind()) {
        return end;
      }
    }
    return proposals.size();
  }

  private void refuse(List<Proposal> proposals, Refusal reason) {
    proposals.forEach(proposal -> open.onRefused(proposal, reason));
  }

  private void await(
      ForwardingWindow window, Propose message, List<Proposal> proposals, int repetitions) {
    long now = workers.nanoTime();
    long pause = Math.max(REPEAT_NANOS, 4 * roundTrip) << Math.min(repetitions, 10);
    long end = now + Math.min(pause, MAX_REPEAT_NANOS);
    long weight = message.weight();
    end += weight < LARGE_BYTES ? 0 : weight * NANOS_PER_BYTE;
    window.add(new ForwardedMessage(message, weight, proposals, now, end, repetitions));
  }

  public void onAnswer(ProposeResponse answer) {
    ForwardedMessage sent = chain.answeredBy(answer);
    sent = sent == null ? single.answeredBy(answer) : sent;
    if (sent == null) {
      // The message was repeated needlessly, and its copy waits behind it.
      queuedUntil = workers.nanoTime() + QUEUED_NANOS;
      return;
    }
    // Old values lose their weight, so that the time follows the network.
    roundTrip = Math.max(workers.nanoTime() - sent.sentAt(), roundTrip * 7 / 8);
    if (answer.result() == ProposeResponse.Result.APPENDED) {
      return;
    }
    open.onCommandsMayBeLost(); // Also if nobody waits here any more, because a remote client may.
    if (answer.result() == ProposeResponse.Result.OVERLOADED) {
      refuse(sent.waiting(open), Refusal.TOO_MANY);
    } else if (sent.message().chained()) {
      chain.hastenLost(workers.nanoTime());
      sent.waiting(open).forEach(open::onHeldBack);
    } else {
      refuse(sent.waiting(open), Refusal.NOT_LEADER);
    }
  }

  /**
   * Repeats the messages that have waited too long for an answer.
   *
   * @return the time of the next call, or Long.MAX_VALUE if all answers have come
   */
  public long tick(long now) {
    return Math.min(tick(single, now), tick(chain, now));
  }

  private long tick(ForwardingWindow window, long now) {
    for (ForwardedMessage due = window.due(now); due != null; due = window.due(now)) {
      if (!window.isOvertaken(due) && isOnItsWay(window, due, now)) {
        window.postpone(due, now + REPEAT_NANOS);
      } else if (due.waiting(open).isEmpty() && !due.leavesGap(List.of())) {
        window.remove(due);
      } else {
        repeat(window, due);
      }
    }
    return window.deadline();
  }

  /**
   * Returns whether a message or its answer probably waits on a slow link, which has no room for an
   * attempt. All groups of this server share the link.
   */
  private boolean isOnItsWay(ForwardingWindow window, ForwardedMessage sent, long now) {
    NodeId leader = sent.message().to();
    BusyLinks links = sender.busyLinks();
    return now - sent.sentAt() < MAX_POSTPONED_NANOS
        && links.isBusy(leader, BUSY_NANOS)
        && (chain.bytes() + single.bytes() >= LARGE_BYTES
            || now < queuedUntil
            || !links.admitsRepeat(leader, window.isChain() ? window.bytes() : sent.weight()));
  }

  /** Repeats a message and those that are chained to it, as far as that keeps their order. */
  private void repeat(ForwardingWindow window, ForwardedMessage due) {
    List<Message> messages = new ArrayList<>();
    long brokenAt = window.brokenAt();
    boolean hasGap = false;
    for (ForwardedMessage sent : window.removeFrom(due)) {
      List<Proposal> waiting = sent.waiting(open);
      waiting.forEach(open::onRepeated);
      hasGap |= window.isChain() && (sent.number() > brokenAt || sent.leavesGap(waiting));
      if (hasGap) {
        open.onCommandsMayBeLost();
        waiting.forEach(open::onHeldBack);
      } else if (!waiting.isEmpty()) {
        Propose message = window.next(Route.of(sent.message()), waiting);
        await(window, message, waiting, due.repetitions() + 1);
        messages.add(message);
      }
    }
    sender.send(messages);
  }
}
