// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Candidate;
import io.quorate.core.Role.Follower;
import io.quorate.core.Role.Leader;
import io.quorate.core.Role.PreCandidate;
import io.quorate.core.quorum.Quorum.Vote;
import io.quorate.core.quorum.VoteTally;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The work of a server that wants to lead: it asks for pre-votes (dissertation §9.6), then for
 * votes (§3.4), and counts the answers. {@link Voting} gives the answers.
 */
final class Election {
  private final NodeState state;
  private final LeaderLog leaderLog;
  private final Applying applying;
  private final VoteResponseHints voteHints;

  /** Leader that this server forgot last, or null. */
  private @Nullable NodeId gone;

  /** Time at which to ask again for the missing pre-votes or votes, or Long.MAX_VALUE. */
  private long askAgainAt;

  /** Time at which this candidate's vote was durable, and its first requests left. */
  private long askedAt;

  private boolean isByTransfer;

  Election(NodeState state, LeaderLog leaderLog, Applying applying, VoteResponseHints voteHints) {
    this.state = state;
    this.leaderLog = leaderLog;
    this.applying = applying;
    this.voteHints = voteHints;
  }

  /** Handles the end of the election timeout. */
  void onElectionDeadline() {
    state.timer.restart();
    if (!mayCampaign()) {
      // Without this step, requests that wait for the old leader would wait forever (Q5).
      state.become(new Follower(null));
      return;
    }
    if (isVoteBeingWritten()) {
      // The vote may still elect its candidate. Requests for the next term would leave together
      // with the vote, and depose that leader at once.
      return;
    }
    if (state.role instanceof Candidate) {
      state.timer.extension.onGivenUp(state.currentTerm);
    }
    if (state.options.preVote()) {
      askForPreVotes();
    } else {
      campaign(false);
    }
  }

  private boolean isVoteBeingWritten() {
    return state.role.leader() == null
        && state.votedFor != null
        && !state.persistence.isDurable(state);
  }

  /** Starts an election now, as if this server had not heard a leader. */
  void campaign() {
    // With leases, this server has promised not to elect another leader for a while (P22).
    if (!(state.role instanceof Leader) && !state.contact.isPromised(state.now)) {
      state.contact.forget();
      onElectionDeadline();
    }
  }

  /**
   * Forgets the leader, because its process has ended, and soon starts an election. The input is
   * repeated, so that this server tries again if the other voters did not know of the end yet, or
   * if two servers divided the votes.
   */
  void onForgetLeader(@Nullable NodeId leader) {
    NodeId known = state.role.leader() == null ? gone : state.role.leader();
    if (leader == null || !leader.equals(known)) {
      return;
    }
    // A process that has ended gives no vote, so this server may have lost its election.
    if (state.role instanceof PreCandidate preCandidate) {
      preCandidate.tally().count(leader, false);
      onPreVoteCounted(preCandidate);
    } else if (state.role instanceof Candidate candidate) {
      count(candidate, leader, false);
    }
    if (!(state.role instanceof Follower)) {
      return;
    }
    boolean isBeingRemoved =
        !state.configuration().isMember(state.self) && !state.isConfigurationCommitted();
    if (!isBeingRemoved) {
      state.timer.hastenTurn();
    }
    if (state.contact.isPromised(state.now) || isBeingRemoved) {
      // With leases, this server has promised not to elect another leader for a while (P22). A
      // leader that removes this server still tells it the commit.
      return;
    }
    gone = leader;
    state.contact.forget();
    state.become(new Follower(null));
    // Another candidate that has this server's vote tries again by itself if it loses.
    NodeId vote = state.votedFor;
    boolean awaitsWinner = vote != null && !vote.equals(state.self) && !vote.equals(leader);
    // On slow disks, all rivals would begin within one write, and divide the votes in every term.
    boolean isSlow = state.timer.extension.extension() > 0;
    if (!state.timer.isFirstAttempt() && !awaitsWinner && !isSlow) {
      state.timer.hastenElection();
    }
  }

