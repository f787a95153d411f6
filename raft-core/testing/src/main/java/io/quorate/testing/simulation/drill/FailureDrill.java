// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.StateMachine;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.World;
import java.util.concurrent.CompletableFuture;

/**
 * Lets more commands fail than a hard state lists one by one, and then kills a server. The oracles
 * check the size of the writes, and that the server still knows which commands it has left out.
 */
final class FailureDrill<C, R, S extends StateMachine<C, R>> {
  private static final int BURSTS = 10;
  private static final int COMMANDS_IN_BURST = 4;

  private final World<C, R, S> world;
  private final HealthyCluster<C, R, S> cluster;

  FailureDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.cluster = cluster;
  }

  void run() {
    world.clients().run().tally().outcome("drill: many commands fail");
    for (int i = 0; i < BURSTS; i++) {
      cluster.awaitAgreement();
      CompletableFuture<?>[] burst = new CompletableFuture<?>[COMMANDS_IN_BURST];
      for (int j = 0; j < burst.length; j++) {
        burst[j] = world.clients().propose(cluster.leader(), j, Action.NO_RELEASE);
      }
      world.runUntil(
          CompletableFuture.allOf(burst)::isDone,
          MILLISECONDS.toNanos(2 * world.settings().requestMillis()));
    }
    cluster.awaitAgreement();
    Server<C, R, S> server = world.servers().find(cluster.leader().node().id());
    if (server != null && !server.isDiskLost()) {
      world.servers().crash(server, 0);
      world.servers().start(server);
    }
    cluster.awaitLeader();
    cluster.awaitAgreement();
    cluster.awaitCommit();
    cluster.awaitAgreement();
  }
}
