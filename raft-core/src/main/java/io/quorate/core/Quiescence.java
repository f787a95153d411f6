// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Input;
import io.quorate.core.progress.FollowerContact;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.CheckMessage;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.TreeSet;

/**
 * The quiescence of a group that has nothing to do. The leader marks its heartbeats when it has
 * been idle between two of them. Each follower that has the same log, and has applied all of it,
 * stops its election timer and says so. When all of them have said so, the leader stops its
 * heartbeats and its quorum checks. {@link QuiescentFollower} keeps the followers from leaving such
 * a leader unnoticed.
 *
 * <p>The quiescence only saves messages. It proves nothing: after it, a leader must hear a quorum
 * again before it answers a read (G2).
 *
 * <p>Design: {@code docs/design/network.md}.
 */
final class Quiescence {
  private final NodeState state;
  private final LeadershipTransfer transfer;

  /** Members that do not run, as far as the driver knows. */
  private List<NodeId> lost = List.of();

  /** This leader had nothing to do at its last heartbeat. */
  private boolean wasIdle;

  /** Time at which this leader first marked a heartbeat, or -1. */
  private long askedAt = -1;

  /** This server leads, and sends no heartbeats. */
  private boolean isQuiescent;

  Quiescence(NodeState state, LeadershipTransfer transfer) {
    this.state = state;
    this.transfer = transfer;
  }

  /** Returns whether this server leads and sends no heartbeats. */
  boolean isQuiescent() {
    return isQuiescent;
  }

  /** Returns whether this leader marks its heartbeats. */
  boolean isWanted() {
    return askedAt >= 0;
  }

  /** Decides before each heartbeat whether to mark it, or to send no more heartbeats. */
  void onHeartbeat(Leader leader) {
    if (!isIdle(leader)) {
      end();
    } else if (!wasIdle) {
      wasIdle = true;
    } else if (askedAt < 0) {
      askedAt = state.now;
    } else {
      isQuiescent = leader.followers.stream().allMatch(this::agrees);
    }
  }

  private boolean agrees(Progress follower) {
    return isGone(follower)
        || (follower.contact.heardAt() > askedAt && follower.contact.report().silent());
  }

  /**
   * Returns whether nothing is left to do in this group. No follower may be probed or wait for a
   * snapshot, unless its server is down (G5). No disk may be full, because only the answers to
   * heartbeats tell when it has room again. Until then, the leader may have to refuse all commands.
   */
  private boolean isIdle(Leader leader) {
    long last = state.log.lastIndex();
    return state.options.quiescence()
        && state.commitIndex == last
        && state.lastApplied == last
        && state.persistence.durableIndex() == last
        && state.hasCommittedInTerm()
        && !state.applyStall.isStuck(state.now)
        && !isAnyStateDisputed(leader)
        && leader.change == null
        && leader.earlyChanges.isEmpty()
        && !leader.reads.isNeeded()
        && !transfer.isUnderWay()
        && !transfer.isPlanned()
        && Quorum.isReached(state.configuration(), voter -> !lost.contains(voter))
        && !FullDisks.isAnyFull(state, leader)
        && leader.followers.stream()
            .allMatch(follower -> isGone(follower) || follower.hasAll(last));
  }

  /** Returns whether heartbeats must go on, because the verdicts about states travel with them. */
  private boolean isAnyStateDisputed(Leader leader) {
    return state.digestStatus.isMarkedDiverged()
        || leader.followers.stream()
            .anyMatch(follower -> follower.contact.comparison.isDisputed() && !isGone(follower));
  }

  /** Returns whether a follower does not run. If it answers, the driver is wrong. */
  private boolean isGone(Progress follower) {
    FollowerContact contact = follower.contact;
    boolean answers = !contact.report().equals(FollowerReport.NONE)
        && contact.isHeardWithin(state.options.electionTimeout(), state.now);
    return lost.contains(follower.id) && !answers;
  }

