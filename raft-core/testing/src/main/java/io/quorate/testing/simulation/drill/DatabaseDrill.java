// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.CommandFailedException;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.run.Database;
import io.quorate.testing.simulation.world.World;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The database of the leader goes down, and a follower proposes commands. If two other voters work,
 * no command may fail.
 */
final class DatabaseDrill<C, R, S extends StateMachine<C, R>> {
  private static final int COMMANDS = 3;

  private final World<C, R, S> world;
  private final HealthyCluster<C, R, S> cluster;
  private final Database database;

  DatabaseDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.cluster = cluster;
    this.database = world.clients().run().database();
  }

  void run() {
    cluster.awaitAgreement();
    NodeId broken = cluster.leader().node().id();
    ClusterConfiguration configuration = cluster.configuration();
    List<Incarnation<C, R, S>> others = cluster.members().stream()
        .filter(incarnation -> configuration.isVoter(incarnation.node().id()))
        .filter(incarnation -> !incarnation.node().id().equals(broken))
        .toList();
    if (others.size() < 2) {
      return;
    }
    world.clients().run().tally().outcome("drill: the leader's database is down");
    database.fail(broken, Long.MAX_VALUE, false);
    for (int i = 0; i < COMMANDS; i++) {
      CompletableFuture<?> command = world.clients().propose(others.get(0), i);
      world.runUntil(command::isDone, MILLISECONDS.toNanos(2 * world.settings().requestMillis()));
      if (command.handle((_, thrown) -> thrown).getNow(null) instanceof CommandFailedException e
          && Database.isReason(String.valueOf(e.getMessage()))) {
        throw new InvariantViolation(
            Property.COMMIT_AFTER_HEALING,
            "a command failed although only the database of " + broken + " is down: " + e);
      }
    }
    database.mend();
    cluster.awaitAgreement();
    cluster.awaitCommit();
    cluster.awaitAgreement();
  }
}
