// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.core.api.Effect;
import io.quorate.core.progress.DigestComparison;
import io.quorate.core.progress.DigestMajority;
import io.quorate.core.progress.DigestMajority.Case;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.CheckMessage;
import io.quorate.message.types.CheckMessage.DigestReport;
import io.quorate.message.types.CheckMessage.DigestVerdict;
import io.quorate.message.types.Ruling;
import io.quorate.message.types.Ruling.Blame;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.StateDifference;
import io.quorate.model.StateDigest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the states of the servers. Every server takes digests at the same indexes, and followers
 * send their newest one with each answer. The leader compares them with its own, and lets a
 * {@link DigestMajority} decide whose state is wrong.
 *
 * <p>A follower that has restarted, is marked as diverged or differs sends a {@link Report} with
 * each heartbeat, and the leader answers with a {@link Verdict}. So a lost message does no harm,
 * and servers that agree exchange nothing more.
 */
final class DigestCheck {
  private final NodeState state;
  private final TreeMap<Long, StateDigest> own = new TreeMap<>();

  /** The leader waits for a report of this follower. */
  private boolean isAsked;

  /** Time from which on this follower may send its next report with an answer. */
  private long reportAt = Long.MIN_VALUE;

  DigestCheck(NodeState state) {
    this.state = state;
  }

  /** Returns the newest digest of this server's state. */
  StateDigest newest() {
    return own.isEmpty() ? StateDigest.NONE : own.lastEntry().getValue();
  }

  /** Notes a digest of this server's state. */
  void onOwn(StateDigest digest) {
    own.put(digest.index(), digest);
    if (own.size() > DigestComparison.KEPT) {
      own.pollFirstEntry();
    }
    NodeId known = state.role.leader();
    if (state.role instanceof Leader leader) {
      leader.followers.forEach(this::compare);
      judge(leader);
    } else if (known != null && state.quiescentFollower.isQuiescent()) {
      report(known); // No heartbeat will come whose answer could carry the digest.
    }
  }

  /** Forgets the digests of a state that a snapshot has replaced. */
  void onRestored() {
    own.clear();
  }

  /** Reports to the leader, whose message has just arrived, if one of the two needs that. */
  void onLeader(NodeId leader) {
    boolean isNeeded =
        isAsked || state.digestStatus.isMarkedDiverged() || state.digestStatus.hasRestarted();
    if (isNeeded && !own.isEmpty() && state.now >= reportAt) {
      report(leader);
    }
  }

  private void report(NodeId leader) {
    isAsked = false;
    reportAt = state.now + state.options.heartbeatInterval() / 2;
    send(new DigestReport(
        state.logId,
        state.self,
        leader,
        state.currentTerm,
        state.digestStatus.ruling(),
        newest(),
        state.digestStatus.hasRestarted()));
  }

  /** Takes the leader's verdict, unless it is about a state of an earlier process. */
  void onVerdict(DigestVerdict verdict) {
    if (!verdict.from().equals(state.role.leader())) {
      return;
    }
    isAsked |= verdict.asks();
    StateDigest judged = verdict.ruling().digest();
    if (judged.equals(own.get(judged.index()))) {
      state.digestStatus.onRuling(verdict.ruling(), verdict.lastIndex());
    }
    state.digestStatus.onChosen(verdict.named() ? state.currentTerm + 1 : 0);
  }

  /** Compares the digest in a follower's answer, and repeats the verdict while it matters. */
  void onAnswer(Leader leader, Progress follower) {
    DigestComparison comparison = follower.contact.comparison;
    comparison.onDigest(follower.contact.report().digest());
    if (compare(follower)) {
      judge(leader);
    }
    if (comparison.isReminderDue(state.now)) {
      sendVerdict(follower);
    }
  }

  /**
   * Repeats the verdict that excuses a named follower, before this leader enters a later term. Its
   * first copy may be lost, and the follower would then give the leadership away again.
   */
  void beforeLaterTerm() {
    if (state.role instanceof Leader leader) {
      leader.followers.stream()
          .filter(follower -> follower.contact.comparison.isChosen())
          .forEach(this::sendVerdict);
    }
  }

