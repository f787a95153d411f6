// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.network.ThrottledLink;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.World;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Checks that a follower whose link is faster than the writes catches up with one snapshot,
 * although the leader goes on writing and taking snapshots.
 */
final class SlowLinkDrill<C, R, S extends StateMachine<C, R>> {
  /**
   * Number of entries that pile up during the snapshot, besides those that the log keeps anyway.
   */
  private static final int BACKLOG = 12;

  private static final int TIMEOUTS_BETWEEN_WRITES = 2;
  private static final int MAX_WRITES = 200;
  private static final long MAX_WAIT_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final World<C, R, S> world;
  private final Settings settings;
  private final SimulatedNetwork network;
  private final HealthyCluster<C, R, S> cluster;

  SlowLinkDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.settings = world.settings();
    this.network = world.network();
    this.cluster = cluster;
  }

  /** Runs the drill if the state machine takes snapshots and the cluster can spare a follower. */
  void run() {
    cluster.awaitLeader();
    cluster.awaitAgreement();
    Incarnation<C, R, S> leader = cluster.leader();
    if (!leader.isWitness() && leader.machine().hasSnapshots()) {
      cluster.members().stream()
          .filter(member -> !member.equals(leader) && isSpare(member.node().id()))
          .findFirst()
          .ifPresent(follower -> run(leader.node().id(), follower));
    }
  }

  private void run(NodeId leader, Incarnation<C, R, S> follower) {
    NodeId id = follower.node().id();
    long earlier = network.snapshotSentTo(id);
    network.cut(List.of(id), cluster.configuration().members());
    writeAndCompact(settings.trailing() + 2);
    // By now, all messages that were on their way to the follower are lost.
    world.runFor(settings.electionNanos() / 4);
    awaitCompactionBeyond(follower);
    network.mend();
    require(() -> network.snapshotSentTo(id) != earlier, id + " gets no snapshot");
    long snapshot = network.snapshotSentTo(id);

    network.cut(List.of(id), cluster.configuration().members());
    writeAndCompact(settings.trailing() + BACKLOG);
    network.mend();
    require(() -> follower.node().status().firstIndex() > snapshot, id + " installs no snapshot");

    network.throttle(leader, id, bytesPerSecond());
    catchUp(follower, snapshot);
    network.mend();
    cluster.awaitAgreement();
  }

  /**
   * Waits until the follower cannot catch up from the log. The leader keeps the entries after a
   * snapshot that is still on its way to another member, such as a witness (S10).
   */
  private void awaitCompactionBeyond(Incarnation<C, R, S> follower) {
    Incarnation<C, R, S> leader = cluster.leader();
    long needed = follower.node().status().lastIndex() + 1;
    require(
        () -> leader.node().status().firstIndex() > needed,
        "the leader keeps its log for " + follower.node().id() + ", which receives nothing");
  }

  private void catchUp(Incarnation<C, R, S> follower, long snapshot) {
    NodeId id = follower.node().id();
    long pause = TIMEOUTS_BETWEEN_WRITES * settings.electionNanos();
    for (int writes = 0; writes < MAX_WRITES; writes++) {
      writeAndCompact(1);
      long last = cluster.leader().node().status().lastIndex();
      boolean hasAll = world.runUntil(() -> follower.node().status().lastIndex() >= last, pause);
      if (network.snapshotSentTo(id) != snapshot) {
        throw new InvariantViolation(
            Property.CONVERGENCE,
            id + " needs a second snapshot, although its link is faster than the writes");
      }
      if (hasAll) {
        return;
      }
    }
    throw new InvariantViolation(
        Property.CONVERGENCE,
        id + " does not catch up, although its link is faster than the writes");
  }

  /** Returns a bandwidth with room for the heartbeats and for several times the largest writes. */
  private long bytesPerSecond() {
    long heartbeats = (settings.groups() + 2L) * 1000 / settings.heartbeatMillis();
    return 2 * heartbeats * ThrottledLink.HEADER_BYTES
        + 2L * Settings.MAX_COMMAND_BYTES * 1000 / settings.electionMillis();
  }

  private void writeAndCompact(long commands) {
    for (long i = 0; i < commands; i++) {
      cluster.awaitCommit();
    }
    CompletableFuture<?> taken = cluster.leader().node().snapshot();
    require(() -> taken.isDone() && !taken.isCompletedExceptionally(), "no snapshot is taken");
  }

  private void require(BooleanSupplier condition, String otherwise) {
    if (!world.runUntil(condition, MAX_WAIT_NANOS)) {
      throw new InvariantViolation(Property.CONVERGENCE, otherwise);
    }
  }

  private boolean isSpare(NodeId member) {
    return cluster.configuration().isVoter(member)
        && world.diskLossBudget().hasQuorum(node -> {
          Server<C, R, S> server = world.servers().find(node);
          return server != null && server.serves() && !node.equals(member);
        });
  }
}
