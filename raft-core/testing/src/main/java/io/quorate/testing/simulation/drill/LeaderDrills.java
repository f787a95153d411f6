// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.client.Clients;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.Freshness;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Drills about the leader: it transfers its leadership, steps down, or has a state machine that
 * stalls.
 */
final class LeaderDrills<C, R, S extends StateMachine<C, R>> {
  /** Time in which a stalled leader must be replaced, in election timeouts. */
  private static final int TIMEOUTS_TO_REPLACE = 3;

  /**
   * Number of steps in an election timeout. Clients propose a command in each step of a transfer,
   * unless a disk access takes longer than a step: the target could then not catch up in time.
   */
  private static final int STEPS = 16;

  /** Number of proposals before a transfer. They do not fit into a small window. */
  private static final int PROPOSALS = 5;

  /**
   * Time after which the leader has handled a request, but has got hardly any answer from a
   * follower.
   */
  private static final long HANDLED_NANOS = 80_000;

  private final World<C, R, S> world;
  private final Settings settings;
  private final SimulatedServers<C, R, S> servers;
  private final Clients<C, R, S> clients;
  private final HealthyCluster<C, R, S> cluster;
  private final long timeout;

  LeaderDrills(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.settings = world.settings();
    this.servers = world.servers();
    this.clients = world.clients();
    this.cluster = cluster;
    this.timeout = world.settings().electionNanos();
  }

  /** Checks that the leader can transfer its leadership, even while clients propose commands. */
  void transfer() {
    Incarnation<C, R, S> leader = cluster.leader();
    NodeId target = otherVoter(leader);
    if (target != null) {
      boolean hasFastDisks = STEPS * settings.diskMicros() < settings.electionMillis() * 1000;
      transfer(leader, target, hasFastDisks && world.hasOwnCommands());
    }
  }

  private void transfer(Incarnation<C, R, S> leader, NodeId target, boolean busy) {
    long snapshot = world.network().snapshotSentTo(target);
    for (int i = 0; i < PROPOSALS; i++) {
      proposeIf(busy, leader);
    }
    world.runFor(HANDLED_NANOS);
    CompletableFuture<NodeId> transfer = leader.node().transferLeadership(target);
    for (int i = 0; i < 4 * STEPS && !transfer.isDone(); i++) {
      world.runUntil(transfer::isDone, timeout / STEPS);
      proposeIf(busy, leader);
    }
    if (busy
        && transfer.isCompletedExceptionally()
        && world.network().snapshotSentTo(target) != snapshot) {
      // With a short trailing log, the proposals made the target need a snapshot, which can take
      // longer than a transfer may. So the transfer must succeed without them.
      cluster.awaitAgreement();
      transfer(leader, target, false);
      return;
    }
    if (!transfer.isDone()
        || transfer.isCompletedExceptionally()
        || !target.equals(transfer.join())) {
      throw new InvariantViolation(
          Property.TRANSFERS_END,
          "the transfer from " + leader.node().id() + " to " + target + " failed: " + transfer);
    }
    world.runFor(timeout);
  }

  /** Returns a running voter that is not the leader, or null if there is none. */
  private @Nullable NodeId otherVoter(Incarnation<C, R, S> leader) {
    for (Incarnation<C, R, S> member : cluster.members()) {
      NodeId id = member.node().id();
      if (!member.equals(leader) && cluster.configuration().isVoter(id)) {
        return id;
      }
    }
    return null;
  }

  private void proposeIf(boolean busy, Incarnation<C, R, S> leader) {
    if (busy) {
      var _ = clients.propose(leader, world.now());
    }
  }

  /** Checks that the open reads of a leader that steps down end when there is a new leader. */
  void stepDownWithOpenRead() {
    Incarnation<C, R, S> leader = cluster.leader();
    long snapshot = world.network().snapshotSentTo(leader.node().id());
    CompletableFuture<?> read = clients.read(leader, Freshness.LINEARIZABLE, 1);
    world.runFor(HANDLED_NANOS);
    leader.node().stepDown();
    world.runFor(HANDLED_NANOS);
    cluster.awaitLeader();
    if (!world.runUntil(read::isDone, timeout)
        && world.network().snapshotSentTo(leader.node().id()) != snapshot) {
      cluster.awaitAgreement(); // With a short trailing log, the read may wait for a snapshot.
      world.runUntil(read::isDone, timeout);
    }
    if (!read.isDone()) {
      throw new InvariantViolation(
          Property.FUTURES,
          "a read is still open on " + leader.node().id()
              + ", which has stepped down, although there is a new leader");
    }
    cluster.awaitAgreement();
  }

  /**
   * Checks that a leader with a stalled state machine transfers its leadership, and is not elected
   * again while it stalls.
   */
  void stallLeader() {
    Incarnation<C, R, S> leader = cluster.leader();
    if (otherVoter(leader) == null) {
      return;
    }
    long bound = stallBound();
    long end = world.now() + 3 * bound;
    leader.workers().hang("apply", end);
    var _ = clients.propose(leader, 1);
    if (!world.runUntil(() -> isReplaced(leader), bound)) {
      throw new InvariantViolation(
          Property.STABLE_LEADER,
          leader.node().id() + " is still leader after its state machine has stalled for " + bound
              + " ns");
    }
    cluster.awaitCommit();
    while (world.now() < end) {
      if (cluster.leader().equals(leader)) {
        throw new InvariantViolation(
            Property.STABLE_LEADER,
            leader.node().id() + " is leader again although its state machine still stalls");
      }
      world.runFor(timeout);
    }
    cluster.awaitAgreement();
  }

  private boolean isReplaced(Incarnation<C, R, S> stalled) {
    Incarnation<C, R, S> leader = servers.leader();
    return leader != null && !leader.equals(stalled);
  }

  /** Returns the time in which a stalled leader must be replaced, in nanoseconds. */
  private long stallBound() {
    return TimeUnit.MILLISECONDS.toNanos(settings.maxApplyStallMillis())
        + TIMEOUTS_TO_REPLACE * timeout;
  }

  /**
   * Checks that the leader stays and reports the stalled entry if a command stalls all state
   * machines.
   */
  void stallAll() {
    RaftStatus before = cluster.leader().node().status();
    long end = world.now() + stallBound();
    servers.all().forEach(server -> {
      Incarnation<C, R, S> incarnation = server.incarnation();
      if (incarnation != null) {
        incarnation.workers().hang("apply", end);
      }
    });
    var _ = clients.propose(cluster.leader(), 1);
    world.runFor(end - world.now() - 1);
    cluster.requireSameLeader(before, "although no other state machine made progress");
    long stalled = cluster.leader().node().status().stalledIndex();
    if (stalled != before.lastApplied() + 1) {
      throw new InvariantViolation(
          Property.CONVERGENCE,
          "entry " + (before.lastApplied() + 1)
              + " stalls, but the status of the leader names entry " + stalled);
    }
    cluster.awaitAgreement();
    // If a follower has applied the command first, the leader has begun to hand over to it.
    world.runFor(timeout);
    cluster.awaitLeader();
    cluster.awaitAgreement();
  }
}
