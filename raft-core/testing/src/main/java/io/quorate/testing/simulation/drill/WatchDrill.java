// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.StateMachine;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.client.Watches;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.world.Group;
import io.quorate.testing.simulation.world.World;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Watches on all members of a healthy cluster, and a remote one, end with the next command. */
final class WatchDrill<C, R, S extends StateMachine<C, R>> {
  private static final int TIMEOUTS_TO_WATCH = 200;
  private static final int TIMEOUTS_TO_ANSWER = 4;

  private final World<C, R, S> world;
  private final Group<C, R, S> group;
  private final HealthyCluster<C, R, S> cluster;
  private final long timeout;

  WatchDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.group = world.group();
    this.cluster = cluster;
    this.timeout = world.settings().electionNanos();
  }

  void run() {
    cluster.awaitAgreement();
    cluster.awaitReads();
    long last = cluster.leader().machine().applied();
    Duration maxWait = Duration.ofNanos(TIMEOUTS_TO_WATCH * timeout);
    Watches<C, R, S> watches = group.clients().watches();
    Map<String, CompletableFuture<? extends Optional<?>>> open = new TreeMap<>();
    for (Incarnation<C, R, S> member : cluster.members()) {
      BooleanSupplier hasCommand = () -> member.machine().applied() > last;
      open.put("on " + member.node().id(), watches.watch(member, hasCommand, maxWait, 1));
    }
    var remote = watches.watch(group.remoteClient(1, world.network()), 1, maxWait);
    world.runFor(2 * timeout);
    cluster.awaitCommit();
    // The state machine of a user may have failed on the command.
    if (cluster.leader().machine().applied() > last) {
      open.forEach((which, watch) -> requireAnswer(world, which, watch));
      // The client asks random servers, and some of those are down or no members.
      world.runUntil(remote::isDone, maxWait.toNanos());
      requireAnswer(world, "of a client", remote);
    } else {
      world.runFor(maxWait.toNanos());
    }
    cluster.awaitAgreement();
  }

  /** Checks that a watch whose condition holds is answered soon. */
  static void requireAnswer(
      World<?, ?, ?> world, String which, CompletableFuture<? extends Optional<?>> watch) {
    world.runUntil(watch::isDone, TIMEOUTS_TO_ANSWER * world.settings().electionNanos());
    if (!watch.isDone() || watch.isCompletedExceptionally() || watch.join().isEmpty()) {
      throw new InvariantViolation(
          Property.WATCHES,
          "a watch " + which + " has no answer, although its condition holds: " + watch);
    }
  }
}
