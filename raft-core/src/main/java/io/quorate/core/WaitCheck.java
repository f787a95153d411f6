// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.WaitLimits;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.AppendEntries;
import io.quorate.message.WaitMessage;
import io.quorate.message.WaitMessage.Signal;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lets a follower whose work waits ask the voters whether theirs waits too, and replaces a leader
 * for which a quorum waits. The followers decide that, because a leader behind a clogged link could
 * not even tell them that it gives way: they would hear its old messages for minutes.
 *
 * <p>A follower that <em>distrusts</em> its leader still stores and acknowledges entries, but
 * renews no promise. It starts an ordinary election once a quorum supports the same question. That
 * takes the place of the pre-vote, and also proves that these voters reach each other quickly.
 *
 * <p>If only one follower has callers, nobody can tell which end of its link to the leader is sick.
 * A third voter then offers to lead, which helps in one case and does no harm in the other. If the leader does not answer that offer, two of its links are sick, and the third voter joins the challenge.
 *
 * <p>If all servers are slow, the next leader is no better. So the third leader in a row stays
 * until there was a calm time, which doubles with each replacement. The second one may be replaced,
 * because the sick server can have won the election.
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
final class WaitCheck {
  private static final int MAX_DOUBLINGS = 6;
  private static final int MAX_MOVES = 2;

  /** Number of election timeouts within which the election of a challenger should have ended. */
  private static final int ELECTION = 4;

  final WaitMeter meter;

  private final NodeState state;
  private final Election election;
  private final LeadershipTransfer transfer;
  private final WaitLimits limits;

  // The last question, and the voters that support it. The set is empty if it is no challenge.
  private long askedAt = NEVER;
  private long askAt = NEVER;
  private final Set<NodeId> supporters = new TreeSet<>();

  /** Time since which the leader has been late, or NEVER. */
  private long lateSince = NEVER;

  // The last times at which the leader was not prompt, and at which another voter challenged it
  // in this term.
  private long slowAt = NEVER;
  private long challengedAt = NEVER;
  private long term;

  /** Time at which this term began, or at which this server last told a former leader of it. */
  private long announcedAt;

  /** Time at which the leader last said that it waits for its state machine. */
  private long excusedAt = NEVER;

  // The last leader that this server has helped to replace, and the calm time that must follow.
  private @Nullable NodeId replaced;
  private long replacedAt = NEVER;
  private long neededCalm;

  // The last known leader, and how often it has changed since the last calm time.
  private @Nullable NodeId lastLeader;
  private int moves;

  /** Last time at which this server did not distrust its leader. */
  private long trustedAt;

  /** Time at which this server last began to hand over because of an offer. */
  private long handedOverAt = NEVER;

  // The commit index at a recent challenge, and its time.
  private long recentCommit;
  private long recentCommitAt = NEVER;

  WaitCheck(NodeState state, Election election, LeadershipTransfer transfer) {
    this.state = state;
    this.election = election;
    this.transfer = transfer;
    this.limits = WaitLimits.of(state.options);
    this.meter = new WaitMeter(state, limits);
  }

  void onAppendEntries(AppendEntries request) {
    if (limits.timeout() > 0) {
      meter.onAppendEntries(request);
    }
  }

  /**
   * Tells a leader of an earlier term that the group serves without it. The refusals of its requests
   * may wait in a clogged link for minutes, and it would take that for a shared slowness.
   */
  void onFormerLeader(NodeId former) {
    if (term == state.currentTerm && state.now - announcedAt >= limits.slow() && serves()) {
      announcedAt = state.now;
      send(former, Signal.REPLACED, state.now);
    }
  }

  void flush() {
    if (limits.timeout() == 0) {
      return;
    }
    meter.measure();
    if (term != state.currentTerm) {
      term = state.currentTerm;
      challengedAt = NEVER;
      announcedAt = state.now;
    }
    countMoves();
    NodeId leader = leaderToFollow();
    boolean distrusts = isLeaderLate() && leader != null && mayReplace();
    trustedAt = distrusts ? trustedAt : state.now;
    state.contact.distrustIn(distrusts ? state.currentTerm : -1);
    if (leader != null && (distrusts || meter.longest() >= limits.slow()) && state.now >= askAt) {
      ask();
    }
  }

  private void countMoves() {
    NodeId leader = state.role.leader();
    if (leader != null && !leader.equals(lastLeader)) {
      moves += lastLeader == null ? 0 : 1;
      lastLeader = leader;
    }
    if (meter.calmFor() >= Math.max(neededCalm, limits.slow())) {
      moves = 0;
    }
  }

  /**
   * Judges the wait for the leader. Only a server whose callers suffer begins a challenge, because
   * slow commits may be a bulk load with long timeouts. A short wait is enough to join one.
   */
  private boolean isLeaderLate() {
    long wait = meter.forLeader();
    slowAt = wait >= limits.prompt() ? state.now : slowAt;
    if (Math.min(wait, meter.ofRequests()) < limits.late() - limits.prompt()) {
      lateSince = NEVER;
    } else if (lateSince == NEVER) {
      lateSince = state.now;
    }
    // After a pause of all servers, everything is late for a moment.
    boolean staysLate = lateSince != NEVER && state.now - lateSince >= limits.prompt();
    return staysLate || state.now - Math.min(slowAt, challengedAt) < limits.slow();
  }

  private @Nullable NodeId leaderToFollow() {
    return state.role instanceof Leader ? null : state.role.leader();
  }

