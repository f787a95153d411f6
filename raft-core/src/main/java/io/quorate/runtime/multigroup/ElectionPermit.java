// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.multigroup.ElectionLimiter.Prospect;
import io.quorate.runtime.worker.Workers;
import java.util.List;

/**
 * The turn of one group to hold an election; see {@link ElectionLimiter}. Only the loop of the
 * group uses it, except for {@link #call} and {@link #onMembersLost}.
 */
public final class ElectionPermit implements NodeObserver {
  /** Number of election timeouts without a leader after which the prospect of a group is poor. */
  static final int TIMEOUTS_UNTIL_POOR = 5;

  /** Calls the loop, because this group may hold an election now. */
  public record Granted() implements LoopTask {}

  private enum State {
    NONE,
    WAITING,
    USED
  }

  private final ElectionLimiter electionLimiter;
  private final Workers.Worker<LoopTask> loop;
  private final Workers workers;
  private final long electionTimeout;
  private final long poorAfterNanos;
  private State state = State.NONE;

  /** Lane in which the group has its turn or waits for it, unless the state is NONE. */
  private ElectionLimiter.Lane lane;

  /** Members that do not run, as far as the server knows. */
  private volatile List<NodeId> lost = List.of();

  /** Value of {@link #lost} at the last request for a turn. */
  private List<NodeId> lostBefore = List.of();

  /** Time of the first request for a turn since the leader or a member has come or gone, or -1. */
  private long tryingSince = -1;

  /** Time at which the last turn began. */
  private long takenAt;

  /** The group has been waiting for pre-votes since that time. */
  private boolean isAsking;

  /** The turn of this election whose late pre-votes the group ignores, by its time, or -1. */
  private long ignoredTurn = -1;

  /**
   * Creates the turn of a group that holds no election.
   *
   * @param electionTimeout election timeout in nanoseconds
   */
  public ElectionPermit(
      ElectionLimiter electionLimiter,
      Workers.Worker<LoopTask> loop,
      Workers workers,
      long electionTimeout) {
    this.electionLimiter = electionLimiter;
    this.loop = loop;
    this.workers = workers;
    this.electionTimeout = Math.min(electionTimeout, Long.MAX_VALUE / 16);
    this.poorAfterNanos = TIMEOUTS_UNTIL_POOR * this.electionTimeout;
    this.lane = electionLimiter.of(Prospect.GOOD);
  }

  /**
   * Notes which members do not run. The caller then calls the loop, which asks for a turn again.
   */
  public void onMembersLost(List<NodeId> members) {
    lost = members;
  }

  @Override
  public void on(NodeEvent event) {
    if (event instanceof NodeEvent.RoleChanged changed && changed.leader() != null) {
      tryingSince = -1;
    }
  }

  /** Calls the loop, because the group has its turn now. Returns false if the loop is closed. */
  boolean call() {
    return loop.post(new Granted());
  }

  /**
   * Returns whether the core may learn that its deadline has passed. A leader needs no turn, nor
   * does a follower before its election timeout. Any other server would ask for votes. If it asks
   * again, it lets other groups go first. The call may take the turn or join the queue for it, so
   * call it only when the core's deadline has passed.
   */
  public boolean acquireIfNeeded(RaftCore core) {
    long now = workers.nanoTime();
    if (core.isLeader() || (core.leader() != null && now < core.electionDeadline())) {
      return true;
    }
    ElectionLimiter.Lane next = electionLimiter.of(prospect(core.status()));
    if (state == State.USED || next != lane) {
      end();
    }
    lane = next;
    state = lane.take(this, now) ? State.USED : State.WAITING;
    if (state == State.USED) {
      takenAt = now;
      isAsking = true;
    }
    return state == State.USED;
  }

  /**
   * Notes how late a pre-vote is, and returns whether the core may count it. Otherwise the group
   * asks again in its next turn: hundreds of groups may have asked before the first late answer,
   * and their leaders would all step down. That happens only once, because the link may be slow.
   */
  public boolean mayCount(PreVoteResponse answer, RaftCore core, long now) {
    if (!isAsking
        || !answer.granted()
        || answer.term() != core.term() + 1
        || core.role() != RaftRole.PRE_CANDIDATE) {
      return true;
    }
    if (lane == electionLimiter.of(Prospect.NONE) && !lost.contains(answer.from())) {
      return true; // A slow survivor of a group without a quorum must not slow the other groups.
    }
    long waited = now - takenAt;
    electionLimiter.backoff.onPreVote(waited, electionTimeout, now);
    if (ignoredTurn < 0 && state == State.WAITING && waited >= electionTimeout / 2) {
      ignoredTurn = takenAt;
    }
    return ignoredTurn != takenAt;
  }

  private Prospect prospect(CoreStatus status) {
    List<NodeId> missing = lost;
    long now = workers.nanoTime();
    if (status.leader() != null) {
      tryingSince = -1;
    } else if (tryingSince < 0 || !missing.equals(lostBefore)) {
      tryingSince = now;
    }
    lostBefore = missing;
    // A group that is forming has no voters yet.
    if (!status.configuration().isEmpty()
        && !Quorum.isReached(status.configuration(), voter -> !missing.contains(voter))) {
      return Prospect.NONE;
    }
    return tryingSince >= 0 && now - tryingSince >= poorAfterNanos ? Prospect.POOR : Prospect.GOOD;
  }

  /**
   * Ends the turn if the group holds no election any more. Returns the time at which the core must
   * be called.
   */
  public long nextDeadline(RaftCore core, long now) {
    long deadline = core.nextDeadline();
    RaftRole role = core.role();
    if (role != RaftRole.PRE_CANDIDATE) {
      isAsking = false;
      ignoredTurn = -1;
    }
    if (state == State.WAITING && now - deadline >= 0) {
      return Long.MAX_VALUE;
    }
    if (state == State.WAITING || (role != RaftRole.PRE_CANDIDATE && role != RaftRole.CANDIDATE)) {
      end();
    }
    if (state == State.USED
        && electionLimiter.backoff.limit(now) < ElectionLimiter.MAX_ELECTIONS
        && role == RaftRole.CANDIDATE) {
      // On a slow disk, a few turns would otherwise write the votes one after the other.
      long end = takenAt + electionTimeout / 2;
      if (now < end) {
        return Math.min(deadline, end);
      }
      end();
    }
    return deadline;
  }

  /** Ends the turn, or stops waiting for it. */
  public void end() {
    if (state != State.NONE) {
      lane.end(this, workers.nanoTime());
      state = State.NONE;
    }
  }
}