  /** Starts an election because the leader transfers its leadership to this server (§3.10). */
  void onTimeoutNow(TimeoutNow request) {
    // There is no pre-vote here: the next heartbeat of the old leader would end it (P9). An
    // unconfirmed server may have forgotten entries that the leader still takes for stored (E32).
    if (mayCampaign()
        && request.from().equals(state.role.leader())
        && state.restartWait.isConfirmed()) {
      state.timer.restart();
      campaign(true);
    }
  }

  /** Starts an election without a pre-vote, because a quorum wants to replace the leader. */
  void challenge() {
    state.timer.restart();
    campaign(false);
  }

  /**
   * Returns whether this server may ask for votes. It must be a voter and use the disk on which it
   * became one. Its log must contain the configuration that an operator has forced, and must not be
   * in the middle of its replacement by a snapshot.
   *
   * <p>A server may still ask for votes if the entry that removes it is in its log but not known to
   * be committed. Its log may be the only one that a quorum accepts (§4.2.2).
   */
  boolean mayCampaign() {
    ClusterConfiguration mandate = state.configuration().isVoter(state.self)
        ? state.configuration()
        : state.settledConfiguration();
    return !(state.role instanceof Leader)
        && mandate.isVoter(state.self)
        && mandate.acceptsDisk(state.self, state.diskId)
        && state.removedAt == 0
        && !state.isForming()
        && state.log.lastIndex() >= state.logId.fork().entry().index()
        && !applying.isInstalling();
  }

  private void askForPreVotes() {
    PreCandidate preCandidate = new PreCandidate(new VoteTally());
    state.become(preCandidate);
    preCandidate.tally().count(state.self, true);
    state.restartWait.onPreElection();
    askForPreVotes(preCandidate);
    onPreVoteCounted(preCandidate);
  }

  private void askForPreVotes(PreCandidate preCandidate) {
    askAgainAt = state.now + 2 * state.options.heartbeatInterval();
    // A server that waits although it has a quorum also needs the voters that have refused.
    boolean needsAll = preCandidate.tally().outcome(state.configuration()) == Vote.WON;
    for (NodeId voter : state.otherVoters()) {
      if (needsAll
          ? !state.restartWait.hasGranted(voter)
          : !preCandidate.tally().contains(voter)) {
        state.send(
            new PreVote(state.logId, state.self, voter, state.currentTerm + 1, state.log.last()));
      }
    }
  }

  /**
   * Starts an election if the timeout has ended. Asks again for the missing pre-votes or votes,
   * because a message may be lost, and the network may work again before the next timeout.
   */
  void onTime() {
    if (state.options.electionTimers() && state.now - state.timer.deadline() >= 0) {
      state.timer.onTimeout();
      onElectionDeadline();
    } else if (state.role instanceof PreCandidate preCandidate && state.now - askAgainAt >= 0) {
      askForPreVotes(preCandidate);
      onPreVoteCounted(preCandidate); // The wait for a restarted voter may have ended.
    } else if (state.role instanceof Candidate candidate && state.now >= askAgainAt) {
      askAgain(candidate);
    } else if (state.now >= state.removalDeadline()) {
      state.timer.onTimeout();
      state.become(new Follower(null));
    }
  }

  /** Returns the time of the next call of {@link #onTime} that has an effect. */
  long deadline() {
    long deadline = Math.min(state.timer.deadline(), state.removalDeadline());
    boolean asks = state.role instanceof PreCandidate || state.role instanceof Candidate;
    return asks ? Math.min(deadline, askAgainAt) : deadline;
  }

  /**
   * Enters a new term and asks for votes.
   *
   * @param transfer whether the leader asked for this election, so that voters do not protect it
   */
  private void campaign(boolean transfer) {
    state.enterTerm(ForkTermJump.nextTerm(state));
    state.votedFor = state.self;
    isByTransfer = transfer;
    state.timer.extension.onVoted(state.now);
    state.clocks.onCampaign(state.now);
    Candidate candidate = new Candidate(new VoteTally());
    state.become(candidate);
    askAgainAt = Long.MAX_VALUE;
    askForVotes(candidate);
  }