  private boolean mayReplace() {
    boolean isBack = replaced != null && state.contact.isLeader(replaced);
    return state.options.electionTimers()
        && !meter.isSlowItself()
        && state.now - excusedAt >= limits.late()
        && (moves < MAX_MOVES || (isBack && state.now - replacedAt >= neededCalm));
  }

  /** Returns whether this server wants another leader, and no lease relies on it any more. */
  private boolean wantsElection() {
    return state.contact.distrusts(state.currentTerm)
        && !state.contact.isPromised(state.now)
        && !state.hasLostDisk();
  }

  private void ask() {
    endQuestion();
    askedAt = state.now;
    boolean challenges = wantsElection()
        && state.isVoter()
        && state.now - trustedAt >= state.preferred() * state.options.electionTimeout();
    if (challenges) {
      supporters.add(state.self);
    }
    Signal type = challenges ? Signal.CHALLENGE : Signal.WAITING;
    state.otherVoters().forEach(voter -> send(voter, type, askedAt));
  }

  /** Plans the next question. The random part keeps two challengers apart. */
  private void endQuestion() {
    long half = state.options.electionTimeout() / 2;
    askAt = state.now + half + state.random.nextLong(half / 2 + 1);
    supporters.clear();
  }

  /** Handles a message of the current term. */
  void onMessage(NodeId from, WaitMessage message) {
    Signal type = message.type();
    if (from.equals(leaderToFollow())) {
      meter.onLeaderAnswered(message.askedAt());
    }
    if (type == Signal.WAITING || type == Signal.CHALLENGE) {
      challengedAt = type == Signal.CHALLENGE ? state.now : challengedAt;
      Signal answer = answer(message);
      send(from, answer, message.askedAt());
      if (type == Signal.CHALLENGE && answer == Signal.SERVING) {
        offerToLead(message);
      }
    } else if (type == Signal.OFFER && state.role instanceof Leader leader) {
      send(from, answer(message), message.askedAt());
      onOffer(leader, from);
    } else if (type == Signal.SERVING) {
      meter.onOtherServed();
    } else if (type == Signal.APPLYING) {
      excusedAt = state.now; // The leader knows better whether another state machine is faster.
    } else if (type == Signal.SUPPORT && message.askedAt() == askedAt) {
      onSupport(from);
    }
  }

  private Signal answer(WaitMessage question) {
    if (question.type() == Signal.CHALLENGE
        && wantsElection()
        && question.lastIndex() >= state.log.lastIndex()) {
      endQuestion();
      return Signal.SUPPORT;
    } else if (state.role instanceof Leader && meter.waitsOnlyForApply()) {
      return Signal.APPLYING;
    }
    return serves() ? Signal.SERVING : Signal.WAITING_TOO;
  }

  private boolean serves() {
    return state.role.leader() != null && meter.calmFor() >= limits.prompt();
  }

  /**
   * Offers to lead, unless the challenger lacks older entries and so seems to be the sick one, or this
   * server has handed over for it in vain.
   */
  private void offerToLead(WaitMessage challenge) {
    if (state.now - recentCommitAt >= limits.slow()) {
      recentCommit = state.commitIndex;
      recentCommitAt = state.now;
    }
    NodeId leader = leaderToFollow();
    if (leader != null
        && !state.options.witness()
        && state.options.electionTimers()
        && state.now - handedOverAt >= limits.timeout() << MAX_DOUBLINGS
        && challenge.lastIndex() >= recentCommit
        && !meter.isSlowItself()) {
      meter.onOffered();
      send(leader, Signal.OFFER, state.now);
    }
  }

  /** Hands over if all voters answer. A silent challenger may be sending a large command. */
  private void onOffer(Leader leader, NodeId voter) {
    List<NodeId> answering = leader.followers.stream()
        .filter(Progress::isIntact)
        .filter(follower -> follower.contact.isHeardWithin(limits.prompt(), state.now))
        .map(follower -> follower.id)
        .toList();
    if (answering.containsAll(state.otherVoters())
        && !transfer.isUnderWay()
        && state.now - handedOverAt >= limits.timeout()) {
      handedOverAt = state.now;
      transfer.handOver(leader, voter);
    }
  }

  private void onSupport(NodeId voter) {
    supporters.add(voter);
    if (supporters.contains(state.self)
        && state.now < askAt
        && Quorum.isReached(state.configuration(), supporters::contains)
        && election.mayCampaign()
        && leaveLeader()) {
      election.challenge();
    }
  }

  /** Stops protecting a distrusted leader from a candidate of a later term. */
  void onCandidate() {
    if (leaveLeader()) {
      state.hastenElection(); // This server may have received an entry that the candidate lacks.
    }
  }

  private boolean leaveLeader() {
    if (!wantsElection()) {
      return false;
    }
    long longest = limits.timeout() << MAX_DOUBLINGS;
    boolean isRelapse = state.now - replacedAt < 2 * longest;
    neededCalm = isRelapse ? Math.min(2 * neededCalm, longest) : limits.timeout();

    replaced = state.role.leader();
    replacedAt = state.now;
    state.contact.forget();
    return true;
  }

  /** Returns whether a server has just been replaced. With its longer log, it could win again. */
  boolean shuns(NodeId candidate) {
    return candidate.equals(replaced)
        && state.now - replacedAt < ELECTION * state.options.electionTimeout();
  }

  private void send(NodeId to, Signal type, long time) {
    WaitMessage content = new WaitMessage(type, time, state.log.lastIndex());
    state.outbox.add(
        new Effect.SendCheck(content.toMessage(state.logId, state.self, to, state.currentTerm)));
  }
}
