// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.CommandFailedException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.KeyedVariant;
import io.quorate.testing.simulation.world.World;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Each member of a healthy cluster gets the same key, and then the key with another command. The
 * drill runs again after a forced configuration or a restore, which must keep the key.
 */
final class KeyDrill<C, R, S extends StateMachine<C, R>> {
  /** Plans draw no negative keys. */
  private static final long KEY = -1;

  private final World<C, R, S> world;
  private final HealthyCluster<C, R, S> cluster;

  KeyDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.cluster = cluster;
  }

  void run() {
    cluster.awaitAgreement();
    for (Incarnation<C, R, S> member : cluster.members()) {
      propose(member, KeyedVariant.USUAL);
    }
    propose(cluster.leader(), KeyedVariant.OTHER);
    cluster.awaitAgreement();
  }

  /**
   * Checks that the member decides the key. A learner that waits for its source gets one more
   * attempt. The clients check whether the outcome is the right one.
   */
  private void propose(Incarnation<C, R, S> member, KeyedVariant variant) {
    Throwable failure = attempt(member, variant);
    if (isTimeout(failure) && mayWaitForSource(member.node().status())) {
      cluster.awaitAgreement();
      failure = attempt(member, variant);
    }
    if (failure != null) {
      throw violation(member, failure.toString());
    }
  }

  private static boolean isTimeout(@Nullable Throwable failure) {
    return failure instanceof OutcomeUnknownException || failure instanceof NotLeaderException;
  }

  private InvariantViolation violation(Incarnation<C, R, S> member, String cause) {
    return new InvariantViolation(
        Property.KEYS, "a key fails on " + member.node().id() + " of a healthy cluster: " + cause);
  }

  /**
   * Returns whether a request can time out before the leader steps in for the source of a learner
   * that copies. That takes an election timeout if the source has compacted the next entry. The
   * second timeout is for the snapshot or the entries that the leader then sends.
   */
  private boolean mayWaitForSource(RaftStatus member) {
    return world.settings().copyFrom(member.self()) != null
        && !member.configuration().isVoter(member.self())
        && MILLISECONDS.toNanos(world.settings().requestMillis())
            < 2 * world.settings().electionNanos();
  }

  /** Returns why the key was not decided, or null if it was. */
  private @Nullable Throwable attempt(Incarnation<C, R, S> member, KeyedVariant variant) {
    CompletableFuture<?> attempt = world.clients().keyed().propose(member, KEY, variant);
    world.runUntil(attempt::isDone, MILLISECONDS.toNanos(2 * world.settings().requestMillis()));
    if (!attempt.isDone()) {
      throw violation(member, "the request does not end");
    }
    Throwable failure = attempt.handle((_, thrown) -> thrown).getNow(null);
    boolean isDecided = failure == null
        || failure instanceof CommandFailedException
        || failure instanceof OverloadedException
        || (failure instanceof OutcomeUnknownException unknown && unknown.isHandled());
    return isDecided ? null : failure;
  }
}
