// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.StateMachine;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.time.EntryTimeCheck;
import io.quorate.testing.simulation.world.Group;
import io.quorate.testing.simulation.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A healthy group gets no commands, and must fire its near timers on all members. Afterwards it has
 * only distant ones, which let it become quiescent.
 */
final class TimerDrill<C, R, S extends StateMachine<C, R>> {
  /** Number of commands in which the drill hopes for a near timer. */
  private static final int COMMANDS = 4;

  /** A state machine may set a new timer whenever one fires. */
  private static final int MAX_TIMERS = 10;

  private static final int NEAR_TIMEOUTS = 12;
  private static final int TIMEOUTS_TO_FIRE = 2;

  private final World<C, R, S> world;
  private final Group<C, R, S> group;
  private final HealthyCluster<C, R, S> cluster;
  private final long timeout;

  TimerDrill(World<C, R, S> world, Group<C, R, S> group, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.group = group;
    this.cluster = cluster;
    this.timeout = world.settings().electionNanos();
  }

  void run() {
    if (!cluster.leader().machine().hasTimers() || !cluster.hasRightClocks()) {
      return;
    }
    for (int i = 0; i < COMMANDS && nearDeadline() == null; i++) {
      cluster.awaitCommit();
    }
    cluster.awaitAgreement();
    for (int i = 0; i < MAX_TIMERS; i++) {
      Instant deadline = nearDeadline();
      if (deadline == null) {
        break;
      }
      awaitTimer(deadline);
    }
    cluster.awaitAgreement();
  }

  private @Nullable Instant nearDeadline() {
    Instant deadline = cluster.leader().machine().deadline();
    return deadline == null
            || deadline.isAfter(
                EntryTimeCheck.earliestAt(world.now() + NEAR_TIMEOUTS * timeout).plusSeconds(2))
        ? null
        : deadline;
  }

  private void awaitTimer(Instant deadline) {
    group.clients().run().tally().outcome("drill: a timer without commands");
    Instant now = EntryTimeCheck.earliestAt(world.now());
    long untilDue = deadline.isAfter(now) ? Duration.between(now, deadline).toNanos() : 0;
    long maxWaitNanos = untilDue + TIMEOUTS_TO_FIRE * timeout;
    List<Incarnation<C, R, S>> members = cluster.members();
    CompletableFuture<? extends Optional<?>> watch =
        watchIfDrawn(members.get(0), deadline, maxWaitNanos);
    if (!world.runUntil(
        () -> members.stream().allMatch(each -> hasFired(each, deadline)), maxWaitNanos)) {
      throw new InvariantViolation(
          Property.TIMERS, "the timer of " + deadline + " does not fire in a healthy cluster");
    }
    if (watch != null) {
      WatchDrill.requireAnswer(world, "for a timer", watch);
    }
  }

  private @Nullable CompletableFuture<? extends Optional<?>> watchIfDrawn(
      Incarnation<C, R, S> member, Instant deadline, long maxWaitNanos) {
    return world.settings().has(RunFeature.WATCHES)
        ? group
            .clients()
            .watches()
            .watch(member, () -> hasFired(member, deadline), Duration.ofNanos(2 * maxWaitNanos), 1)
        : null;
  }

  private static boolean hasFired(Incarnation<?, ?, ?> member, Instant deadline) {
    Instant next = member.machine().deadline();
    return next == null || next.isAfter(deadline);
  }
}
