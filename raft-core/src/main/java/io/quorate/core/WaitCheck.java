// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.WaitLimits;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.core.waits.WaitBackoff;
import io.quorate.core.waits.WaitOffers;
import io.quorate.core.waits.WaitVerdict;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CheckMessage.Wait.Signal;
import io.quorate.message.types.CoreMessage.Replaced;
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
 * <pre>
 *   from         to           when
 *   CALM         WAITING      work has waited for a fifth of the request timeout
 *   any          DISTRUSTING  {@link WaitVerdict} finds the leader slow; {@link WaitBackoff} agrees
 *   DISTRUSTING  CHALLENGING  this voter's promise has ended, and preferred voters had their turn
 *   any          an earlier   the reason has passed, or the follower has left its leader
 * </pre>
 *
 * <p>A challenger starts an ordinary election once a quorum supports the same question. That takes
 * the place of the pre-vote, and also proves that these voters reach each other quickly. A voter
 * whose own work is prompt may offer to lead instead ({@link WaitOffers}).
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
final class WaitCheck {
  /** What a server thinks of its leader. Each flush derives it from the waits. */
  private enum Stance {
    /** No work waits long, or this server follows nobody. */
    CALM,

    /** The follower asks the voters whether their work waits too. */
    WAITING,

    /**
     * The follower still stores and acknowledges entries, but renews no promise. Once its last
     * promise has ended, it supports a challenger.
     */
    DISTRUSTING,

    /** The follower also asks the voters for their support. */
    CHALLENGING
  }

  final WaitMeter meter;

  private final NodeState state;
  private final Election election;
  private final LeadershipTransfer transfer;
  private final WaitLimits limits;
  private final WaitVerdict verdict;
  private final WaitBackoff backoff;
  private final WaitOffers offers;

  // The last question, and the voters that support it. The set is empty if it is no challenge.
  private long askedAt = NEVER;
  private long askAt = NEVER;
  private final Set<NodeId> supporters = new TreeSet<>();

  /** Last time at which this server did not distrust its leader. */
  private long trustedAt;

  // The term of the last flush, and when it began or was last told to a former leader.
  private long term;
  private long announcedAt;

  WaitCheck(NodeState state, Election election, LeadershipTransfer transfer) {
    this.state = state;
    this.election = election;
    this.transfer = transfer;
    this.limits = WaitLimits.of(state.options);
    this.backoff = new WaitBackoff(state.options, limits);
    this.meter = new WaitMeter(state, limits, backoff);
    this.verdict = new WaitVerdict(meter, limits);
    this.offers = new WaitOffers(state.options, limits);
  }

  void onAppendEntries(AppendEntries request) {
    if (limits.timeout() > 0) {
      meter.onAppendEntries(request);
    }
  }

  /**
   * Tells a leader of an earlier term that the group serves without it. The refusals of its
   * requests may wait in a clogged link for minutes, and it would take that for a shared slowness.
   */
  void onFormerLeader(NodeId former) {
    if (term == state.currentTerm && state.now - announcedAt >= limits.slow() && serves()) {
      announcedAt = state.now;
      state.outbox.add(
          new Effect.SendCheck(new Replaced(state.logId, state.self, former, state.currentTerm)));
    }
  }

  void flush() {
    if (limits.timeout() == 0) {
      return;
    }
    meter.measure();
    if (term != state.currentTerm) {
      term = state.currentTerm;
      verdict.onNewTerm();
      announcedAt = state.now;
    }
    backoff.update(state.role.leader(), meter.calmFor(), state.now);
    verdict.update(state.now);
    Stance stance = takeStance();
    if (state.now < askAt) {
      return;
    }
    if (stance != Stance.CALM) {
      ask(stance);
    } else if (state.role instanceof Leader leader && meter.forCommit() >= limits.slow()) {
      tellLaggingFollowers(leader);
    }
  }

