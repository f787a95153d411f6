// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.client.UrgentCommands;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Proposal;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.model.Bytes;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.runtime.request.AnswerWait;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Messages to the leader with rising numbers, and the window of those without an answer. */
final class ForwardingWindow {
  /** Maximum number of bytes without an answer. One command is always allowed. */
  static final long MAX_UNANSWERED_BYTES = 4 << 20;

  /** Bit in the number of a process that tells its two series apart. */
  private static final int SECOND_SERIES = 1 << 29;

  private static final long NEVER = Long.MAX_VALUE;

  /** The way to the leader of a term. */
  record Route(LogId log, NodeId from, NodeId to, long term) {
    static Route of(Propose message) {
      return new Route(message.log(), message.from(), message.to(), message.term());
    }
  }

  private final boolean isChain;
  private final long maxBytes;

  /** The messages by their numbers. All have the same route. */
  private final TreeMap<Long, ForwardedMessage> unanswered = new TreeMap<>();

  final AnswerWait answers = new AnswerWait();

  private long bytes;
  private long last;
  private long highestAnswered;

  /** Lowest refused number of a chain that still has unanswered messages. */
  private long brokenAt = NEVER;

  /** No message is due before this time. */
  private long deadline = NEVER;

  private ForwardingWindow(boolean isChain, long maxBytes, int process) {
    this.isChain = isChain;
    this.maxBytes = maxBytes;
    this.last = Propose.firstRequest(process);
  }

  /** Returns a chain. {@link CommandOrder} keeps its limit, so that no command has to go back. */
  static ForwardingWindow chain(int process) {
    return new ForwardingWindow(true, Long.MAX_VALUE, process);
  }

  static ForwardingWindow urgent(int process) {
    return new ForwardingWindow(false, UrgentCommands.RESERVE_BYTES, process ^ SECOND_SERIES);
  }

  boolean isChain() {
    return isChain;
  }

  long bytes() {
    return bytes;
  }

  long brokenAt() {
    return brokenAt;
  }

  long deadline() {
    return deadline;
  }

  /** Returns a message with the next number, which only {@link #add} uses up. */
  Propose next(Route route, List<Proposal> proposals) {

    Bytes[] commands = new Bytes[proposals.size()];
    for (int i = 0; i < commands.length; i++) {
      commands[i] = proposals.get(i).command();
    }
    return new Propose(
        route.log,
        route.from,
        route.to,
        route.term,
        last + 1,
        isChain && !unanswered.isEmpty(),
        proposals.get(0).kind(),
        List.of(commands));
  }

  boolean admits(Propose message) {
    return unanswered.isEmpty() || (brokenAt == NEVER && bytes + message.weight() <= maxBytes);
  }

  void add(ForwardedMessage sent) {
    last = sent.number();
    answers.onSent(last);
    unanswered.put(last, sent);
    bytes += sent.weight();
    deadline = Math.min(deadline, sent.repeatAt());
  }

  void postpone(ForwardedMessage sent, long until) {
    unanswered.put(sent.number(), sent.repeatingAt(until));
  }

  void remove(ForwardedMessage sent) {
    unanswered.remove(sent.number());
    bytes -= sent.weight();
    if (unanswered.isEmpty()) {
      brokenAt = NEVER;
    } else if (isChain) {
      deadline = Math.min(deadline, unanswered.firstEntry().getValue().repeatAt());
    }
  }

  /** Removes and returns a message that is due, and those that are chained to it. */
  List<ForwardedMessage> removeFrom(ForwardedMessage due) {
    List<ForwardedMessage> removed = isChain ? List.copyOf(unanswered.values()) : List.of(due);
    removed.forEach(this::remove);
    return removed;
  }

  /**
   * Forgets the messages to former leaders, which can take long to get an answer. The log will tell
   * what has become of their commands.
   */
  void forgetFormerLeaders(CoreStatus status) {
    if (!unanswered.isEmpty()) {
      Propose any = unanswered.firstEntry().getValue().message();
      if (any.term() != status.term() || !any.log().equals(status.log())) {
        List.copyOf(unanswered.values()).forEach(this::remove);
      }
    }
  }

  /** Removes and returns the message that this answer belongs to, or returns null. */
  @Nullable
  ForwardedMessage answeredBy(ProposeResponse answer) {
    long number = answer.request();
    // A refusal behind a lost message is no progress.
    boolean isBehindLoss =
        answer.result() != ProposeResponse.Result.APPENDED && unanswered.lowerKey(number) != null;
    if (number <= last && !isBehindLoss) {
      answers.onAnswered(number); // A higher number is of another series, or of an earlier process.
    }
    ForwardedMessage sent = unanswered.get(number);
    if (sent == null
        || !sent.message().to().equals(answer.from())
        || sent.message().term() != answer.term()) {
      return null;
    }
    if (isChain && answer.result() != ProposeResponse.Result.APPENDED) {
      brokenAt = Math.min(brokenAt, sent.number());
    }
    highestAnswered = Math.max(highestAnswered, sent.number());
    remove(sent);
    return sent;
  }

  /** Returns whether a later message has its answer, so that this one or its answer is lost. */
  boolean isOvertaken(ForwardedMessage sent) {
    return sent.number() < highestAnswered;
  }

  /** Makes the oldest message due if it is lost. A repetition keeps its pause, as a backoff. */
  void hastenLost(long now) {
    ForwardedMessage oldest =
        unanswered.isEmpty() ? null : unanswered.firstEntry().getValue();
    if (oldest != null && isOvertaken(oldest) && oldest.repetitions() == 0) {
      unanswered.put(oldest.number(), oldest.repeatingAt(now));
      deadline = now;
    }
  }

  /** Returns a message that has waited too long, or null. In a chain, only the oldest counts. */
  @Nullable
  ForwardedMessage due(long now) {
    if (now - deadline < 0) {
      return null;
    }
    long next = NEVER;
    for (ForwardedMessage sent : unanswered.values()) {
      if (now - sent.repeatAt() >= 0) {
        return sent;
      }
      next = Math.min(next, sent.repeatAt());
      if (isChain) {
        break;
      }
    }
    deadline = next;
    return null;
  }
}
