// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.client.OpenRequests;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.oracle.FirstViolation;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.ChangeOutcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Membership changes that operators request from any server. Checks their results. */
public final class MembershipChanges<C, R, S extends StateMachine<C, R>> {
  private final SimulatedServers<C, R, S> servers;
  private final OpenRequests requests;
  private final DiskLossBudget diskLossBudget;
  private final FirstViolation violations;
  private final List<Requested> underWay = new ArrayList<>();
  private int requested;
  private boolean insists;

  private record Requested(
      Action.Change change, CompletableFuture<?> result, Incarnation<?, ?, ?> asked) {
    boolean isOver() {
      return result.isDone() || !asked.workers().areAlive();
    }
  }

  public MembershipChanges(
      SimulatedServers<C, R, S> servers,
      OpenRequests requests,
      DiskLossBudget diskLossBudget,
      FirstViolation violations) {
    this.servers = servers;
    this.requests = requests;
    this.diskLossBudget = diskLossBudget;
    this.violations = violations;
  }

  /** Requests a change. Returns false if there is no leader or if the change makes no sense now. */
  boolean request(Action.Change wanted) {
    Incarnation<C, R, S> leader = servers.leader();
    if (leader == null) {
      return false;
    }
    Action.Change change = resolve(wanted);
    RaftStatus status = leader.node().status();
    ClusterConfiguration next = ChangeOutcomes.of(change, status.configuration());
    if (!keepsQuorum(change, status.configuration())) {
      return false;
    }
    MembershipChange description = describe(change);
    // The cluster refuses to lose its last voter, but it may have other voters by then.
    Incarnation<C, R, S> asked = anyMember(leader);
    MembershipChange safe =
        next.isEmpty() ? description.ifConfigurationIs(status.configuration()) : description;
    // The leader's checks refuse many changes under faults, so every other change insists.
    // Only a checked change may replace all voters: the snapshots of all others may be wrong.
    insists = !insists;
    boolean keepsVoter = next.voters().stream().anyMatch(status.configuration()::isVoter);
    CompletableFuture<ClusterConfiguration> future = insists && (keepsVoter || next.isEmpty())
        ? asked.node().changeUnchecked(_ -> safe)
        : asked.node().change(_ -> safe);
    underWay.add(new Requested(change, future, asked));
    CompletableFuture<?> _ =
        future.thenAccept(now -> violations.check(() -> requireDone(change, now)));
    requests.track("change", asked, future);
    return true;
  }

  /**
   * Returns whether the change keeps a quorum of reliable disks, also together with the changes
   * that are under way. An operator does not hand the cluster over to servers whose disks are lost.
   */
  private boolean keepsQuorum(Action.Change change, ClusterConfiguration now) {
    List<Action.Change> changes = new ArrayList<>(List.of(change));
    if (areUnderWay()) {
      underWay.forEach(other -> changes.add(other.change));
    }
    List<ClusterConfiguration> starts = new ArrayList<>(List.of(now));
    starts.addAll(diskLossBudget.possibleConfigurations());
    return ChangeOutcomes.ofAny(changes, starts).stream()
        .allMatch(next -> diskLossBudget.hasQuorum(next, now));
  }

  /** Returns the leader and the other running members in turn. */
  Incarnation<C, R, S> anyMember(Incarnation<C, R, S> leader) {
    List<Incarnation<C, R, S>> members = new ArrayList<>(List.of(leader));
    for (NodeId id : leader.node().status().configuration().members()) {
      servers.ifUp(id, members::add);
    }
    return members.get(requested++ % members.size());
  }

  /** Returns the change with the real ids of all servers. */
  private Action.Change resolve(Action.Change change) {
    return new Action.Change(
        servers.resolve(change.voters()),
        servers.resolve(change.learners()),
        servers.resolve(change.promoted()),
        servers.resolve(change.demoted()),
        servers.resolve(change.removed()),
        change.joint(),
        change.catchUp());
  }

  /** Returns whether a change was requested whose result is not yet known. */
  public boolean areUnderWay() {
    underWay.removeIf(Requested::isOver);
    return !underWay.isEmpty();
  }

  private static MembershipChange describe(Action.Change change) {
    MembershipChange described = MembershipChange.NONE;
    for (NodeId node : change.voters()) {
      described = described.addVoter(node);
    }
    for (NodeId node : change.learners()) {
      described = described.addLearner(node);
    }
    for (NodeId node : change.promoted()) {
      described = described.promote(node);
    }
    for (NodeId node : change.demoted()) {
      described = described.demote(node);
    }
    for (NodeId node : change.removed()) {
      described = described.remove(node);
    }
    described = change.joint() ? described.joint() : described;
    return change.catchUp() ? described : described.withoutCatchingUp();
  }

  /** Checks that a change that was reported as done is complete. */
  private static void requireDone(Action.Change change, ClusterConfiguration now) {
    List<NodeId> voters = new ArrayList<>(change.voters());
    voters.addAll(change.promoted());
    boolean done = !now.isJoint()
        && now.voters().containsAll(voters)
        && now.members().containsAll(change.learners())
        && now.learners().containsAll(change.demoted())
        && change.removed().stream().noneMatch(now::isMember);
    if (!done) {
      throw new InvariantViolation(
          Property.ONE_CHANGE, change + " was reported as done, but the configuration is " + now);
    }
  }
}