  /**
   * Says that commits are slow. A lagging follower sees the commit index rise, but not the end of
   * the log, and its own questions may wait in a congested link. It would conclude that the others
   * serve. The message has no time, because it must not count as the answer to an offer.
   */
  private void tellLaggingFollowers(Leader leader) {
    endQuestion();
    leader.followers.stream()
        .filter(follower -> follower.matchIndex() < state.commitIndex)
        .forEach(follower -> send(follower.id, Signal.WAITING, NEVER));
  }

  private Stance takeStance() {
    boolean follows = leaderToFollow() != null;
    boolean distrusts = follows
        && state.options.electionTimers()
        && verdict.findsLeaderSlow(state.now)
        && backoff.allowsReplacement(state.contact::isLeader, state.now);
    state.contact.distrustIn(distrusts ? state.currentTerm : -1);
    if (!distrusts) {
      trustedAt = state.now;
      return follows && meter.longest() >= limits.slow() ? Stance.WAITING : Stance.CALM;
    }
    boolean hasTurn = state.now - trustedAt >= state.preferred() * state.options.electionTimeout();
    return wantsElection() && state.isVoter() && hasTurn ? Stance.CHALLENGING : Stance.DISTRUSTING;
  }

  private @Nullable NodeId leaderToFollow() {
    return state.role instanceof Leader ? null : state.role.leader();
  }

  /** Returns whether this server wants another leader, and no lease relies on it any more. */
  private boolean wantsElection() {
    return state.contact.distrusts(state.currentTerm)
        && !state.contact.isPromised(state.now)
        && !state.hasLostDisk()
        && state.restartWait.isConfirmed();
  }

  private void ask(Stance stance) {
    endQuestion();
    askedAt = state.now;
    boolean challenges = stance == Stance.CHALLENGING;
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
  void onMessage(Wait message) {
    NodeId from = message.from();
    Signal type = message.signal();
    if (from.equals(leaderToFollow())) {
      meter.onLeaderAnswered(message.askedAt());
    }
    if (type == Signal.WAITING) {
      send(from, answer(message), message.askedAt());
    } else if (type == Signal.CHALLENGE) {
      onChallenge(from, message);
    } else if (type == Signal.OFFER && state.role instanceof Leader leader) {
      send(from, answer(message), message.askedAt());
      onOffer(leader, from);
    } else if (type == Signal.SERVING) {
      meter.onOtherServed();
    } else if (type == Signal.APPLYING) {
      verdict.onLeaderApplying(state.now);
    } else if (type == Signal.SUPPORT && message.askedAt() == askedAt) {
      onSupport(from);
    }
  }

  private Signal answer(Wait question) {
    if (question.signal() == Signal.CHALLENGE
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

  private void onChallenge(NodeId challenger, Wait challenge) {
    verdict.onChallenge(state.now);
    if (meter.isLeaderDegraded()) {
      takeStance(); // A quiescent follower has had no flush since its server found that out.
    }
    Signal answer = answer(challenge);
    send(challenger, answer, challenge.askedAt());
    NodeId leader = leaderToFollow();
    if (answer == Signal.SERVING
        && offers.wouldLeadFor(challenge, state.commitIndex, state.now)
        && leader != null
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
        && offers.tryHandOver(state.now)) {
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
      state.timer
          .hastenElection(); // This server may have received an entry that the candidate lacks.
    }
  }

  private boolean leaveLeader() {
    if (!wantsElection()) {
      return false;
    }
    backoff.onReplacement(state.role.leader(), state.now);
    state.contact.forget();
    return true;
  }

  /** Returns whether a server has just been replaced. With its longer log, it could win again. */
  boolean shuns(NodeId candidate) {
    return backoff.hasJustReplaced(candidate, state.now);
  }

  private void send(NodeId to, Signal type, long time) {
    state.outbox.add(new Effect.SendCheck(new Wait(
        state.logId, state.self, to, state.currentTerm, type, time, state.log.lastIndex())));
  }
}