  private void askForVotes(Candidate candidate) {
    // The new term and the vote for itself must be on disk before another server learns of them,
    // and send waits for that. After a crash, this server could otherwise vote for another
    // candidate in the same term.
    for (NodeId voter : state.otherVoters()) {
      if (!candidate.tally().contains(voter)) {
        state.send(new RequestVote(
            state.logId, state.self, voter, state.currentTerm, state.log.last(), isByTransfer));
      }
    }
  }

  /** Repeats the requests for votes with doubling pauses, for one election timeout. */
  private void askAgain(Candidate candidate) {
    long waited = state.now - askedAt;
    long timeout = state.options.electionTimeout();
    if (waited < timeout) {
      askForVotes(candidate);
    }
    askAgainAt = 2 * waited < timeout ? state.now + waited : Long.MAX_VALUE;
  }

  /** Counts this candidate's own vote once it is on disk. */
  void onDurable() {
    if (state.role instanceof Candidate candidate && state.persistence.isDurable(state)) {
      if (state.timer.extension.onDurable(state.now) && state.timer.extension.extension() > 0) {
        state.timer.awaitVotes(); // The requests leave only now.
      }
      if (!candidate.tally().contains(state.self)) {
        askedAt = state.now;
        askAgainAt = state.now + state.options.heartbeatInterval();
      }
      count(candidate, state.self, true);
    }
  }

  void onPreVoteResponse(PreVoteResponse response) {
    voteHints.noteRemoval(response.from(), response.removedAt());
    voteHints.note(response.from(), response.diskId());
    state.restartWait.onAnswer(response.from(), response.granted());
    if (response.granted()) {
      if (state.role instanceof PreCandidate preCandidate
          && response.term() == state.currentTerm + 1) {
        if (state.configuration().acceptsDisk(response.from(), response.diskId())) {
          preCandidate.tally().count(response.from(), true);
          state.restartWait.onGranted(response.from(), response.unconfirmedNanos());
        }
        onPreVoteCounted(preCandidate);
      }
    } else if (response.term() > state.currentTerm) {
      state.enterTerm(response.term());
      state.become(new Follower(null));
      state.hastenAfterStart();
    } else if (state.role instanceof PreCandidate preCandidate
        // In the first attempt, the voter may only notice the loss later, and is asked again.
        && !state.timer.isFirstAttempt()) {
      preCandidate.tally().count(response.from(), false);
      onPreVoteCounted(preCandidate);
    }
  }

  void onRemoved(Removed news) {
    voteHints.noteRemoval(news.from(), news.removedAt());
    voteHints.note(news.from(), news.diskId());
  }

  private void onPreVoteCounted(PreCandidate preCandidate) {
    switch (preCandidate.tally().outcome(state.configuration())) {
      case WON -> {
        if (state.restartWait.allowsElection(voteHints.lostDisks())) {
          state.timer.restart();
          campaign(false);
        }
      }
      case LOST -> state.become(new Follower(null));
      case PENDING -> {}
    }
  }

  /** Handles a response of the current term. */
  void onRequestVoteResponse(RequestVoteResponse response) {
    voteHints.note(response.from(), response.diskId());
    // A vote from a replaced disk does not count. The voter may have voted for another candidate in
    // this term, and the new disk does not know that (F12).
    if (state.role instanceof Candidate candidate
        && state.configuration().acceptsDisk(response.from(), response.diskId())) {
      count(candidate, response.from(), response.granted());
    } else {
      onLateResponse(response);
    }
  }

  /** Handles a response that no longer counts, but may show that the election was too short. */
  void onLateResponse(RequestVoteResponse response) {
    if (response.granted()) {
      state.timer.extension.onLateVote(response.term());
    }
  }

  private void count(Candidate candidate, NodeId voter, boolean grants) {
    candidate.tally().count(voter, grants);
    switch (candidate.tally().outcome(state.configuration())) {
      case WON -> leaderLog.takeOffice();
      case LOST -> state.become(new Follower(null));
      case PENDING -> {}
    }
  }

  /** Returns whether the former leader has asked for the last election of this server. */
  boolean isByTransfer() {
    return isByTransfer;
  }
}
