// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.client.UrgentCommands;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.message.Message;
import io.quorate.message.Propose;
import io.quorate.message.ProposeResponse;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.network.BusyLinks;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.request.Obstacles;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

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

  /** Number of unanswered bytes from which repetitions would clog a slow link. */
  private static final long LARGE_BYTES = 64 << 10;

  /** Time that each byte adds to the pause before a repetition, as on a link of 10 MB/s. */
  private static final long NANOS_PER_BYTE = 100;

  private static final long MAX_MESSAGE_BYTES = 1 << 20;

  /** Maximum number of bytes without an answer. One message is always allowed. */
  private static final long MAX_UNANSWERED_BYTES = 4 << 20;

  /**
   * A message without an answer.
   *
   * @param repetitions number of earlier messages with the same commands
   */
  private record Question(
      Propose message, List<Proposal> proposals, long sentAt, long repeatAt, int repetitions) {
    Question repeatingAt(long time) {
      return new Question(message, proposals, sentAt, time, repetitions);
    }

    /** Returns the proposals that still wait for the answer. */
    List<Proposal> waiting(OpenProposals<?, ?> open) {
      return IntStream.range(0, proposals.size())
          .filter(i -> open.isAt(proposals.get(i), message.term())
              // If the session has ended, the command has another number now.
              && proposals.get(i).command().equals(message.commands().get(i)))
          .mapToObj(proposals::get)
          .toList();
    }
  }

  private final CoreHandle group;
  private final Workers workers;
  private final MessageSender sender;
  private final OpenProposals<?, ?> open;
  private final TreeMap<Long, Question> unanswered = new TreeMap<>();
  private final UrgentCommands urgent;
  private long unansweredBytes;

  /** The part of {@link #unansweredBytes} that is urgent. */
  private long urgentBytes;

  private long lastRequest;

  /** Longest recent time between a message and its answer. */
  private long roundTrip;

  private long repeatAt = Long.MAX_VALUE;

  /**
   * Creates an object that has sent nothing.
   *
   * @param process random number that tells this process of the server from earlier ones
   */
  Forwarding(
      CoreHandle group,
      Workers workers,
      MessageSender sender,
      OpenProposals<?, ?> open,
      UrgentCommands urgent,
      int process) {
    this.group = group;
    this.workers = workers;
    this.sender = sender;
    this.open = open;
    this.urgent = urgent;
    this.lastRequest = Propose.firstRequest(process);
  }

  /**
   * Forwards commands of this server to the leader, each with its session and number. Refuses them
   * if this server would not learn their outcome, because it cannot apply entries.
   */
  void forward(List<Proposal> proposals, NodeId leader) {
    Refusal obstacle =
        Obstacles.toApply(Long.MAX_VALUE, group.status(), group::healthFacts, workers.nanoTime());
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
      send(first, leader);
    }
    if (!numbered.isEmpty()) {
      send(numbered, leader);
    }
  }

  /** Sends proposals to the leader, in as few messages as possible. */
  private void send(List<Proposal> proposals, NodeId leader) {
    CoreStatus status = group.status();
    if (!leader.equals(status.leader())) {
      // An election has begun in the same batch, perhaps in a later term. A former leader might
      // never answer a message of that term, and the next entries would not tell that either.
      refuse(proposals, Refusal.NOT_LEADER);
      return;
    }
    List<Proposal> part = new ArrayList<>();
    long bytes = 0;
    for (Proposal proposal : proposals) {
      long size = Propose.weight(proposal.command());
      if (!part.isEmpty()
          && (bytes + size > MAX_MESSAGE_BYTES || proposal.kind() != part.get(0).kind())) {
        send(part, status, leader);
        part = new ArrayList<>();
        bytes = 0;
      }
      part.add(proposal);
      bytes += size;
    }
    send(part, status, leader);
  }

  private void send(List<Proposal> proposals, CoreStatus status, NodeId leader) {
    Propose message = message(status.log(), status.self(), leader, status.term(), proposals);
    if (isFull(message)) {
      forgetBefore(status.term());
    }
    if (isFull(message)) {
      proposals.forEach(open::onWindowFull);
      return;
    }
    await(message, proposals, 0);
    proposals.forEach(proposal -> open.onTaken(proposal, status.term()));
    sender.send(List.of(message));
  }

  private void refuse(List<Proposal> proposals, Refusal reason) {
    proposals.forEach(proposal -> open.onRefused(proposal, reason));
  }

  private boolean isFull(Propose message) {
    boolean isUrgent = urgent.isUrgentMessage(message);
    long used = isUrgent ? urgentBytes : unansweredBytes - urgentBytes;
    long max = isUrgent ? UrgentCommands.RESERVE_BYTES : MAX_UNANSWERED_BYTES;
    return used > 0 && used + message.weight() > max;
  }

  private void count(Propose message, long bytes) {
    unansweredBytes += bytes;
    urgentBytes += urgent.isUrgentMessage(message) ? bytes : 0;
  }

  /**
   * Forgets the messages of earlier terms, which can take long to get an answer. The log will tell
   * what has become of their commands.
   */
  private void forgetBefore(long term) {
    List.copyOf(unanswered.values()).stream()
        .filter(question -> question.message.term() < term)
        .forEach(this::forget);
  }

  /** Returns a message with the next number. */
  private Propose message(
      LogId log, NodeId self, NodeId leader, long term, List<Proposal> proposals) {
    lastRequest++;
    return new Propose(
        log,
        self,
        leader,
        term,
        lastRequest,
        proposals.get(0).kind(),
        proposals.stream().map(Proposal::command).toList());
  }

  private void await(Propose message, List<Proposal> proposals, int repetitions) {
    long now = workers.nanoTime();
    long pause = Math.max(REPEAT_NANOS, 4 * roundTrip) << Math.min(repetitions, 10);
    long end = now + Math.min(pause, MAX_REPEAT_NANOS);
    end += message.weight() < LARGE_BYTES ? 0 : message.weight() * NANOS_PER_BYTE;
    unanswered.put(message.request(), new Question(message, proposals, now, end, repetitions));
    count(message, message.weight());
    repeatAt = Math.min(repeatAt, end);
  }

  public void onAnswer(ProposeResponse answer) {
    Question question = unanswered.get(answer.request());
    if (question == null
        || !question.message.to().equals(answer.from())
        || question.message.term() != answer.term()) {
      return;
    }
    forget(question);
    // Old values lose their weight, so that the time follows the network.
    roundTrip = Math.max(workers.nanoTime() - question.sentAt, roundTrip * 7 / 8);
    if (answer.result() != ProposeResponse.Result.APPENDED) {
      Refusal reason = answer.result() == ProposeResponse.Result.OVERLOADED
          ? Refusal.TOO_MANY
          : Refusal.NOT_LEADER;
      refuse(question.waiting(open), reason);
    }
  }

  private void forget(Question question) {
    unanswered.remove(question.message.request());
    count(question.message, -question.message.weight());
  }

  /**
   * Repeats the messages that have waited too long for an answer.
   *
   * @return the time of the next call, or Long.MAX_VALUE if all answers have come
   */
  public long tick(long now) {
    if (now - repeatAt >= 0) {
      List<Message> repeated = new ArrayList<>();
      for (Question question : List.copyOf(unanswered.values())) {
        if (now - question.repeatAt < 0) {
          continue;
        }
        if (isOnItsWay(question, now)) {
          unanswered.put(question.message.request(), question.repeatingAt(now + REPEAT_NANOS));
        } else {
          repeat(question, repeated);
        }
      }
      repeatAt =
          unanswered.values().stream().mapToLong(Question::repeatAt).min().orElse(Long.MAX_VALUE);
      sender.send(repeated);
    }
    return repeatAt;
  }

  /**
   * Returns whether a message or its answer probably waits on a slow link, which has no room for a
   * attempt. All groups of this server share the link.
   */
  private boolean isOnItsWay(Question question, long now) {
    NodeId leader = question.message.to();
    BusyLinks links = sender.busyLinks();
    return now - question.sentAt < MAX_POSTPONED_NANOS
        && links.isBusy(leader, BUSY_NANOS)
        && (unansweredBytes >= LARGE_BYTES
            || !links.admitsRepeat(leader, question.message.weight()));
  }

  private void repeat(Question question, List<Message> messages) {
    forget(question);
    List<Proposal> waiting = question.waiting(open);
    if (!waiting.isEmpty()) {
      Propose old = question.message;
      Propose message = message(old.log(), old.from(), old.to(), old.term(), waiting);
      waiting.forEach(open::onRepeated);
      await(message, waiting, question.repetitions + 1);
      messages.add(message);
    }
  }
}
