// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.CompactedException;
import io.quorate.StateMachine;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.oracle.Oracle;
import io.quorate.testing.simulation.world.World;

/** Checks that each member of a healthy cluster gives all commands that its log still has. */
final class FeedDrill<C, R, S extends StateMachine<C, R>> {
  private static final int TIMEOUTS_TO_ANSWER = 4;

  private final World<C, R, S> world;
  private final HealthyCluster<C, R, S> cluster;

  FeedDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.cluster = cluster;
  }

  void run() {
    cluster.awaitAgreement();
    cluster.members().forEach(this::readAll);
    Oracle oracle = world.group().oracle();
    oracle
        .feed()
        .settled(index -> oracle.failures().isUndone(index) || oracle.keys().isDisputedAt(index));
  }

  private void readAll(Incarnation<C, R, S> member) {
    long last = member.machine().applied();
    long next = 1;
    while (next <= last) {
      var answer = world.clients().feed().read(member, next);
      world.runUntil(answer::isDone, TIMEOUTS_TO_ANSWER * world.settings().electionNanos());
      Throwable failure = answer.handle((_, thrown) -> thrown).getNow(null);
      if (failure instanceof CompactedException compacted) {
        next = compacted.firstIndex();
      } else if (answer.isDone() && failure == null && answer.join().next() > next) {
        next = answer.join().next();
      } else {
        throw new InvariantViolation(
            Property.CHANGE_FEED,
            member.node().id() + " has applied index " + last + ", but its feed ends at " + next
                + (failure == null ? "" : ": " + failure));
      }
    }
  }
}
