// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.testing.Workload;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.time.EntryTimeCheck;
import io.quorate.testing.state.StateMachineCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The search for a command that throws after a change, in a state machine whose changes no digest
 * shows during a run. It compares snapshots or fields, as {@code checkStateMachine} does.
 */
final class LateThrowCheck {
  private static final int COMMANDS = 100;
  private static final long NANOS_PER_COMMAND = 100_000_000;

  private LateThrowCheck() {}

  /** Draws commands, and tries them on new state machines of the same kind as a server's. */
  static <C, R, S extends StateMachine<C, R>> void run(
      Workload<C, R, S> workload, S sample, long seed) {
    if (StateMachineCheck.isOnDisk(sample)
        || sample.digest() != StateMachine.NO_DIGEST
        || !workload.digest(sample).equals(true)) {
      return;
    }
    SplittableRandom random = new SplittableRandom(seed);
    List<Entry<C>> entries = new ArrayList<>();
    for (long index = 1; index <= COMMANDS; index++) {
      C command = workload.command(random, index);
      try {
        sample.validate(command);
      } catch (RuntimeException | Error _) {
        continue; // No server would apply it.
      }
      var time = EntryTimeCheck.earliestAt(index * NANOS_PER_COMMAND);
      entries.add(new Entry<>(index, 1, time, command, sample.version()));
    }
    try {
      new StateMachineCheck<>(workload::stateMachine, workload.codec(), sample)
          .replayFailed(entries);
    } catch (AssertionError e) {
      throw new InvariantViolation(Property.STATE_MACHINE_SAFETY, String.valueOf(e.getMessage()));
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
