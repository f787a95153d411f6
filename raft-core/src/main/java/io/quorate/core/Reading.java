// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.ReadRounds.Remote;
import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.ReadRequest;
import io.quorate.core.api.Refusal;
import io.quorate.core.api.WireSentinels;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.ReadIndex;
import io.quorate.message.ReadIndexResponse;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads without a log entry (dissertation §6.4). A leader lets a quorum confirm that
 * it still leads, or relies on its lease. Another server asks the leader for the index that its
 * state machine must reach first.
 */
final class Reading {
  private static final int MAX_FORWARDED = 1 << 16;
  private static final long FOREVER = Long.MAX_VALUE - 1;

  /** Reads that wait for an answer of the leader. */
  private record Forwarded(List<ReadRequest> reads, NodeId leader, long term, long at) {}

  private final NodeState state;
  private final LeadershipTransfer transfer;
  private final TreeMap<Long, Forwarded> forwarded = new TreeMap<>();
  private int forwardedReads;
  private long lastRequest;

  Reading(NodeState state, LeadershipTransfer transfer) {
    this.state = state;
    this.transfer = transfer;
  }

  /**
   * Returns a new number for a question to the leader. The numbers start at a random value. After a
   * restart, an answer to an old question could otherwise look like an answer to a new one, with a
   * commit index that is too low.
   */
  private long nextRequest() {
    lastRequest = lastRequest == 0 ? state.random.nextLong(1, Long.MAX_VALUE / 2) : lastRequest + 1;
    return lastRequest;
  }

  void onReads(List<ReadRequest> reads) {
    NodeId known = state.role.leader();
    if (state.role instanceof Leader leader) {
      if (transfer.isUnderWay()) {
        fail(reads, Refusal.TRANSFERRING);
      } else if (!leader.reads.add(reads)) {
        fail(reads, Refusal.TOO_MANY);
      }
    } else if (known == null) {
      state.outbox.add(ReadRounds.refusal(reads, state.role));
    } else if (forwardedReads + reads.size() > MAX_FORWARDED) {
      fail(reads, Refusal.TOO_MANY);
    } else {
      forwardedReads += reads.size();
      ask(nextRequest(), new Forwarded(reads, known, state.currentTerm, state.now));
    }
  }

  private void ask(long request, Forwarded question) {
    forwarded.put(request, question);
    state.send(new ReadIndex(state.logId, state.self, question.leader, state.currentTerm, request));
  }

  private void fail(List<ReadRequest> reads, Refusal reason) {
    state.outbox.add(new Effect.ReadsFailed(reads, reason, state.role.leader()));
  }

  /** Handles a question of another server in the current term. */
  void onReadIndex(ReadIndex request) {
    boolean taken = state.role instanceof Leader leader
        && !transfer.isUnderWay()
        && state.configuration().isMember(request.from())
        && leader.reads.add(List.of(new Remote(request.from(), request.request())));
    if (!taken) {
      refuse(request);
    }
  }

  /** Answers a question that this server cannot answer, or that comes from an earlier term. */
  void refuse(ReadIndex request) {
    long removedAt = state.removalOf(request.from());
    // Without a leader, this server may have missed the addition of a joiner that asks.
    if (removedAt > 0 && (state.role.leader() != null || !WireSentinels.isCall(request))) {
      state.send(WireSentinels.removalNotice(request, state.currentTerm, state.diskId, removedAt));
    }
    ReadRounds.answer(state, new Remote(request.from(), request.request()), -1);
  }

  /** Handles the answer of the leader in the current term. */
  void onReadIndexResponse(ReadIndexResponse response) {
    Forwarded question = forwarded.get(response.request());
    if (question == null || !question.leader.equals(response.from())) {
      return;
    }
    forget(response.request());
    if (!response.isGranted()) {
      fail(question.reads, Refusal.NOT_LEADER);
    } else if (state.diskFull && response.index() > state.log.lastIndex()) {
      // The leader sends no entries to this server, so the reads would wait for their timeouts.
      fail(question.reads, Refusal.DISK_FULL);
    } else if (state.health.hangs(state.now)) {
      fail(question.reads, Refusal.STALLED);
    } else {
      state.outbox.add(new Effect.ReadsReady(question.reads, response.index(), Long.MAX_VALUE));
    }
  }

