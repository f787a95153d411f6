// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.StateMachine;
import io.quorate.testing.StateOpener;
import io.quorate.testing.Workload;
import io.quorate.testing.files.SteppedState;
import io.quorate.testing.simulation.machine.ObservedDatabase;
import io.quorate.testing.simulation.machine.ObservedMachine;
import io.quorate.testing.simulation.machine.StateDirectories;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Run;
import java.io.IOException;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Creates the state machines of one group: in memory, durable by themselves, or in a database.
 *
 * @param directories the real files of the states, or null if the workload has none
 */
record Replicas<C, R, S extends StateMachine<C, R>>(
    Run run, Workload<C, R, S> workload, @Nullable StateDirectories directories) {
  /** A state machine, and the database around it if there is one. */
  record Replica<C, R, S extends StateMachine<C, R>>(
      ObservedMachine<C, R, S> machine, @Nullable ObservedDatabase<C, R, S> database) {}

  /** Returns whether a run imitates databases, provided that its states have snapshots. */
  static boolean imitatesDatabases(Settings settings) {
    return settings.durableState() && settings.has(RunFeature.DATABASE_STATE);
  }

  /** Returns the state machine for the next incarnation of a server. */
  Replica<C, R, S> open(Server<C, R, S> server, long seed, boolean isWitness) throws IOException {
    ObservedMachine<C, R, S> kept = server.durableMachine(run.group());
    if (kept != null) {
      return new Replica<>(kept, null);
    }
    ObservedDatabase.Files files = server.database(run.group());
    ObservedDatabase.Real real = null;
    S state;
    if (directories != null) {
      @SuppressWarnings("unchecked") // Only a DurableWorkload has directories.
      SteppedState<C, R, S> opened = files.realIn(directories).open((StateOpener<S>) workload);
      real = new ObservedDatabase.Real(opened, directories);
      state = opened.machine();
    } else {
      state = workload.stateMachine();
    }
    ObservedMachine<C, R, S> machine = ObservedMachine.of(run, workload, state, server);
    // A state with timers can be durable only in a database.
    boolean wantsDatabase =
        machine.hasTimers() ? run.settings().durableState() : imitatesDatabases(run.settings());
    if (real != null || (wantsDatabase && machine.hasSnapshots())) {
      SplittableRandom random = new SplittableRandom(seed + run.group().value());
      return new Replica<>(
          machine, isWitness ? null : ObservedDatabase.open(run, machine, files, real, random));
    }
    if (run.settings().durableState() && !machine.hasTimers()) {
      server.keepMachine(run.group(), machine);
    }
    return new Replica<>(machine, null);
  }
}
