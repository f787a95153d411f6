// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.TransferRequest;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Transfers the leadership to another voter (dissertation §3.10). The leader accepts no new
 * proposals, and sends the rest of its log to the target. Then it asks the target to start an
 * election. The transfer ends when a new leader is known, or after an election timeout. A
 * {@link PlannedTransfer} begins only when the state machine of the target can serve.
 */
final class LeadershipTransfer {
  private final NodeState state;

  /** Requests that wait for the end of the transfer. */
  private final List<TransferRequest> requests = new ArrayList<>();

  private NodeId target;
  private long term;
  private long deadline;
  private boolean isTargetAsked;
  private long askedAt;

  /** This leader has started the transfer by itself. */
  private boolean isOwnDecision;

  /** The transfer that waits for its target, or null. */
  private @Nullable PlannedTransfer planned;

  /**
   * An operator has named a follower, whose mark as diverged does not count until the transfer has
   * ended.
   */
  private boolean hasExcused;

  /** Members that do not run, as far as the driver knows. */
  private List<NodeId> lost = List.of();

  LeadershipTransfer(NodeState state) {
    this.state = state;
    this.target = state.self;
  }

  boolean isUnderWay() {
    return isOwnDecision || !requests.isEmpty();
  }

  /** Returns whether a transfer waits for its target. The leader serves as usual meanwhile. */
  boolean isPlanned() {
    return planned != null;
  }

  /** Returns whether the leader has asked the target to start an election. */
  boolean isTargetAsked() {
    return isUnderWay() && isTargetAsked;
  }

  /** Starts a transfer without a request. */
  void handOver(Leader leader, NodeId successor) {
    isOwnDecision = true;
    begin(leader, successor);
  }

  void onRequest(TransferRequest request) {
    if (!(state.role instanceof Leader leader)) {
      end(request, state.self + " does not lead");
      return;
    }
    NodeId wanted = request.target() == null ? best(state, leader) : request.target();
    if (wanted != null && request.isNamed()) {
      excuse(leader, wanted);
    }
    if (isUnderWay()) {
      join(request);
    } else if (wanted == null) {
      boolean isAnyDiverged =
          leader.followers.stream().anyMatch(each -> each.contact.isMarkedDiverged());
      end(
          request,
          "no other voter answers" + (isAnyDiverged ? ", except those whose state differs" : ""));
    } else if (wanted.equals(state.self)) {
      state.outbox.add(new Effect.TransferEnded(request, null, state.self));
    } else if (!canLead(state.configuration(), wanted)) {
      end(request, wanted + whyItCannotLead(wanted));
    } else if (!request.isNamed() && isMarkedDiverged(leader, wanted)) {
      end(request, "the state of " + wanted + " differs");
    } else if (request.isPlanned()) {
      plan(leader, request, wanted);
    } else {
      requests.add(request);
      begin(leader, wanted);
    }
  }

  /**
   * Lets a diverged server lead the next term, or this leader the present one, as if it were right.
   * The operator may know that the majority is wrong.
   */
  private void excuse(Leader leader, NodeId named) {
    Progress follower = leader.follower(named);
    if (follower != null) {
      follower.contact.comparison.onChosen();
      hasExcused = true;
    } else if (named.equals(state.self)) {
      state.digestStatus.onChosen(state.currentTerm);
    }
  }

  private static boolean isMarkedDiverged(Leader leader, NodeId node) {
    return leader.followers.stream()
        .anyMatch(each -> each.id.equals(node) && each.contact.isMarkedDiverged());
  }

  /** Lets a request wait for the transfer under way, unless it names another target. */
  private void join(TransferRequest request) {
    if (request.target() == null || target.equals(request.target())) {
      requests.add(request);
    } else {
      end(request, "leadership is being transferred to " + target);
    }
  }

  /** Plans a transfer. It replaces one to another target, which could wait for a long time. */
  private void plan(Leader leader, TransferRequest request, NodeId wanted) {
    if (planned == null || !planned.add(request)) {
      endPlanned("a later request wants " + wanted + " to lead");
      planned = new PlannedTransfer(state, leader, wanted);
      planned.add(request);
    }
  }

  private void beginIfReady(Leader leader, PlannedTransfer plan) {
    MemberProbe.Result result = plan.check();
    String failure = canLead(state.configuration(), plan.target())
        ? plan.failure(result)
        : plan.target() + " is not a voter any more";
    if (failure != null) {
      endPlanned(failure);
    } else if (isMarkedDiverged(leader, plan.target())
        && plan.requests.stream().noneMatch(TransferRequest::isNamed)) {
      endPlanned("the state of " + plan.target() + " differs");
    } else if (isUnderWay() || result == MemberProbe.Result.READY) {
      if (!isUnderWay()) {
        begin(leader, plan.target());
      }
      planned = null;
      plan.requests.forEach(this::join);
    }
  }

  private void endPlanned(String failure) {
    if (planned != null) {
      planned.requests.forEach(request -> end(request, failure));
      planned = null;
    }
  }

  /**
   * Returns the best voter to lead next, or null if there is none. It is the voter whose log and
   * state machine have come furthest, but never a witness or a diverged server. Among equal ones,
   * it is one with room on its disk, and then the one with the highest priority. A voter that has
   * not answered for three heartbeats may have stopped.
   */
  static @Nullable NodeId best(NodeState state, Leader leader) {
    return best(state, leader, _ -> true);
  }

