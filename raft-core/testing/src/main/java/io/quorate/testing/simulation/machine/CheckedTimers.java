// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.TimedStateMachine;
import io.quorate.model.NodeId;
import io.quorate.runtime.apply.Timers;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.invariant.TimerFirings;
import io.quorate.testing.simulation.run.HookTally;
import io.quorate.testing.simulation.run.Run;
import java.io.DataInput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Calls and checks the timers of the state machine under test on one server, if it has any. */
final class CheckedTimers {
  private final Run run;
  private final NodeId server;
  private final @Nullable TimedStateMachine<?, ?> machine;

  /** Number of calls of {@code onTime} since the last command. */
  private int firings;

  /** Number of these calls in a row that have not moved the deadline on. */
  private int unmoved;

  CheckedTimers(Run run, NodeId server, StateMachine<?, ?> machine) {
    this.run = run;
    this.server = server;
    this.machine = machine instanceof TimedStateMachine<?, ?> timed ? timed : null;
    if (exist()) {
      run.tally().hooks().count(HookTally.Use.TIMED);
    }
    if (exist()
        && !(machine instanceof DurableStateMachine)
        && machine.lastApplied() != StateMachine.NOT_DURABLE) {
      report("a state machine with timers and lastApplied() must be a DurableStateMachine");
    }
  }

  boolean exist() {
    return machine != null;
  }

  int firings() {
    return firings;
  }

  /** Returns whether a timer has fired since the last command. */
  boolean haveFired() {
    return firings > 0;
  }

  @Nullable
  Instant nextDeadline() {
    try {
      return machine == null ? null : machine.nextDeadline();
    } catch (RuntimeException | AssertionError e) {
      report("nextDeadline() threw " + e);
      return null;
    }
  }

  /** Calls {@code onTime} for a state whose last command has this index. */
  void fire(long command, Instant now) {
    Instant due = nextDeadline();
    run.violations().check(() -> run.oracle().timers().fired(server, command, due, now));
    run.tally().hooks().count(HookTally.Use.ON_TIME);
    firings++;
    requireNonNull(machine).onTime(now);
    Instant next = nextDeadline();
    unmoved = due != null && next != null && !next.isAfter(due) ? unmoved + 1 : 0;
    // Only a database may do the due work in parts.
    if (unmoved >= (machine instanceof DurableStateMachine ? Timers.MAX_UNMOVED_CALLS : 1)) {
      report(
          "onTime(" + now + ") leaves the deadline " + next + ". It must handle all that is due");
    }
  }

  void beforeCommand(Entry<?> entry) {
    if (exist()) {
      run.violations().check(() -> run.oracle().timers().applied(server, entry, nextDeadline()));
    }
  }

  void afterCommand() {
    firings = 0;
  }

  /** Compares the state and its deadline with those of all others that have the same history. */
  void observe(long command, long fingerprint, long digest, Object how) {
    if (exist()) {
      TimerFirings.State state =
          new TimerFirings.State(server, fingerprint, digest, nextDeadline(), how);
      run.violations()
          .check(() -> run.oracle().reached(new TimerFirings.Step(command, firings), state));
    }
  }

  /** Captures what the simulation knows about the timers. */
  StateMachine.Capture facts() {
    int captured = firings;
    return out -> {
      if (exist()) {
        new DataOutputStream(out).writeInt(captured);
      }
    };
  }

  void readFacts(DataInput in) throws IOException {
    firings = exist() ? in.readInt() : 0;
  }

  private void report(String what) {
    run.violations()
        .report(
            new InvariantViolation(Property.STATE_MACHINE_SAFETY, "on " + server + ", " + what));
  }
}
