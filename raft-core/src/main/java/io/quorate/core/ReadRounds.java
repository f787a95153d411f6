// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.Effect;
import io.quorate.core.api.ReadRequest;
import io.quorate.core.api.Refusal;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.model.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The rounds of messages in which a quorum confirms that a leader still leads (dissertation §6.4).
 * A read waits for a round that began after the read arrived. If a quorum answers that round, no
 * other leader can have committed an entry before the read.
 *
 * <p>Many reads share a round. The leader numbers the rounds, so that an answer to an earlier round
 * never confirms a later one. If two rounds are in progress, further reads wait, and share the next
 * one.
 *
 * <p>A distant server repeats its question before the answer can arrive. That begins no further
 * round, for which the next read would have to wait.
 */
final class ReadRounds {
  /** A read of another server. */
  record Remote(NodeId from, long request) implements ReadRequest {}

  /** Number of waiting reads from which further ones are rejected. */
  private static final int MAX_WAITING = 1 << 16;

  private static final int MAX_UNDER_WAY = 2;

  /**
   * Reads that wait for the answers to a round.
   *
   * @param index commit index at the start of the round, up to which the reads must see the log
   */
  private record Confirming(List<ReadRequest> reads, long round, long index) {}

  /** The number of a server's question, and whether a quorum has confirmed the term since it. */
  private record Question(long request, boolean isConfirmed) {}

  private record Answer(Remote read, long index) {}

  private final Map<NodeId, Question> lastQuestions = new TreeMap<>();

  /** Answers that need no round, and leave with the next flush. */
  private final List<Answer> answers = new ArrayList<>();

  private List<ReadRequest> waiting = new ArrayList<>();
  private final ArrayDeque<Confirming> underWay = new ArrayDeque<>();
  private long round;

  /**
   * Time at which each round began; no message of the round was sent earlier. Empty without leases.
   */
  private final TreeMap<Long, Long> begunAt = new TreeMap<>();

  private final boolean lease;

  /**
   * Creates the rounds of a new leader.
   *
   * @param lease whether the leader uses leases, and so needs the times of the rounds
   */
  ReadRounds(boolean lease) {
    this.lease = lease;
  }

  /** Returns the newest round, or 0 before the first one. */
  long round() {
    return round;
  }

  /**
   * Adds reads. Returns false if too many reads wait already: a leader that reaches no quorum would
   * otherwise collect reads whose callers have given up long ago.
   */
  boolean add(List<ReadRequest> reads) {
    if (waiting.size() >= MAX_WAITING) {
      return false;
    }
    waiting.addAll(reads);
    return true;
  }

  /** Adds the read of another server, unless it waits already. Returns false like {@link #add}. */
  boolean addOnce(Remote read) {
    Question question = new Question(read.request, false);
    if (!question.equals(lastQuestions.get(read.from)) && !add(List.of(read))) {
      return false;
    }
    lastQuestions.put(read.from, question);
    return true;
  }

  /** Returns whether this read repeats its server's last question, which a quorum has confirmed. */
  boolean isConfirmed(Remote read) {
    return new Question(read.request, true).equals(lastQuestions.get(read.from));
  }

  /** Adds a read that needs no round. */
  void addConfirmed(Remote read, long index) {
    lastQuestions.put(read.from, new Question(read.request, true));
    answers.add(new Answer(read, index));
  }

  /** Sends the answers that needed no round, behind the entries that their reads need. */
  void afterSending(NodeState state) {
    for (Answer answer : answers) {
      answer(state, answer.read, answer.index);
    }
    answers.clear();
  }

  /** Forgets the last question of a removed member. */
  void forget(NodeId member) {
    lastQuestions.remove(member);
  }

  /**
   * Begins a round for the waiting reads. Returns whether it did. While another round is in
   * progress, waits for twice as many reads as that one has. Otherwise most rounds would confirm
   * only a few reads.
   */
  boolean begin(long commitIndex, long now) {
    Confirming last = underWay.peekLast();
    int enough = last == null ? 1 : 2 * last.reads.size();
    if (waiting.size() < enough || underWay.size() >= MAX_UNDER_WAY) {
      return false;
    }
    beginRound(now);
    underWay.add(new Confirming(waiting, round, commitIndex));
    waiting = new ArrayList<>();
    return true;
  }