  /** Returns the best voter among the suitable ones. */
  private static @Nullable NodeId best(
      NodeState state, Leader leader, Predicate<Progress> isSuitable) {
    long oldest = state.now - 3 * state.options.heartbeatInterval();
    // Two witnesses would hand over to each other too fast for either to be marked as one (W4).
    ClusterConfiguration known = leader.withWitnesses(state.configuration());
    return leader.followers.stream()
        .filter(follower -> canLead(known, follower.id) && follower.contact.heardAt() >= oldest)
        .filter(isSuitable)
        .filter(Progress::isIntact)
        .max(Comparator.comparingLong(Progress::readyIndex)
            .thenComparing(follower -> !follower.fullDisk.isFull())
            .thenComparingInt(
                follower -> state.configuration().member(follower.id).priority()))
        .map(follower -> follower.id)
        .orElse(null);
  }

  /** Returns the best voter that has all committed entries, or null if there is none. */
  static @Nullable Progress successor(NodeState state, Leader leader) {
    NodeId best = best(state, leader, follower -> follower.matchIndex() >= state.commitIndex);
    return best == null ? null : leader.follower(best);
  }

  private static boolean canLead(ClusterConfiguration configuration, NodeId node) {
    return configuration.voters().contains(node) && !configuration.member(node).isWitness();
  }

  private String whyItCannotLead(NodeId node) {
    ClusterConfiguration configuration = state.configuration();
    if (configuration.member(node).isWitness()) {
      return " is a witness, which has no state machine";
    }
    return configuration.isMember(node)
        ? " is not a voter: promote it first"
        : " is not a member of the cluster";
  }

  private void begin(Leader leader, NodeId wanted) {
    target = wanted;
    term = state.currentTerm;
    deadline = state.now + state.options.electionTimeout();
    isTargetAsked = false;
    leader.reads.failAll(state, state.role);
  }

  /**
   * Asks the target to start an election once it has the whole log and all entries are committed.
   * If the leader asked earlier, the outcome of open commands would be unknown.
   *
   * <p>The leader repeats the order after each heartbeat interval, because it may be lost. The
   * first copy that arrives moves the target to the next term, in which it ignores the others.
   */
  void flush(Leader leader) {
    if (planned != null) {
      beginIfReady(leader, planned);
    }
    avoidLostTarget(leader);
    if (hasExcused && !isPlanned() && !isUnderWay()) {
      // The transfer has failed. The named server must not be excused if it wins an election later.
      hasExcused = false;
      leader.followers.forEach(follower -> follower.contact.comparison.forgetChoice());
    }
    boolean isDue = !isTargetAsked
        || (state.now - askedAt >= state.options.heartbeatInterval() && state.now - deadline < 0);
    if (!isUnderWay() || !isDue) {
      return;
    }
    Progress follower = leader.reliable(target);
    long last = state.log.lastIndex();
    if (follower != null && follower.matchIndex() == last && state.commitIndex == last) {
      isTargetAsked = true;
      askedAt = state.now;
      leader.leaseVoid = true;
      state.send(new TimeoutNow(state.logId, state.self, target, state.currentTerm));
    }
  }

  /** Chooses another target if any voter may lead, and the chosen one has stopped. */
  private void avoidLostTarget(Leader leader) {
    if (lost.contains(target) && isBeforeClose()) {
      NodeId other = best(state, leader, follower -> !lost.contains(follower.id));
      if (other != null) {
        target = other;
      }
    }
  }

  /** Ends the transfer if a new leader is known or if the target can no longer lead. */
  void endIfDecided() {
    if (planned != null && !(state.role instanceof Leader)) {
      endPlanned(state.self + " does not lead any more");
    }
    if (!isUnderWay()) {
      return;
    }
    NodeId leader = state.role.leader();
    if (state.role instanceof Role.Stopped) {
      endAll(state.self + " has stopped");
    } else if (state.currentTerm > term && leader != null) {
      endAll(leader.equals(target) ? null : leader + " was elected instead of " + target);
    } else if (state.role instanceof Leader && !canLead(state.configuration(), target)) {
      endAll(target + " is not a voter any more");
    } else if (isInVain()) {
      endAll("too few voters run to elect " + target);
    }
  }

  void onMembersLost(List<NodeId> members) {
    lost = members;
  }

  /**
   * Returns whether a server that is about to close waits for servers that have closed before it.
   * The driver can be wrong about a member, so the transfer gets one heartbeat interval in any
   * case.
   */
  private boolean isInVain() {
    long elapsed = state.now - (deadline - state.options.electionTimeout());
    return elapsed >= state.options.heartbeatInterval()
        && !Quorum.isReached(state.configuration(), voter -> !lost.contains(voter))
        && isBeforeClose();
  }

  /**
   * Returns whether only a closing server wants this transfer, which plans none and names nobody.
   */
  private boolean isBeforeClose() {
    return !requests.isEmpty() && requests.stream().noneMatch(TransferRequest::isPlanned);
  }

  /** Ends a transfer that takes too long. */
  void onTime() {
    if (isUnderWay() && state.now - deadline >= 0) {
      endAll(
          target + " does not lead after " + state.options.electionTimeout() / 1_000_000 + " ms");
    }
  }

  /** Returns the time at which the transfer ends at the latest. */
  long deadline() {
    return isUnderWay() ? deadline : Long.MAX_VALUE;
  }

  private void endAll(@Nullable String failure) {
    for (TransferRequest request : requests) {
      state.outbox.add(new Effect.TransferEnded(request, failure, state.role.leader()));
    }
    requests.clear();
    isOwnDecision = false;
  }

  private void end(TransferRequest request, String failure) {
    state.outbox.add(new Effect.TransferEnded(request, failure, state.role.leader()));
  }
}
