// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;

/**
 * A cluster has grown beyond its only seed, and that seed starts with an empty disk while the
 * leader can reach it. The seed must get its place back instead of forming a second cluster.
 */
final class SingleSeedDrill<C, R, S extends StateMachine<C, R>> {
  private static final NodeId SEED = Settings.server(1);
  private static final int VOTERS = 3;
  private static final int TIMEOUTS_TO_RETURN = 100;

  private final World<C, R, S> world;
  private final SimulatedServers<C, R, S> servers;
  private final HealthyCluster<C, R, S> cluster;

  SingleSeedDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.servers = world.servers();
    this.cluster = cluster;
  }

  void run() {
    cluster.awaitAgreement();
    Server<C, R, S> seed = servers.find(SEED);
    // A further group has no other member, so it would be lost with the disk.
    if (seed == null
        || !seed.serves()
        || !cluster.configuration().isMember(SEED)
        || world.settings().groups() > 0) {
      return;
    }
    while (cluster.configuration().voters().size() < VOTERS || !canGoOnWithoutSeed()) {
      cluster.addNewVoter();
    }
    world.clients().run().tally().outcome("drill: the only seed loses its disk");
    servers.crash(seed, 0);
    cluster.awaitLeader();
    cluster.awaitCommit();
    servers.wipe(seed);
    servers.start(seed);
    if (!world.runUntil(this::isBack, TIMEOUTS_TO_RETURN * world.settings().electionNanos())) {
      throw new InvariantViolation(
          Property.CONVERGENCE, "the only seed does not get its place back with an empty disk");
    }
    cluster.awaitAgreement();
  }

  private boolean canGoOnWithoutSeed() {
    // A removed server may keep a configuration that needs the seed, but it gets no votes.
    ClusterConfiguration configuration = cluster.configuration();
    return servers.canGoOn(
        node -> !node.equals(SEED) && configuration.isMember(node) && cluster.runs(node));
  }

  private boolean isBack() {
    Incarnation<C, R, S> leader = servers.leader();
    return leader != null
        && world.diskLossBudget().isReliable(SEED, leader.node().status().configuration());
  }
}
