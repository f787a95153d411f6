// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.World;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Drills in which a voter is isolated from all other servers for a while. */
final class IsolationDrills<C, R, S extends StateMachine<C, R>> {
  /** Duration of an isolation, in election timeouts. */
  private static final int ISOLATION_TIMEOUTS = 3;

  private static final int TIMEOUTS_TO_SEND = 100;

  /** Time after which a leader stops sending a snapshot to a follower that does not answer. */
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(31);

  /** With a shorter heartbeat interval, the simulation of {@code STALL_NANOS} takes too long. */
  private static final long SLOW_HEARTBEAT_MILLIS = 50;

  private final World<C, R, S> world;
  private final Settings settings;
  private final SimulatedNetwork network;
  private final HealthyCluster<C, R, S> cluster;
  private final long timeout;

  IsolationDrills(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.settings = world.settings();
    this.network = world.network();
    this.cluster = cluster;
    this.timeout = world.settings().electionNanos();
  }

  /** Checks that an isolated voter that comes back does not disturb the leader (§9.6). */
  void isolateVoter() {
    NodeId voter = spareVoter();
    if (voter != null) {
      RaftStatus before = cluster.leader().node().status();
      network.cut(List.of(voter), before.configuration().members());
      if (!settings.stickiness() || settings.seed() % 2 == 0) {
        // The voter misses this entry, so that it could not win an election. It must not start one.
        cluster.awaitCommit();
      }
      world.runFor(ISOLATION_TIMEOUTS * timeout);
      network.mend();
      world.runFor(ISOLATION_TIMEOUTS * timeout);
      cluster.requireSameLeader(before, "when " + voter + " was cut off and came back");
    }
  }

  /**
   * Checks that a voter gets a snapshot if it needs entries that the leader has compacted. Often
   * the connection breaks while the leader sends the snapshot.
   */
  void catchUpBySnapshot() {
    NodeId voter = spareVoter();
    if (voter == null) {
      return;
    }
    List<NodeId> others = cluster.configuration().members();
    network.cut(List.of(voter), others);
    cluster.awaitCommit();
    cluster.requireSnapshot(cluster.leader());
    // By now, all messages that were on their way to the voter are lost.
    world.runFor(timeout / 4);
    long sent = network.chunksSent(GroupId.FIRST);
    network.mend();
    if (settings.heartbeatMillis() >= SLOW_HEARTBEAT_MILLIS) {
      world.runUntil(() -> network.chunksSent(GroupId.FIRST) > sent, TIMEOUTS_TO_SEND * timeout);
      network.cut(List.of(voter), others);
      world.runFor(STALL_NANOS);
    }
    reconnect();
    if (network.chunksSent(GroupId.FIRST) == sent) {
      throw new InvariantViolation(
          Property.CONVERGENCE,
          voter + " caught up without a snapshot, although its entries are compacted");
    }
    cluster.members().forEach(cluster::requireSnapshot);
  }

  /** Checks that the leader gives up a transfer to an unreachable voter and continues to lead. */
  void transferToUnreachable() {
    NodeId target = spareVoter();
    if (target != null) {
      RaftStatus before = cluster.leader().node().status();
      network.cut(List.of(target), before.configuration().members());
      CompletableFuture<NodeId> transfer = cluster.leader().node().transferLeadership(target);
      world.runFor(2 * timeout);
      if (!transfer.isDone()) {
        throw new InvariantViolation(
            Property.TRANSFERS_END,
            "the transfer to the unreachable server " + target + " does not end");
      }
      reconnect();
      cluster.awaitCommit();
      cluster.awaitAgreement();
    }
  }

  /**
   * Returns a running voter without which the cluster still has a quorum, but not the leader.
   * Returns null if there is none.
   */
  private @Nullable NodeId spareVoter() {
    RaftStatus status = cluster.leader().node().status();
    for (NodeId voter : status.configuration().voters()) {
      if (!voter.equals(status.self())
          && isUp(voter)
          && world.diskLossBudget().hasQuorum(node -> isUp(node) && !node.equals(voter))) {
        return voter;
      }
    }
    return null;
  }

  private boolean isUp(NodeId id) {
    Server<C, R, S> server = world.servers().find(id);
    return server != null && server.serves();
  }

  /** Ends the isolation, and waits until a possible election is over. */
  private void reconnect() {
    network.mend();
    world.runFor(ISOLATION_TIMEOUTS * timeout);
    cluster.awaitLeader();
    cluster.awaitAgreement();
  }
}
