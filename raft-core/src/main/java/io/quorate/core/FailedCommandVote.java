// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.FailedCommandWait.Failed;
import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.function.Predicate;

/**
 * The opinions on a command on which the leader has failed. Only a server that has tried the
 * command has one. A witness and a server that does not answer count for neither side (W5).
 *
 * <p>Design: {@code docs/design/commands.md}.
 *
 * @param electorate configuration whose voters with state machines decide
 */
record FailedCommandVote(
    NodeState state, Leader leader, Failed failed, ClusterConfiguration electorate) {
  /** Returns whether any server has applied the command. A witness knows that from a snapshot. */
  boolean hasAnyoneApplied() {
    return failed.appliedBefore() || leader.followers.stream().anyMatch(this::hasApplied);
  }

  boolean hasVoterApplied() {
    return withStateMachines(electorate.allVoters()).stream().anyMatch(this::hasApplied);
  }

  boolean hasMajorityApplied() {
    return isMajority(this::hasApplied);
  }

  boolean hasMajorityFailed() {
    return isMajority(this::hasFailed);
  }

  /** Returns the voters with state machines that have no opinion. */
  List<NodeId> missing() {
    return withStateMachines(electorate.allVoters()).stream()
        .filter(voter -> !hasApplied(voter) && !hasFailed(voter))
        .toList();
  }

  private boolean hasApplied(NodeId server) {
    Progress follower = leader.follower(server);
    return follower != null && hasApplied(follower);
  }

  /** Returns whether the follower has applied the command, and its state was right. */
  boolean hasApplied(Progress follower) {
    return follower.failedCommand.prove(failed.index(), state.log.outcomes());
  }

  /** Returns whether the server has failed on the command, and has never applied it. */
  boolean hasFailed(NodeId server) {
    Progress follower = leader.reliableOrRemoved(server);
    return follower == null
        ? server.equals(state.self)
        : follower.contact.report().failedIndex() == failed.index()
            && !follower.failedCommand.suggest(failed.index(), state.log.outcomes());
  }

  private boolean isMajority(Predicate<NodeId> counts) {
    return isMajority(electorate.voters(), counts)
        && (!electorate.isJoint() || isMajority(electorate.outgoingVoters(), counts));
  }

  private boolean isMajority(List<NodeId> voters, Predicate<NodeId> counts) {
    List<NodeId> all = withStateMachines(voters);
    return 2 * all.stream().filter(counts).count() > all.size();
  }

  private List<NodeId> withStateMachines(List<NodeId> voters) {
    return voters.stream().filter(voter -> !isWitness(voter)).toList();
  }

  /** A configuration from before a member has announced its version does not know its kind. */
  private boolean isWitness(NodeId voter) {
    boolean isKnown = electorate.member(voter).version() > 0;
    return (isKnown ? electorate : state.configuration()).member(voter).isWitness();
  }
}
