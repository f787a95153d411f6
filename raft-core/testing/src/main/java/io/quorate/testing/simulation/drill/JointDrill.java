// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.network.ThrottledLink;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * An operator keeps a joint configuration, in which one voter has a higher priority. The group
 * meets a slow leader, and then a partition that separates the new voters from the other old ones.
 * Afterwards the operator must be able to leave that configuration, and to undo the change.
 */
final class JointDrill<C, R, S extends StateMachine<C, R>> {
  private static final int TIMEOUTS_TO_CHANGE = 100;

  private final World<C, R, S> world;
  private final HealthyCluster<C, R, S> cluster;
  private final long timeout;

  JointDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.cluster = cluster;
    this.timeout = world.settings().electionNanos();
  }

  void run() {
    cluster.awaitAgreement();
    ClusterConfiguration before = cluster.configuration();
    List<Incarnation<C, R, S>> members = cluster.members();
    List<NodeId> voters = new ArrayList<>(before.voters());
    if (voters.size() < 3
        || !members.stream().map(member -> member.node().id()).toList().containsAll(voters)) {
      return;
    }
    world.clients().run().tally().outcome("drill: kept joint configuration");
    Random random = new Random(world.settings().seed());
    Collections.shuffle(voters, random);
    List<NodeId> demoted = voters.subList(0, 1 + random.nextInt(voters.size() - 1));
    NodeId preferred = voters.get(random.nextInt(voters.size()));
    int priority = before.member(preferred).priority();
    MembershipChange enter =
        MembershipChange.NONE.joint().stayJoint().priority(preferred, priority + 1);
    MembershipChange undo = MembershipChange.NONE.priority(preferred, priority);
    for (NodeId voter : demoted) {
      enter = enter.demote(voter);
      undo = undo.promote(voter);
    }

    if (demoted.size() > 1) {
      requireRefused(
          MembershipChange.NONE.demote(demoted.get(0)).demote(demoted.get(1)).simple());
    }
    requireRefused(MembershipChange.NONE.leaveJoint());
    change(enter, ClusterConfiguration::isJoint);
    requireRefused(undo);
    requireRefused(MembershipChange.NONE.leaveJoint().ifConfigurationIs(before));
    NodeId leader = cluster.leader().node().id();
    long small = ThrottledLink.HEADER_BYTES + Action.LoseLarge.BELOW_ANY_COMMAND;
    voters.forEach(voter -> world.network().loseAbove(leader, voter, small));
    callAndMend(
        members, 5 + world.settings().requestMillis() / world.settings().electionMillis() / 2);
    world.network().cut(demoted, voters);
    callAndMend(members, 3);
    change(MembershipChange.NONE.leaveJoint(), now -> !now.isJoint());
    cluster.awaitAgreement();
    change(undo, now -> now.voters().containsAll(voters));
    cluster.awaitAgreement();
  }

  private void requireRefused(MembershipChange change) {
    CompletableFuture<?> result = cluster.leader().node().changeUnchecked(_ -> change);
    world.runUntil(result::isDone, TIMEOUTS_TO_CHANGE * timeout);
    if (!result.isCompletedExceptionally()) {
      throw new InvariantViolation(Property.ONE_CHANGE, change + " was not refused");
    }
  }

  private void callAndMend(List<Incarnation<C, R, S>> members, long timeouts) {
    for (long i = 0; i < timeouts; i++) {
      for (Incarnation<C, R, S> member : members) {
        var _ = world.clients().propose(member, i);
      }
      world.runFor(timeout);
    }
    world.network().mend();
  }

  /** Repeats a change until it is committed, because the leader may still change. */
  private void change(MembershipChange change, Predicate<ClusterConfiguration> isDone) {
    long until = world.now() + TIMEOUTS_TO_CHANGE * timeout;
    CompletableFuture<?> result = null;
    while (world.now() < until) {
      cluster.awaitLeader();
      Incarnation<C, R, S> leader = Objects.requireNonNull(world.group().leader());
      RaftStatus status = leader.node().status();
      if (isDone.test(status.configuration())) {
        if (status.commitIndex() == status.lastIndex()) {
          return;
        }
      } else if (result == null || result.isDone()) {
        result = leader.node().change(_ -> change);
        world.clients().requests().track("change", leader, result);
      }
      world.runFor(timeout);
    }
    throw new InvariantViolation(Property.CONVERGENCE, change + " does not succeed: " + result);
  }
}
