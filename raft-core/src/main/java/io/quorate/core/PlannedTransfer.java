// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.TransferRequest;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transfer that has not begun, because the target has not shown yet that its state machine can
 * serve. A server that replays its log or restores a snapshot has all entries, but as the leader it
 * would let every request wait.
 */
final class PlannedTransfer {
  /** Number of election timeouts for which the target may gain nothing on the leader. */
  private static final int MAX_IDLE_TIMEOUTS = 10;

  /** Requests that wait for this transfer. */
  final List<TransferRequest> requests = new ArrayList<>();

  private final NodeState state;
  private final Leader leader;
  private final MemberProbe memberProbe;

  /** No request names a voter, so the target is the best one at each moment. */
  private boolean isToAnyVoter = true;

  private NodeId target;

  PlannedTransfer(NodeState state, Leader leader, NodeId target) {
    this.state = state;
    this.leader = leader;
    this.target = target;
    this.memberProbe = new MemberProbe(state, leader, 1, MAX_IDLE_TIMEOUTS);
  }

  NodeId target() {
    return target;
  }

  /** Adds a request, unless it names another target. Returns whether it did. */
  boolean add(TransferRequest request) {
    NodeId named = request.target();
    if (named != null && !named.equals(target)) {
      return false;
    }
    isToAnyVoter &= named == null;
    requests.add(request);
    return true;
  }

  /**
   * Returns whether the transfer can begin, must wait, or has failed. A call may choose another
   * target, and begins the next round of the probe if one is due.
   */
  MemberProbe.Result check() {
    NodeId best = isToAnyVoter ? LeadershipTransfer.best(state, leader) : null;
    if (best != null) {
      target = best;
    }
    return memberProbe.conclude(memberProbe.isPresent(target), memberProbe.lag(target));
  }

  /** Returns the failure that a result of {@link #check} means, or null if it is none. */
  @Nullable
  String failure(MemberProbe.Result result) {
    return switch (result) {
      case NO_ANSWER -> target + " does not answer, or its disk is full or lost";
      case NO_PROGRESS -> memberProbe.describeLag(target);
      case WAITING, READY -> null;
    };
  }
}
