// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.testing.Workload;
import java.util.Optional;

/**
 * A workload whose own client code lives in the simulated world, in the processes of the servers
 * and in remote ones. It may keep state, so each run needs a new one.
 */
public interface Resident<C, R, S extends StateMachine<C, R>> extends Workload<C, R, S> {
  /** Begins a run. */
  void begin(ResidentHost<C, R, S> host);

  /** Gets the process of a server with a state machine, soon after each start. */
  void onServerStarted(ResidentProcess<C, R> process, S machine);

  /** Runs the condition of a {@linkplain ResidentProcess#watch watch}. */
  Optional<Bytes> answer(S machine, Bytes question);

  /** Runs the checks in the healed cluster. They take the place of the other drills. */
  void drill();
}
