// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Reconfiguration.Impossible;
import io.quorate.core.Role.Leader;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.Comparator;
import java.util.List;

/**
 * The checks of a leader before a requested change of the voters. A configuration takes effect as
 * soon as it is in the log, and only its own majority can undo it. So a majority of the new voters
 * must answer. If the leader loses its vote, the state machine of a successor must be able to
 * serve.
 */
record MembershipChangeCheck(NodeState state, MemberProbe memberProbe) {
  /**
   * Number of election timeouts for which the successor may gain nothing. A state machine shows no
   * progress while it restores a snapshot, which can take minutes.
   */
  private static final int MAX_ELECTION_TIMEOUTS = 300;

  /**
   * One pause of a member must not undo a change whose new voters have already caught up. A round
   * lasts an election timeout.
   */
  private static final int MAX_MISSED_ROUNDS = 2;

  /** Begins to ask the members. All checks of one change use the answers. */
  static MemberProbe ask(NodeState state, Leader leader) {
    return new MemberProbe(state, leader, MAX_MISSED_ROUNDS, MAX_ELECTION_TIMEOUTS);
  }

  /** Returns whether a request needs the checks before it leads to the next configuration. */
  static boolean isNeeded(
      ChangeRequest request, ClusterConfiguration now, ClusterConfiguration next) {
    return request.isChecked() && (now.isJoint() || !now.voters().equals(next.voters()));
  }

  /**
   * Returns whether the leader may append the next configuration now. A call also begins the next
   * round of the probe if one is due.
   *
   * @throws Impossible if waiting longer would not help
   */
  boolean allows(ClusterConfiguration next) throws Impossible {
    boolean staysVoter = next.voters().contains(state.self);
    NodeId successor = staysVoter ? state.self : successor(next);
    boolean hasQuorum = Quorum.isReached(next, memberProbe::isPresent);
    boolean hasLeader = staysVoter || !successor.equals(state.self);
    return switch (memberProbe.conclude(
        hasQuorum && hasLeader, staysVoter ? 0 : memberProbe.lag(successor))) {
      case READY -> true;
      case WAITING -> false;
      case NO_ANSWER -> throw new Impossible(describeAbsent(next));
      case NO_PROGRESS ->
        throw new Impossible(memberProbe.describeLag(successor) + ". Remove the leader later");
    };
  }

  /** Returns the present voter whose state machine has come furthest, or this server if none is. */
  private NodeId successor(ClusterConfiguration next) {
    return next.voters().stream()
        .filter(voter -> !next.member(voter).isWitness() && memberProbe.isPresent(voter))
        .min(Comparator.comparingLong(memberProbe::lag))
        .orElse(state.self);
  }

  private String describeAbsent(ClusterConfiguration next) {
    List<NodeId> absent =
        next.allVoters().stream().filter(voter -> !memberProbe.isPresent(voter)).toList();
    return "the cluster would stop, because the voters " + next.voters() + " need " + absent
        + ", which do not answer or cannot store entries: repair or remove those servers first."
        + " To insist, use changeUnchecked or --unchecked";
  }
}
