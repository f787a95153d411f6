// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import org.jspecify.annotations.Nullable;

/**
 * The replica of one group in one process of a server, from its start to its end. All replicas in a
 * process share its workers.
 *
 * @param database the database around the state machine, or null if the state is in none
 * @param isWitness whether the server is a witness, which never uses the state machine
 */
public record Incarnation<C, R, S extends StateMachine<C, R>>(
    RaftNode<NumberedCommand<C>, R> node,
    ObservedMachine<C, R, S> machine,
    @Nullable ObservedDatabase<C, R, S> database,
    SimulatedWorkers workers,
    boolean isWitness) {

  /** Returns whether the server has stopped itself, for example because its disk failed. */
  public boolean hasStopped() {
    return node.status().stopReason() != null;
  }

  /** Returns whether the process runs and the server has not stopped itself. */
  public boolean serves() {
    return workers.areAlive() && !hasStopped();
  }
}
