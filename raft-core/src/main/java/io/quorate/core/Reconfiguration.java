// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Form;
import io.quorate.model.MembershipChange.Kind;
import io.quorate.model.MembershipChange.Procedure;
import io.quorate.model.MembershipChange.Step;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Computes the next configuration from the current one and a change (dissertation §4). */
final class Reconfiguration {
  /** A change that cannot be made. The caller receives the reason. */
  static final class Impossible extends Exception {
    private static final long serialVersionUID = 1;

    private final String reason;

    Impossible(String reason) {
      super(reason);
      this.reason = reason;
    }

    String reason() {
      return reason;
    }
  }

  private Reconfiguration() {}

  /** Returns the configuration at the end of a change. The current one must not be joint. */
  static ClusterConfiguration target(ClusterConfiguration now, MembershipChange change)
      throws Impossible {
    TreeSet<NodeId> voters = new TreeSet<>(now.voters());
    TreeSet<NodeId> learners = new TreeSet<>(now.learners());
    TreeSet<NodeId> named = new TreeSet<>();
    for (Step step : change.steps()) {
      NodeId node = step.node();
      if (!named.add(node)) {
        throw new Impossible(node + " occurs twice in the change");
      }
      if ((step.kind() == Kind.PROMOTE || step.kind() == Kind.DEMOTE) && !now.isMember(node)) {
        throw new Impossible(node + " cannot be promoted or demoted: it is not a member");
      }
      switch (step.kind()) {
        case ADD_VOTER, PROMOTE -> {
          learners.remove(node);
          voters.add(node);
        }
        case ADD_LEARNER -> {
          if (!voters.contains(node)) {
            learners.add(node);
          }
        }
        case DEMOTE -> {
          voters.remove(node);
          learners.add(node);
        }
        case REMOVE -> {
          voters.remove(node);
          learners.remove(node);
        }
      }
    }
    if (voters.isEmpty()) {
      throw new Impossible("the cluster would have no voter");
    }
    TreeSet<NodeId> all = new TreeSet<>(now.members());
    all.addAll(voters);
    all.addAll(learners);
    if (all.size() > ClusterConfiguration.MAX_MEMBERS) {
      throw new Impossible("the cluster would have " + all.size() + " members during the"
          + " change, but the limit is " + ClusterConfiguration.MAX_MEMBERS);
    }
    NavigableMap<NodeId, Member> details = details(now, change, voters, learners);
    if (!now.voters().equals(List.copyOf(voters))
        && voters.stream()
            .allMatch(voter -> details.getOrDefault(voter, Member.UNKNOWN).isWitness())) {
      throw new Impossible("only witnesses would vote, and no server with a state machine");
    }
    return new ClusterConfiguration(
        List.copyOf(voters),
        List.of(),
        List.copyOf(learners),
        List.of(),
        true,
        details,
        now.cluster(),
        version(now, change, node -> details.getOrDefault(node, now.member(node)), all));
  }

  /**
   * Returns the version of the commands after the change. A member that does not support the
   * version would stop, also if it is only down now.
   */
  private static int version(
      ClusterConfiguration now,
      MembershipChange change,
      Function<NodeId, Member> details,
      Set<NodeId> members)
      throws Impossible {
    int wanted = change.version() == 0 ? now.version() : change.version();
    if (wanted < now.version()) {
      throw new Impossible("the cluster uses version " + now.version()
          + " of the commands already, and the version never falls");
    }
    if (wanted > now.version()) {
      List<NodeId> tooOld = members.stream()
          .filter(node -> details.apply(node).version() < wanted)
          .toList();
      if (!tooOld.isEmpty()) {
        throw new Impossible(tooOld + " have not announced that they support version " + wanted
            + " of the commands: start them with a later release first");
      }
    }
    return wanted;
  }

