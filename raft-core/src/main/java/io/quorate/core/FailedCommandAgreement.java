// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static java.util.Objects.requireNonNull;

import io.quorate.core.FailedCommandWait.Failed;
import io.quorate.core.Role.Leader;
import io.quorate.core.api.Attempt;
import io.quorate.core.api.FailedCommandOpen;
import io.quorate.core.api.Input;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.internal.CommandOutcome;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the outcome of a command on which the state machine of some server has failed. Only the
 * leader decides. The decision is an entry of the log, so all servers follow it, also when they
 * replay the log.
 *
 * <p>A command that some server may have acknowledged counts as failed only if it has failed on a
 * majority of all voters with state machines. Silence never means that nobody has acknowledged it.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class FailedCommandAgreement {
  private final NodeState state;
  private final LeaderLog leaderLog;
  private final Applying applying;

  /** Command for which this leader lacked opinions at its last flush, or null. */
  private @Nullable FailedCommandOpen open;

  FailedCommandAgreement(NodeState state, LeaderLog leaderLog, Applying applying) {
    this.state = state;
    this.leaderLog = leaderLog;
    this.applying = applying;
  }

  /** Notes that the state machine of this server has failed on a command. */
  void onFailed(Input.ApplyFailed report) {
    applying.onFailed(report);
    if (state.role instanceof Leader leader) {
      // The answers of the followers tell whether they have applied the command.
      leader.followers.forEach(Progress::requestHeartbeat);
    }
  }

  /**
   * Decides all outcomes that can be decided now. Call it only while {@link LeaderLog#mayAppend}
   * holds, because it appends entries.
   */
  void flush(Leader leader) {
    // The leader has applied these commands, so they count as applied without more reports.
    for (Progress follower : leader.followers) {
      long index = follower.contact.report().failedIndex();
      // If the log does not reach back to the end of the follower's log, the follower gets a
      // snapshot, which ends its failure.
      boolean hasLog = follower.matchIndex() >= state.log.base().index();
      if (follower.contact.hasOpenFailure()
          && index <= applying.failures().soundIndex()
          && hasLog) {
        append(new CommandOutcome(index, false, ""));
        // Remember the decision: an old answer may report the failure again after the log has lost
        // the outcome.
        follower.contact.onFailureDecided();
      }
    }
    open = null;
    Failed failed = applying.failures().vote();
    if (failed == null || state.log.outcomes().of(failed.index()) != null) {
      return;
    }
    if (state.log.termAt(failed.index()) == state.currentTerm) {
      decideInOwnTerm(leader, failed);
    } else {
      decideForEarlierTerm(leader, failed);
    }
  }

  /** Decides about a command that an earlier leader, or the sender, may have acknowledged. */
  private void decideForEarlierTerm(Leader leader, Failed failed) {
    leader.followers.forEach(follower -> letTry(follower, failed));
    FailedCommandVote vote = voteAt(leader, failed);
    if (vote.hasAnyoneApplied()) {
      append(failed, false);
    } else {
      failOnlyByMajority(vote, state.configuration().members());
    }
  }

  /**
   * Decides about a command that this leader has not acknowledged, because it has failed on it.
   * Only the sender could do that, so it tries the command last, and only if its vote is needed.
   */
  private void decideInOwnTerm(Leader leader, Failed failed) {
    Progress from = leader.senderOf(failed.index());
    for (Progress follower : leader.followers) {
      if (!follower.forwarded.contains(failed.index())) {
        letTry(follower, failed);
      }
    }
    FailedCommandVote vote = new FailedCommandVote(state, leader, failed, state.configuration());
    List<Progress> exposed = failed.isDoubtful() ? mayHaveAcknowledged(vote) : List.of();
    if ((from != null && vote.hasApplied(from))
        || vote.hasMajorityApplied()
        || exposed.stream().anyMatch(vote::hasApplied)) {
      append(failed, false);
    } else if (!exposed.isEmpty()) {
      exposed.forEach(follower -> letTry(follower, failed));
      if (!waits(leader, exposed.stream().map(follower -> follower.id).toList(), failed, true)) {
        applying.failures().tryAgain(failed, Attempt.LENIENT);
      }
    } else if (from != null
        && from.forwarded.released() >= failed.index()
        && !vote.hasFailed(from.id)) {
      awaitSender(vote, from);
    } else if (vote.hasMajorityFailed()) {
      append(failed, true);
    } else if (!waits(leader, state.configuration().allVoters(), failed, false)) {
      decideWithoutMajority(vote, from);
    }
  }

  /**
   * Returns the followers that may have applied the command, and acknowledged it or a later one. A
   * follower that must learn the outcome of an earlier command also gets the entries before that.
   * After a timer, all followers with callers count: preview 10 stops only at the timer's outcome,
   * and acknowledges the commands before it.
   */
  private static List<Progress> mayHaveAcknowledged(FailedCommandVote vote) {
    long index = vote.failed().index();
    boolean isTimer = vote.failed().outcome().timer() != null;
    return vote.leader()
        .senders()
        .filter(follower -> isTimer
            ? follower.commit.awaits(index)
            : follower.forwarded.mayBeAcknowledgedFrom(index))
        .filter(follower -> !vote.hasFailed(follower.id))
        .toList();
  }

  /** Decides after all voters that can try the command have done so, except for its sender. */
  private void decideWithoutMajority(FailedCommandVote vote, @Nullable Progress from) {
    Failed failed = vote.failed();
    if (from != null
        && vote.missing().contains(from.id)
        && isAbleToTry(from)
        && !from.contact.report().needsSnapshot()) {
      letTry(from, failed);
    } else {
      // If the command counts as applied, this leader stops, and asks the best voter to take over.
      append(failed, !vote.hasVoterApplied());
    }
  }

  /** Waits for a sender that may have applied the command, and acknowledged it. */
  private void awaitSender(FailedCommandVote vote, Progress from) {
    Leader leader = vote.leader();
    Failed failed = vote.failed();
    letTry(from, failed);
    List<NodeId> awaited = Stream.concat(
            state.configuration().allVoters().stream(), Stream.of(from.id))
        .toList();
    if (!vote.hasVoterApplied() || vote.hasMajorityFailed()) {
      failOnlyByMajority(voteAt(leader, failed), awaited);
    } else if (!waits(leader, awaited, failed, true)) {
      append(failed, false);
    }
  }

  /** Counts a command as failed only if it has failed on a majority, and nobody may apply it. */
  private void failOnlyByMajority(FailedCommandVote vote, Collection<NodeId> members) {
    Failed failed = vote.failed();
    if (!vote.hasMajorityFailed()) {
      open = new FailedCommandOpen(failed.index(), failed.reason(), vote.missing());
    } else if (!waits(vote.leader(), members, failed, true)) {
      append(failed, true);
    }
  }

  /** Returns the vote of the servers that were voters when the command was appended. */
  private FailedCommandVote voteAt(Leader leader, Failed failed) {
    ClusterConfiguration then = state.log.knownConfigurationAt(failed.index());
    return new FailedCommandVote(state, leader, failed, then);
  }

  /** Tells a follower that waits for this leader that the command is committed. */
  private void letTry(Progress follower, Failed failed) {
    if (follower.commit.waitsForLeaderAt(failed.index(), state.log.outcomes())) {
      follower.commit.release(failed.index(), state.log.outcomes());
    }
  }

  /**
   * Returns whether a member that answers may still reach the command. It may be slow, or replay
   * its log. The leader waits once for a state machine that hangs. It does not wait again for each
   * later command until that state machine makes progress.
   *
   * @param isAtStake whether the command may have been acknowledged. The leader then waits for as
   *     long as a state machine makes progress.
   */
  private boolean waits(
      Leader leader, Collection<NodeId> members, Failed failed, boolean isAtStake) {
    long maxApplyStall = state.options.maxApplyStall();
    boolean isOver = state.now - Math.max(failed.since(), leader.since) >= maxApplyStall;
    boolean waits = false;
    for (NodeId member : members) {
      Progress follower = leader.reliable(member);
      if (follower != null && mayApply(follower, failed)) {
        if (isOver && !(isAtStake && follower.contact.isApplyingWithin(maxApplyStall, state.now))) {
          follower.contact.onHang();
        } else {
          waits = true;
        }
      }
    }
    return waits;
  }

  private boolean mayApply(Progress follower, Failed failed) {
    return isAbleToTry(follower)
        && !isDone(follower, failed)
        && !follower.commit.waitsForLeaderAt(failed.index(), state.log.outcomes());
  }

  /** Returns whether a follower has given its opinion, or cannot form one with its wrong state. */
  private boolean isDone(Progress follower, Failed failed) {
    FollowerReport report = follower.contact.report();
    return (report.failedIndex() == failed.index() && !report.appliedBefore())
        || follower.failedCommand.prove(failed.index(), state.log.outcomes())
        || (report.needsSnapshot() && !follower.snapshot.isUnderWay());
  }

  private boolean isAbleToTry(Progress follower) {
    return !state.configuration().member(follower.id).isWitness()
        && follower.contact.isHeardWithin(state.options.electionTimeout(), state.now)
        && !follower.contact.isHanging();
  }

  /** Returns the command for which this leader lacks opinions, or null. */
  @Nullable
  FailedCommandOpen open() {
    return open;
  }

  /** Forgets what this server knew as a leader, once it leads no longer. */
  void forgetUnlessLeading() {
    if (!(state.role instanceof Leader)) {
      open = null;
    }
  }

  /** Appends an operator's decision about the open command. */
  void decide(boolean asFailed) {
    append(requireNonNull(applying.failures().failed()), asFailed);
    open = null;
  }

  private void append(Failed failed, boolean asFailed) {
    append(asFailed ? failed.outcome() : new CommandOutcome(failed.index(), false, ""));
  }

  private void append(CommandOutcome outcome) {
    if (state.log.outcomes().of(outcome.index()) == null) {
      leaderLog.append(outcome.kind(), outcome.toBytes());
    }
  }
}