  private void forget(long request) {
    Forwarded question = forwarded.remove(request);
    forwardedReads -= question == null ? 0 : question.reads.size();
  }

  /**
   * Fails the reads that wait for a server which no longer leads. Asks the leader again if it has
   * not answered for two heartbeats, because the question or the answer may be lost.
   */
  void retryOrFail() {
    if (forwarded.isEmpty()) {
      return;
    }
    for (long request : new ArrayList<>(forwarded.keySet())) {
      @Nullable Forwarded question = forwarded.get(request);
      if (question == null) {
        continue;
      }
      if (question.term != state.currentTerm || !question.leader.equals(state.role.leader())) {
        forget(request);
        state.outbox.add(ReadRounds.refusal(question.reads, state.role));
      } else if (state.now - question.at >= 2 * state.options.heartbeatInterval()) {
        ask(request, new Forwarded(question.reads, question.leader, question.term, state.now));
      }
    }
  }

  /** Returns the time of the next repetition. Heartbeats cause it, except in a quiescent group. */
  long deadline() {
    long deadline = Long.MAX_VALUE;
    if (state.quiescentFollower.isQuiescent()) {
      for (Forwarded question : forwarded.values()) {
        deadline = Math.min(deadline, question.at + 2 * state.options.heartbeatInterval());
      }
    }
    return deadline;
  }

  /** Answers the reads that this leader can answer now. */
  void flush(Leader leader) {
    if (!state.hasCommittedInTerm()) {
      return;
    }
    answerByLease(leader);
    if (leader.reads.isNeeded()) {
      do {
        leader.reads.confirm(state, confirmedRound(leader));
      } while (beginRound(leader));
    }
  }

  private boolean beginRound(Leader leader) {
    boolean begun = leader.reads.begin(state.commitIndex, state.now);
    if (begun) {
      leader.followers.forEach(Progress::requestHeartbeat);
    }
    return begun;
  }

  private void answerByLease(Leader leader) {
    if (!state.options.lease()) {
      return;
    }
    leader.reads.onConfirmed(confirmedRound(leader));
    long until = leaseEnd(leader);
    if (until != 0) {
      leader.reads.answerByLease(state, until);
    }
  }

  /** Returns the end of the leader's lease, or 0 if it has none. */
  long leaseEnd(Leader leader) {
    if (!state.options.lease() || !state.hasCommittedInTerm()) {
      return 0;
    }
    // The last quorum made its promise to this leader and for its own members. So the lease does
    // not hold during a change of the members or of the leader.
    boolean quiet = !leader.leaseVoid
        && !transfer.isUnderWay()
        && state.isConfigurationCommitted()
        && !state.configuration().isJoint();
    long until = promisedUntil(leader);
    return quiet && state.now - until < 0 ? until : 0;
  }

  /**
   * Returns the time before which no other leader can be elected, because a quorum has promised to
   * wait at least that long.
   */
  private long promisedUntil(Leader leader) {
    return Quorum.committedIndex(state.configuration(), voter -> {
      Progress follower = leader.reliable(voter);
      return voter.equals(state.self)
          ? FOREVER
          : follower == null ? 0 : follower.contact.promisedUntil();
    });
  }

  /** Returns the newest round that a quorum has answered. */
  private long confirmedRound(Leader leader) {
    return Quorum.committedIndex(state.configuration(), voter -> {
      if (voter.equals(state.self)) {
        return leader.reads.round();
      }
      Progress follower = leader.reliable(voter);
      return follower == null ? 0 : follower.contact.round();
    });
  }
}
