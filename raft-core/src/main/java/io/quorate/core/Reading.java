// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.ReadRounds.Remote;
import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.ReadRequest;
import io.quorate.core.api.Refusal;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.Message;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads without a log entry (dissertation §6.4). A leader lets a quorum confirm that
 * it still leads, or relies on its lease. Another server asks the leader for the index that its
 * state machine must reach first.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class Reading {
  private static final int MAX_FORWARDED = 1 << 16;
  private static final long FOREVER = Long.MAX_VALUE - 1;

  /** Reads that wait for an answer of the leader. No read may join them after the question. */
  private record Forwarded(List<ReadRequest> reads, NodeId leader, long term) {}

  private final NodeState state;
  private final LeadershipTransfer transfer;

  /** Open questions by their numbers. All went to the same leader in the same term. */
  private final TreeMap<Long, Forwarded> forwarded = new TreeMap<>();

  private int forwardedReads;
  private long lastRequest;

  /** Time at which the newest open question is repeated. */
  private long repeatAt;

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

  void onReads(Input.Reads input) {
    List<ReadRequest> reads = input.reads();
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
      ask(known, reads);
    }
  }

  private void ask(NodeId leader, List<ReadRequest> reads) {
    if (forwarded.isEmpty()) {
      postponeRepetition();
    }
    long request = nextRequest();
    long term = state.currentTerm;
    forwarded.put(request, new Forwarded(reads, leader, term));
    forwardedReads += reads.size();
    state.send(new ReadIndex(state.logId, state.self, leader, term, request, state.diskId));
  }

  private void postponeRepetition() {
    repeatAt = state.now + 2 * state.options.heartbeatInterval();
  }

  private void fail(List<ReadRequest> reads, Refusal reason) {
    state.outbox.add(new Effect.ReadsFailed(reads, reason, state.role.leader()));
  }

  /** Handles a question of another server in the current term. */
  void onReadIndex(ReadIndex request) {
    Leader leader = leaderFor(request.from());
    if (leader == null || !take(leader, request)) {
      refuse(request, request.request());
    }
  }

  /** Handles a call in the current term like a read, whose round sends the heartbeats. */
  void onCall(Call call) {
    Leader leader = leaderFor(call.from());
    if (leader == null || !leader.reads.add(List.of(new Remote(call.from(), Call.REQUEST)))) {
      refuse(call, Call.REQUEST);
    }
  }

  /** Returns the role of this server if it takes the questions of another one. */
  private @Nullable Leader leaderFor(NodeId asker) {
    return state.role instanceof Leader leader
            && !transfer.isUnderWay()
            && state.configuration().isMember(asker)
        ? leader
        : null;
  }

  /** Returns false if too many reads wait. */
  private boolean take(Leader leader, ReadIndex request) {
    Remote read = new Remote(request.from(), request.request());
    Progress asker = leader.reliable(request.from());
    if (asker == null
        || !(confirmsTerm(asker, request.diskId()) || leader.reads.isConfirmed(read))) {
      return leader.reads.addOnce(read);
    }
    leader.reads.addConfirmed(read, state.commitIndex);
    asker.commit.onRead(state.commitIndex);
    if (!asker.isReplicating()) {
      asker.requestHeartbeat(); // Its answer resumes a probe.
    }
    return true;
  }

  /**
   * Returns whether a question proves that no later leader was elected before its reads began
   * (Q19). The asker was in this term after they began, and this leader still is, so it suffices
   * that the two are a quorum. The question may be of any age, so it proves nothing for other
   * reads.
   *
   * <p>A voter can elect a later leader, lose its disk, and follow this leader again. Its earlier
   * answers do not show that, so the question itself must name the recorded disk.
   */
  private boolean confirmsTerm(Progress asker, long diskId) {
    ClusterConfiguration configuration = state.configuration();
    Member member = configuration.member(asker.id);
    return member.isDiskKnown()
        && member.diskId() == diskId
        && !asker.disk.isDoubted()
        && state.hasCommittedInTerm()
        && !configuration.isJoint()
        && configuration.isVoter(asker.id)
        && Quorum.isReached(
            configuration, voter -> voter.equals(state.self) || voter.equals(asker.id));
  }

  /** Answers a question that this server cannot answer, or that comes from an earlier term. */
  void refuse(Message request, long number) {
    long removedAt = state.removalOf(request.from());
    // Without a leader, this server may have missed the addition of a joiner that asks.
    if (removedAt > 0 && (state.role.leader() != null || !(request instanceof Call))) {
      state.send(new Removed(
          request.log(), state.self, request.from(), state.currentTerm, state.diskId, removedAt));
    }
    ReadRounds.answer(state, new Remote(request.from(), number), -1);
  }

  /**
   * Handles the answer of the leader in the current term. Its index also serves the earlier
   * questions, because their reads too began before the answered question.
   */
  void onReadIndexResponse(ReadIndexResponse response) {
    long request = response.request();
    Forwarded question = forwarded.get(request);
    if (question == null || !question.leader.equals(response.from())) {
      return;
    }
    if (!response.isGranted()) {
      fail(remove(forwarded.subMap(request, request + 1)), Refusal.NOT_LEADER);
      return;
    }
    postponeRepetition();
    List<ReadRequest> reads = remove(forwarded.headMap(request + 1));
    if (state.diskFull && response.index() > state.log.lastIndex()) {
      // The leader sends no entries to this server, so the reads would wait for their timeouts.
      fail(reads, Refusal.DISK_FULL);
    } else if (state.applyStall.hangs(state.now)) {
      fail(reads, Refusal.STALLED);
    } else {
      state.outbox.add(new Effect.ReadsReady(reads, response.index(), Long.MAX_VALUE));
    }
  }

  /** Removes this view of the open questions, and returns their reads. */
  private List<ReadRequest> remove(Map<Long, Forwarded> questions) {
    List<ReadRequest> reads = new ArrayList<>();
    questions.values().forEach(question -> reads.addAll(question.reads));
    questions.clear();
    forwardedReads -= reads.size();
    return reads;
  }

  /**
   * Fails the reads that wait for a server which no longer leads. Asks the leader again if it has
   * not answered for two heartbeats, because the question or the answer may be lost.
   */
  void retryOrFail() {
    Map.Entry<Long, Forwarded> newest = forwarded.lastEntry();
    if (newest == null) {
      return;
    }
    Forwarded question = newest.getValue();
    if (question.term != state.currentTerm || !question.leader.equals(state.role.leader())) {
      state.outbox.add(ReadRounds.refusal(remove(forwarded), state.role));
    } else if (state.now - repeatAt >= 0) {
      postponeRepetition();
      state.send(new ReadIndex(
          state.logId, state.self, question.leader, question.term, newest.getKey(), state.diskId));
    }
  }

  /** Returns the time of the next repetition. Heartbeats cause it, except in a quiescent group. */
  long deadline() {
    return state.quiescentFollower.isQuiescent() && !forwarded.isEmpty()
        ? repeatAt
        : Long.MAX_VALUE;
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