  private static NavigableMap<NodeId, Member> details(
      ClusterConfiguration now, MembershipChange change, Set<NodeId> voters, Set<NodeId> learners)
      throws Impossible {
    NavigableMap<NodeId, Member> details = new TreeMap<>(now.details());
    for (NodeId node : change.nodes(Kind.DEMOTE)) {
      if (WipedMemberRejoin.isReturning(now, node)) {
        // The leader would otherwise make this learner a voter again.
        details.put(node, now.member(node).withDiskId(0));
      }
    }
    change
        .addresses()
        .forEach((node, address) ->
            details.merge(node, Member.at(address), (old, other) -> old.withAddress(address)));
    change
        .priorities()
        .forEach((node, priority) -> details.merge(
            node,
            Member.UNKNOWN.withPriority(priority),
            (old, other) -> old.withPriority(priority)));
    details.keySet().removeIf(node -> change.nodes(Kind.REMOVE).contains(node));
    for (NodeId node : details.keySet()) {
      if (!voters.contains(node) && !learners.contains(node)) {
        throw new Impossible(
            node + " has an address or a priority in the change, but is not a member");
      }
    }
    return details;
  }

  /** Returns the first configuration to append on the way to the target. */
  static ClusterConfiguration enter(
      ClusterConfiguration now, ClusterConfiguration target, Procedure procedure)
      throws Impossible {
    boolean simple = differences(now.voters(), target.voters()) <= 1;
    if (procedure.form() == Form.SIMPLE && !simple) {
      throw new Impossible("more than one voter would change at once, from "
          + now.voters()
          + " to "
          + target.voters()
          + ": use a joint configuration for that");
    }
    // If only one voter changes, the old and the new majorities always overlap (§4.1).
    if (simple && procedure.form() != Form.JOINT) {
      return target;
    }
    List<NodeId> nextLearners =
        target.learners().stream().filter(now.voters()::contains).toList();
    List<NodeId> learners =
        target.learners().stream().filter(node -> !now.voters().contains(node)).toList();
    NavigableMap<NodeId, Member> details = new TreeMap<>(now.details());
    details.keySet().retainAll(now.voters());
    details.putAll(target.details());
    return new ClusterConfiguration(
        target.voters(),
        now.voters(),
        learners,
        nextLearners,
        !procedure.staysJoint(),
        details,
        now.cluster(),
        target.version());
  }

  /** Returns the number of voters that are in only one of the two lists. */
  private static int differences(List<NodeId> one, List<NodeId> other) {
    TreeSet<NodeId> either = new TreeSet<>(one);
    either.addAll(other);
    either.removeIf(node -> one.contains(node) && other.contains(node));
    return either.size();
  }

  /** Returns the configuration that follows a joint one. */
  static ClusterConfiguration leave(ClusterConfiguration joint) {
    TreeSet<NodeId> learners = new TreeSet<>(joint.learners());
    learners.addAll(joint.nextLearners());
    NavigableMap<NodeId, Member> details = new TreeMap<>(joint.details());
    details.keySet().removeIf(node -> !joint.voters().contains(node) && !learners.contains(node));
    return new ClusterConfiguration(
        joint.voters(),
        List.of(),
        List.copyOf(learners),
        List.of(),
        true,
        details,
        joint.cluster(),
        joint.version());
  }

  /** Returns the configuration with these disk ids. */
  static ClusterConfiguration withDiskIds(
      ClusterConfiguration now, NavigableMap<NodeId, Long> diskIds) {
    NavigableMap<NodeId, Member> details = new TreeMap<>(now.details());
    diskIds.forEach((node, diskId) -> details.put(node, now.member(node).withDiskId(diskId)));
    return now.withDetails(details);
  }

  /** Returns the configuration without these learners. */
  static ClusterConfiguration withoutLearners(ClusterConfiguration now, List<NodeId> gone) {
    NavigableMap<NodeId, Member> details = new TreeMap<>(now.details());
    gone.forEach(details::remove);
    List<NodeId> learners =
        now.learners().stream().filter(node -> !gone.contains(node)).toList();
    return new ClusterConfiguration(
        now.voters(), List.of(), learners, List.of(), true, details, now.cluster(), now.version());
  }
}
