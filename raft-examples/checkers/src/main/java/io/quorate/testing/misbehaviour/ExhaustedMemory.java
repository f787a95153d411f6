// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A check in which the leader's application uses up all memory. All servers run in the same
 * process, so any line of the library can throw an error. When there is memory again, each server
 * must continue or report that it has stopped.
 */
final class ExhaustedMemory {

  /** Number of commands that the check proposes while there is no memory. */
  private static final int COMMANDS = 200;

  private static final int PIECE_BYTES = 64 << 10;

  /** Keeps the compiler from removing an allocation. */
  @SuppressWarnings("UnusedVariable")
  private static volatile byte @Nullable [] garbage;

  private ExhaustedMemory() {}

  static void run(Callable<Surroundings> surroundings) throws Exception {
    try (Cluster cluster = new Cluster(surroundings.call(), Timing.FAILOVER)) {
      cluster.awaitApplied(cluster.write());
      Callers callers = cluster.callers();
      Server leader = cluster.awaitLeader();
      exhaust(cluster, leader);
      for (int i = 0; i < COMMANDS; i++) {
        try {
          callers.proposeMore(leader, 1);
        } catch (OutOfMemoryError _) {
          // The outcome of this command is unknown.
        }
      }
      leader.trigger().remove();
      awaitMemory();
      cluster.await("a server neither works nor reports that it has stopped", () -> {
        cluster.replace(Server::hasFailed);
        return cluster.hasSettled();
      });
      cluster.verify();
    }
  }

  /** Returns when the application of this server has used up all memory. */
  private static void exhaust(Cluster cluster, Server server)
      throws IOException, InterruptedException {
    MisbehaviourTrigger trigger = server.trigger();
    // Once the command is proposed, there may be no memory for these objects.
    String command = JournalStateMachine.MARK + cluster.callers().nextCommand();
    String otherwise = "the application did not misbehave";
    Cluster.Condition hasSprung = trigger::hasSprung;
    // The first calls load the classes.
    LockSupport.parkNanos(1);
    awaitMemory();

    trigger.set(UserCode.APPLY, Misbehaviour.EXHAUST_MEMORY);
    try {
      var _ = cluster.callers().propose(server, command);
    } catch (OutOfMemoryError _) {
      // The application was faster than the rest of this call.
    }
    cluster.await(otherwise, hasSprung);
    // The act always ends. Its duration depends only on the garbage collector.
    while (!trigger.hasThrown()) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  /**
   * Returns when allocations succeed again. A collector that has exceeded its overhead limit, such
   * as G1 of JDK 25, refuses them until a collection has found the free memory.
   */
  private static void awaitMemory() {
    long allocated = 0;
    while (allocated < Runtime.getRuntime().maxMemory()) {
      try {
        garbage = new byte[PIECE_BYTES];
        allocated += PIECE_BYTES;
      } catch (OutOfMemoryError _) {
        allocated = 0;
      }
    }
  }
}