  /** Returns whether a message shows that its sender needs something. */
  private static boolean wakesLeader(Message message) {
    if (message instanceof CheckMessage) {
      return message instanceof BacklogRequest
          || (message instanceof Wait wait && wait.signal() == Wait.Signal.CHALLENGE);
    }
    return !(message instanceof AppendEntriesResponse);
  }

  /** Ends the quiescence if this input gives the group something to do. */
  void after(Input input) {
    state.quiescentFollower.after(input, lost);
    if (!(state.role instanceof Leader leader)) {
      end();
      if (state.options.electionTimers() && !state.timer.isRunning()) {
        if (state.role.leader() == null) {
          // A later term has ended the leadership that this server relied on.
          state.timer.restart();
        } else if (input instanceof Input.Proposals || input instanceof Input.Reads) {
          state.timer.awaitWakeUp();
        }
      }
    } else if (isWanted()) {

      boolean isCalled =
          input instanceof Input.Received received && wakesLeader(received.message());
      // A server that has taken this one for lost may have elected another leader.
      boolean isForgotten =
          input instanceof Input.ForgetLeader forget && forget.leader().equals(state.self);
      if (isCalled || isForgotten || input instanceof Input.DiskFull || !isIdle(leader)) {
        wake(leader);
      }
    }
  }

  /** Ends the quiescence before a transfer, so that the leader can choose any voter that runs. */
  void beforeTransfer() {
    if (isQuiescent && state.role instanceof Leader leader) {
      wake(leader);
    }
  }

  /** Ends the quiescence. If it has not begun yet, the followers must agree to it again. */
  private void wake(Leader leader) {
    if (isQuiescent) {
      presumeAnswers(leader, state.now);
      leader.resume(state);
    }
    end();
  }

  /** Counts the followers that run as heard at this time, because they had nothing to answer. */
  private void presumeAnswers(Leader leader, long time) {
    leader.followers.stream()
        .filter(follower -> !lost.contains(follower.id))
        .forEach(follower -> follower.contact.onAnswer(Math.max(time, follower.contact.heardAt())));
  }

  private void end() {
    isQuiescent = false;
    wasIdle = false;
    askedAt = -1;
  }

  /**
   * Notes which members do not run. A member that returns may have missed something, so it wakes
   * its leader.
   *
   * @return whether this server is a quiescent follower of a lost leader. If a follower is not
   *     quiescent, its own timer decides.
   */
  boolean onMembersLost(List<NodeId> members) {
    TreeSet<NodeId> returned = new TreeSet<>(lost);
    members.forEach(returned::remove);
    if (isQuiescent && state.role instanceof Leader leader) {
      // Their silence begins with the last heartbeat of their servers, not with the last command.
      presumeAnswers(leader, state.now - state.options.electionTimeout());
    }
    transfer.onMembersLost(members);
    lost = members;
    if (state.role instanceof Leader leader
        && leader.followers.stream().anyMatch(follower -> returned.contains(follower.id))) {
      wake(leader);
    }
    NodeId leader = state.role.leader();
    return leader != null
        && members.contains(leader)
        && state.options.quiescence()
        && (state.quiescentFollower.isQuiescent() || !state.timer.isRunning());
  }

  /**
   * Stops the election timer of this follower if the leader wants quiescence and this follower has
   * applied everything. Returns whether it did. Any later message of the leader starts the timer
   * again.
   */
  boolean follows(AppendEntries request) {
    long last = state.log.lastIndex();
    boolean agrees = request.silence()
        && state.options.quiescence()
        && request.lastIndex() == last
        && state.commitIndex == last
        && state.persistence.durableIndex() == last
        && (state.lastApplied == last || state.options.witness())
        && !lost.contains(request.from())
        && !state.digestStatus.isMarkedDiverged()
        && state.quiescentFollower.agree();
    if (agrees) {
      state.timer.stop();
    }
    return agrees;
  }
}