  /** Begins a round. All messages from now on belong to it. */
  void beginRound(long now) {
    round++;
    if (lease) {
      begunAt.put(round, now);
    }
  }

  /** Returns whether there are reads that no quorum has confirmed yet. */
  boolean isNeeded() {
    return !underWay.isEmpty() || !waiting.isEmpty();
  }

  /** Answers the reads of all rounds up to this one, which a quorum has answered. */
  void confirm(NodeState state, long answeredRound) {
    while (!underWay.isEmpty() && underWay.element().round <= answeredRound) {
      Confirming confirmed = underWay.remove();
      ready(state, confirmed.reads, confirmed.index, Long.MAX_VALUE);
    }
  }

  /** Forgets the times of all rounds before this one, which a quorum has answered. */
  void onConfirmed(long confirmed) {
    Long last = begunAt.floorKey(confirmed);
    if (last != null) {
      begunAt.headMap(last).clear();
    }
  }

  /**
   * Returns the time until which the promise of a follower holds at least, or 0 if that is unknown.
   * The follower made the promise when it received a message of this round.
   *
   * @param share part of the promise that counts, because clocks have different speeds
   */
  long promisedUntil(long answeredRound, long promise, double share) {
    Map.Entry<Long, Long> begun = promise == 0 ? null : begunAt.floorEntry(answeredRound);
    return begun == null ? 0 : begun.getValue() + (long) (promise * share);
  }

  /**
   * Answers the reads that may rely on the lease.
   *
   * @param until end of the lease
   */
  void answerByLease(NodeState state, long until) {
    List<ReadRequest> leased = waiting.stream().filter(ReadRequest::lease).toList();
    if (!leased.isEmpty()) {
      waiting.removeIf(ReadRequest::lease);
      ready(state, leased, state.commitIndex, until);
    }
  }

  private void ready(NodeState state, List<ReadRequest> reads, long index, long validUntil) {
    List<ReadRequest> own = new ArrayList<>(reads.size());
    for (ReadRequest read : reads) {
      if (read instanceof Remote remote) {
        lastQuestions.replace(
            remote.from, new Question(remote.request, false), new Question(remote.request, true));
        answer(state, remote, index);
      } else {
        own.add(read);
      }
    }
    if (!own.isEmpty()) {
      state.outbox.add(new Effect.ReadsReady(own, index, validUntil));
    }
  }

  /**
   * Tells another server the index that its read must wait for, or -1 if this server cannot tell.
   */
  static void answer(NodeState state, Remote remote, long index) {
    state.send(new ReadIndexResponse(
        state.logId, state.self, remote.from(), state.currentTerm, remote.request(), index));
  }

  /** Fails all reads, because this server leads no longer or transfers its leadership. */
  void failAll(NodeState state, Role next) {
    List<ReadRequest> own = new ArrayList<>();
    answers.forEach(answer -> waiting.add(answer.read));
    answers.clear();
    lastQuestions.clear();
    underWay.add(new Confirming(waiting, round, 0));
    for (Confirming confirming : underWay) {
      for (ReadRequest read : confirming.reads) {
        if (read instanceof Remote remote) {
          answer(state, remote, -1);
        } else {
          own.add(read);
        }
      }
    }
    underWay.clear();
    waiting = new ArrayList<>();
    if (!own.isEmpty()) {
      state.outbox.add(refusal(own, next));
    }
  }

  /** Returns the refusal of reads by a server in this role. */
  static Effect.ReadsFailed refusal(List<ReadRequest> reads, Role role) {
    Refusal reason = Refusal.NOT_LEADER;
    if (role instanceof Role.Stopped) {
      reason = Refusal.STOPPED;
    } else if (role instanceof Role.Leader) {
      reason = Refusal.TRANSFERRING;
    }
    return new Effect.ReadsFailed(reads, reason, role.leader());
  }
}