  /** Answers the report of a follower. */
  void onReport(DigestReport report) {
    if (!(state.role instanceof Leader leader)) {
      return;
    }
    Progress follower = leader.follower(report.from());
    if (follower == null) {
      return;
    }
    follower.contact.comparison.onReport(report);
    if (follower.contact.report().silent()) {
      // Otherwise the answers carry the digests, and a report could overtake them.
      follower.contact.comparison.onDigest(report.newest());
      compare(follower);
    }
    judge(leader);
    sendVerdict(follower);
  }

  private void sendVerdict(Progress follower) {
    long reminder = state.now + state.options.heartbeatInterval() / 2;
    DigestComparison comparison = follower.contact.comparison;
    comparison.remindAt(reminder);
    send(new DigestVerdict(
        state.logId,
        state.self,
        follower.id,
        state.currentTerm,
        comparison.ruling(),
        state.log.lastIndex(),
        comparison.isDisputed(),
        comparison.isChosen()));
  }

  private void send(CheckMessage message) {
    state.outbox.add(new Effect.SendCheck(message));
  }

  /**
   * Compares the newest digest of a follower, unless that has been done. Returns whether it did.
   */
  private boolean compare(Progress follower) {
    DigestComparison comparison = follower.contact.comparison;
    StateDigest digest = comparison.newDigest();
    if (digest == null) {
      return false;
    }
    StateDigest expected = own.get(digest.index());
    if (expected == null || !isComparable(digest.index())) {
      return false;
    }
    StateDifference before = comparison.difference();
    comparison.onCompared(digest.equals(expected));
    StateDifference difference = comparison.difference();
    if (before == null && difference != null) {
      state.outbox.add(new Effect.StateDiffers(follower.id, difference));
    }
    return true;
  }

  /**
   * Returns whether all servers must have the same state after this entry. Between a command that
   * counts as failed and the entry that says so, the state of some servers contains the command.
   */
  boolean isComparable(long index) {
    return index >= state.log.base().index()
        && state.log.outcomes().failedAcross(index).isEmpty();
  }

  /** Judges at the newest index of each server, because a majority needs its slowest member. */
  private void judge(Leader leader) {
    TreeSet<Long> indexes = new TreeSet<>(List.of(newest().index()));
    leader.followers.forEach(follower -> indexes.add(follower.contact.comparison.comparedIndex()));
    for (long index : indexes) {
      StateDigest digest = own.get(index);
      if (digest != null) {
        judgeAt(leader, digest);
      }
    }
  }

  private void judgeAt(Leader leader, StateDigest ofLeader) {
    ClusterConfiguration configuration = state.configuration();
    DigestLocalStatus digestStatus = state.digestStatus;
    Case self = new Case(
        ofLeader,
        configuration.isVoter(state.self),
        DigestMajority.History.of(digestStatus.hasRestarted()),
        digestStatus.ruling().blame());
    Map<NodeId, Case> cases = new TreeMap<>();
    cases.put(state.self, self);
    for (Progress follower : leader.followers) {
      DigestComparison comparison = follower.contact.comparison;
      StateDigest digest = comparison.digestAt(ofLeader);
      if (digest != null) {
        cases.put(
            follower.id,
            new Case(
                digest,
                configuration.isVoter(follower.id),
                comparison.historyAt(digest.index()),
                comparison.ruling().blame()));
      }
    }
    long voters = configuration.allVoters().stream()
        .filter(voter -> !configuration.member(voter).isWitness())
        .count();
    DigestMajority majority = new DigestMajority(List.copyOf(cases.values()), voters);
    Ruling aboutSelf = majority.judge(self);
    if (aboutSelf != null) {
      digestStatus.onRuling(aboutSelf, state.log.lastIndex());
    }
    for (Progress follower : leader.followers) {
      Case known = cases.get(follower.id);
      Ruling ruling = known == null ? null : majority.judge(known);
      if (ruling != null && follower.contact.comparison.onRuling(ruling)) {
        sendVerdict(follower);
      }
    }
  }

  /** Returns the conclusions that this server knows. */
  DigestVerdicts verdicts() {
    Map<NodeId, Blame> followers = new TreeMap<>();
    if (state.role instanceof Leader leader) {
      leader.followers.forEach(
          each -> followers.put(each.id, each.contact.comparison.ruling().blame()));
    }
    DigestLocalStatus digestStatus = state.digestStatus;
    return new DigestVerdicts(
        digestStatus.ruling().blame(),
        digestStatus.isDivergedAndNotChosen(),
        digestStatus.hasRestarted(),
        !own.isEmpty(),
        followers);
  }
}
