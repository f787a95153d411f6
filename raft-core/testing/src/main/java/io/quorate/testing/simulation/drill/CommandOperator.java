// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.CommandDecision;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.core.api.FailedCommandAdvice;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.CannotApplyException;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.run.Database;
import io.quorate.testing.simulation.world.Group;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.World;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The work that the manual leaves to an operator if servers disagree about a command. */
final class CommandOperator<C, R, S extends StateMachine<C, R>> {
  private final World<C, R, S> world;
  private final Group<C, R, S> group;
  private final Set<NodeId> down;
  private long lastDecided;

  /**
   * Creates the operator of a group.
   *
   * @param down servers that stay down, unless this operator needs them
   */
  CommandOperator(World<C, R, S> world, Group<C, R, S> group, Set<NodeId> down) {
    this.world = world;
    this.group = group;
    this.down = down;
  }

  /**
   * Restarts the servers that have stopped because of their database, because of a wrong state, or
   * instead of dropping an acknowledged command. Starts the missing voters if only they can repair
   * a state, and decides a command for which the cluster waits in vain.
   */
  void act() {
    for (Server<C, R, S> server : world.servers().all()) {
      if (awaitsRestart(server)) {
        if (CannotApplyException.isWrongState(stopReason(server))
            && !stopReason(server).contains(FailedCommandAdvice.NO_COPY)) {
          server.deleteMachine(group.id());
        }
        world.servers().restart(server);
      }
    }
    startVotersThatWitnessNeeds();
    if (world.settings().has(RunFeature.REVERSALS) && group.id().equals(GroupId.FIRST)) {
      world.servers().all().forEach(server -> world.servers().ifUp(server.id(), this::decideLate));
    }
    Incarnation<C, R, S> leader = group.leader();
    if (leader != null && waitsInVain(leader)) {
      // This operator knows what the missing server has done, so its decision excuses no loss.
      long index = leader.node().status().lastApplied() + 1;
      CommandDecision decision = group.oracle().failures().wasApplied(index)
          ? CommandDecision.APPLIED
          : CommandDecision.FAILED;
      world.say("*** the operator decides entry " + index + ": " + decision);
      var _ = leader.node().decideCommand(index, decision);
      lastDecided = Math.max(lastDecided, index);
    }
  }

  /** Returns the highest index that this operator has decided. */
  long lastDecided() {
    return lastDecided;
  }

  /** Asks to undo an entry that is already applied. Every server must refuse that. */
  private void decideLate(Incarnation<C, R, S> asked) {
    long index = asked.node().status().lastApplied();
    if (index > 0) {
      CompletableFuture<?> _ = asked
          .node()
          .decideCommand(index, CommandDecision.FAILED)
          .thenRun(() -> group.check(() -> {
            throw new InvariantViolation(
                Property.STATE_MACHINE_SAFETY, "an operator has undone the applied entry " + index);
          }));
    }
  }

  /** A witness takes no snapshot, so it cannot repair the voters to which it would hand over. */
  private void startVotersThatWitnessNeeds() {
    Incarnation<C, R, S> witness = group.leadingWitness();
    if (witness == null) {
      return;
    }
    RaftStatus status = witness.node().status();
    ClusterConfiguration configuration = status.configuration();
    List<Server<C, R, S>> voters = world.servers().all().stream()
        .filter(server -> configuration.isVoter(server.id()))
        .filter(server -> !configuration.member(server.id()).isWitness())
        .toList();
    if (voters.stream().allMatch(voter -> down.contains(voter.id()) || isBeyond(status, voter))) {
      for (Server<C, R, S> voter : voters) {
        if (down.remove(voter.id())) {
          world.say("*** the operator starts " + voter.id());
          world.servers().revive(voter);
        }
      }
    }
  }

  /** Returns whether a wrong state is at least as new as the snapshot of the witness. */
  private boolean isBeyond(RaftStatus witness, Server<C, R, S> voter) {
    Incarnation<C, R, S> incarnation = voter.incarnation(group.id());
    return incarnation != null
        && incarnation.node().status().lastApplied() >= witness.lastApplied()
        && awaitsSnapshot(voter);
  }

  /** Returns whether a server has stopped for a reason that a restart repairs. */
  boolean awaitsRestart(Server<C, R, S> server) {
    String reason = stopReason(server);
    return CannotApplyException.isAcknowledgedUndone(reason)
        || CannotApplyException.isWrongState(reason)
        || Database.isReason(reason);
  }

  /** Returns why the node of a running server has stopped, or nothing. */
  private String stopReason(Server<C, R, S> server) {
    Incarnation<C, R, S> incarnation = server.incarnation(group.id());
    return incarnation == null
        ? ""
        : Objects.requireNonNullElse(incarnation.node().status().stopReason(), "");
  }

  private boolean waitsInVain(Incarnation<C, R, S> leader) {
    RaftStatus status = leader.node().status();
    return status.lastApplied() < status.commitIndex()
        && leader.node().health().findings().stream()
            .filter(finding -> finding.kind().equals("undecided-command"))
            .anyMatch(finding -> namesLostServer(finding, status));
  }

  private boolean namesLostServer(Finding finding, RaftStatus status) {
    return world.servers().all().stream()
        .filter(server -> finding.advice().matches(".*\\b" + server.id() + "\\b.*"))
        .anyMatch(server -> !server.serves()
            || awaitsSnapshot(server)
            || !status.configuration().isVoter(server.id())
            || !group.diskLossBudget().isReliable(server.id(), status.configuration()));
  }

  /**
   * Returns whether a state contains a failed command. A waiting leader takes no snapshot for it.
   */
  private boolean awaitsSnapshot(Server<C, R, S> server) {
    Incarnation<C, R, S> incarnation = server.incarnation(group.id());
    return incarnation != null
        && incarnation.node().health().findings().stream()
            .anyMatch(finding -> finding.problem().contains("waits for a snapshot"));
  }
}
