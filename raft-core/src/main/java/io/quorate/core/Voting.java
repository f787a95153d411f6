// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Follower;
import io.quorate.core.Role.Leader;
import io.quorate.core.Role.PreCandidate;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The work of a voter. It grants its vote if all of this is true (dissertation §3.4):
 *
 * <ul>
 *   <li>It has not voted for another candidate in this term, and knows no leader of this term.
 *   <li>The log of the candidate is at least as up to date as its own.
 *   <li>It has heard no other leader within the last election timeout (§4.2.3), and has no promise
 *       to another leader to keep (§6.4.1). This condition does not apply if the leader asked the
 *       candidate to take over.
 * </ul>
 *
 * <p>A pre-vote only says how the server would vote (§9.6). It follows the same rules, without the
 * exception, because such a candidate asks for no pre-votes. A follower in a quiescent group asks
 * its leader first ({@link QuiescentFollower}).
 */
final class Voting {
  private final NodeState state;

  /** Term of this server's vote for another candidate while that vote is not on disk yet, or 0. */
  private long voteOnItsWay;

  /** Last pre-vote, if this server has refused or deferred it for the sake of its leader. */
  private @Nullable PreVote heldBack;

  /** Time of the last pre-vote. */
  private long askedAt;

  Voting(NodeState state) {
    this.state = state;
  }

  void onPreVote(PreVote request) {
    askedAt = state.now;
    boolean hasOtherLog = !request.last().equals(state.log.last());
    if (answer(request) && state.timer.yieldTo(request.from(), hasOtherLog)) {
      state.become(new Follower(state.role.leader()));
    }
  }

  /**
   * Answers a candidate again that noticed the loss earlier, and may have given up since. It does
   * not repeat a refusal, because each message to an ended process reports that end again.
   */
  void onLeaderGone() {
    if (heldBack != null
        && heldBack.term() > state.currentTerm
        && state.role.leader() == null
        && !hearsOtherLeaderThan(heldBack.from())) {
      if (state.now - askedAt < state.options.heartbeatInterval()) {
        onPreVote(heldBack);
      } else {
        answer(heldBack); // An old request says nothing about this election.
      }
    }
  }

  /** Returns whether this server has granted the pre-vote. */
  private boolean answer(PreVote request) {
    heldBack = request;
    if (!hearsOtherLeaderThan(request.from()) && state.quiescentFollower.defers(request.from())) {
      return false;
    }
    heldBack = hearsOtherLeaderThan(request.from()) ? request : null;
    boolean grant = wouldVote(request) && !hearsOtherLeaderThan(request.from());
    boolean isBehind = !request.last().isAtLeastAsUpToDateAs(state.log.last());
    if (isBehind && !hearsOtherLeaderThan(request.from())) {
      onCandidateBehind(request.from());
    }
    if (!wouldVote(request)) {
      state.hastenAfterStart();
    }
    // A granted pre-vote carries the requested term: with its own lower term, the answer would look
    // outdated. A refusal carries this server's own term, so that the other one learns it (P4).
    long term = grant ? request.term() : state.currentTerm;
    state.send(new PreVoteResponse(
        state.logId,
        state.self,
        request.from(),
        term,
        grant,
        state.diskId,
        state.removalOf(request.from()),
        state.restartWait.rest()));
    return grant;
  }

  private boolean wouldVote(PreVote request) {
    // A candidate that has this server's vote in that term has forgotten it, and may have led the
    // term already (E32).
    boolean free = request.term() > state.currentTerm
        || (request.term() == state.currentTerm
            && state.votedFor == null
            && isVoteFree(request.from()));
    return free && request.last().isAtLeastAsUpToDateAs(state.log.last());
  }

  /** May bring this server's own election forward, because the candidate lacks some entries. */
  private void onCandidateBehind(NodeId candidate) {
    if (state.options.witness()) {
      // Perhaps no other server can win, and witnesses usually wait longer than others.
      state.timer.hastenElection();
    } else if (hasNoRivalBut(candidate)) {
      state.timer.skipRandomWait();
    }
  }

  /** Returns whether this server has a leader that no third voter could replace. */
  private boolean hasNoRivalBut(NodeId candidate) {
    NodeId leader = state.timer.isFirstAttempt() ? state.timer.lastLeader() : state.role.leader();
    return state.role instanceof Follower
        && leader != null
        && state.configuration().allVoters().stream()
            .allMatch(voter ->
                voter.equals(state.self) || voter.equals(candidate) || voter.equals(leader));
  }

  /**
   * Returns whether to ignore a candidate of a later term completely, so that this server does not
   * even enter that term (§4.2.3, §6.4.1).
   */
  boolean ignores(RequestVote request) {
    return request.term() > state.currentTerm
        && !request.transfer()
        && hearsOtherLeaderThan(request.from());
  }

  /** Handles a request of the current term or an earlier one. */
  void onRequestVote(RequestVote request) {
    EntryId last = state.log.last();
    boolean grant = request.term() == state.currentTerm
        && isVoteFree(request.from())
        && !protectsOtherLeader(request)
        && request.last().isAtLeastAsUpToDateAs(last);
    RequestVoteResponse response = new RequestVoteResponse(
        state.logId,
        state.self,
        request.from(),
        state.currentTerm,
        grant,
        state.diskId,
        state.clocks.read(state.self, state.now));
    if (grant && state.votedFor != null) {
      // A repeated request restarts no timer, or a candidate that hears no answers would keep
      // others from campaigning. While the vote is being written, the first answer is still to
      // come.
      if (state.persistence.isDurable(state)) {
        state.outbox.send(response);
      }
    } else if (grant) {
      state.votedFor = request.from();
      if (state.role instanceof PreCandidate) {
        state.become(new Follower(null));
      }
      state.timer.restart();
      state.persistence.promise(response);
      voteOnItsWay = state.currentTerm;
      state.timer.extension.onVoted(state.now);
    } else {
      if (request.term() == state.currentTerm && state.self.equals(state.votedFor)) {
        state.timer.extension.onRival();
      }
      state.send(response);
    }
  }

  /**
   * Returns whether this server can still vote for the candidate in this term. It gives one vote in
   * each term, and none once it knows the leader. It may repeat the same vote.
   */
  private boolean isVoteFree(NodeId candidate) {
    return state.votedFor == null ? state.role.leader() == null : state.votedFor.equals(candidate);
  }

  /**
   * Returns whether to refuse the vote to protect another leader. Another message may have moved
   * this server to the term of the candidate, so that {@link #ignores} does not apply. The promise
   * to the old leader still holds then, because the lease relies on it (§6.4.1).
   */
  private boolean protectsOtherLeader(RequestVote request) {
    return state.votedFor == null && !request.transfer() && hearsOtherLeaderThan(request.from());
  }

  private boolean hearsOtherLeaderThan(NodeId candidate) {
    boolean sticks = state.options.stickiness();
    boolean hears = state.contact.isPromised(state.now)
        || (sticks && state.contact.isHeardWithin(state.options.electionTimeout(), state.now));
    return (sticks && state.role instanceof Leader)
        || (hears && !state.contact.isLeader(candidate));
  }

  /** Waits for the new leader once a vote for it is on disk. */
  void onDurable() {
    boolean isOnItsWay = state.votedFor != null && voteOnItsWay == state.currentTerm;
    if (isOnItsWay && state.persistence.isDurable(state)) {
      // The candidate receives the vote only now. With a slow disk, the timeout that began when
      // this server decided could end before the candidate becomes the leader (E6).
      voteOnItsWay = 0;
      state.timer.extension.onDurable(state.now);
      state.timer.awaitVotes();
    }
  }
}
