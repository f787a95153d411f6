// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.EqualDigests;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.run.HookTally;
import io.quorate.testing.simulation.run.HookTally.Use;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.state.JsonStateMachines;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the state machine under test on one server, counts the calls, and checks its
 * {@code version}, {@code digest}, {@code validate} and {@code lastApplied}.
 *
 * <p>The simulated releases have versions of their own, which the cluster uses. The state machine
 * sees them only up to its own {@code version()}.
 */
public final class CheckedHooks<C, R> {
  /** Highest version that an operator of the simulation asks for. */
  private static final int MAX_CLUSTER_VERSION = Action.NO_RELEASE - 1;

  private final Run run;
  private final NodeId server;
  private final StateMachine<C, R> machine;
  private final HookTally tally;
  private final int supported;
  private final boolean isOnDisk;
  private final Optional<JsonStateProbe> probe;

  /** Latest version that the state machine has seen. */
  private int version = 1;

  private long digest;

  /** The state comes from a snapshot, and its digest has not been compared since. */
  private boolean isRestored;

  /** Asks a state machine that has just been created or opened. */
  CheckedHooks(Run run, NodeId server, StateMachine<C, R> machine) {
    this.run = run;
    this.server = server;
    this.machine = machine;
    this.probe = JsonStateProbe.of(machine);
    this.tally = run.tally().hooks();
    this.supported = askVersion();
    this.digest = askDigest();
    this.isOnDisk = askLastApplied() != StateMachine.NOT_DURABLE;
    JsonStateMachines.probeOf(machine).ifPresent(typed -> typed.reportMistakes(this::report));
    tally.supports(supported);
    checkLastApplied(0, 0, "in a new state machine");
  }

  private int askVersion() {
    tally.count(Use.VERSION);
    int answer = (int) ask("version()", machine::version, 1);
    if (answer < 1 || answer == Member.EVERY_VERSION) {
      report(Property.NO_UNEXPECTED_STOP, "version() returns " + answer + ", so no node starts");
      return 1;
    }
    run.violations().check(() -> run.oracle().versions().declared(server, answer));
    return answer;
  }

  /** Returns the version of the cluster from which the state machine sees its own latest one. */
  public int neededClusterVersion() {
    return Math.min(supported, MAX_CLUSTER_VERSION);
  }

  /** Translates a version of the cluster. If there are too many, the lowest ones are left out. */
  private int ownVersion(int ofCluster) {
    int toGo = Math.max(0, neededClusterVersion() - ofCluster);
    return ofCluster == 1 ? 1 : supported - toGo;
  }

  /** Returns a position as the state machine must see it. */
  StatePosition ownPosition(StatePosition position) {
    return StatePosition.of(
        position.cluster(), position.index(), position.term(), ownVersion(position.version()));
  }

  void validate(NumberedCommand<C> command) {
    tally.count(Use.VALIDATE);
    try {
      machine.validate(command.command());
    } catch (Throwable e) { // A node takes an Error for a refusal too.
      tally.count(Use.REFUSAL);
      RefusedCommandException refusal = new RefusedCommandException(command.command(), e);
      run.violations()
          .check(() -> run.oracle().commands().refused(command.number(), refusal.toString()));
      throw refusal;
    }
  }

  R apply(Entry<NumberedCommand<C>> entry) {
    version = ownVersion(entry.version());
    tally.count(Use.APPLY, version);
    R result = machine.apply(
        new Entry<>(entry.index(), entry.term(), entry.time(), entry.command().command(), version));
    if (checkLastApplied(0, entry.index(), "after apply") < entry.index() && isOnDisk) {
      tally.count(Use.LAST_APPLIED_BEHIND); // A state machine may write to its disk later.
    }
    probe
        .flatMap(JsonStateProbe::afterCommand)
        .ifPresent(failure -> report(
            "no snapshot is possible after entry " + entry.index() + ": " + failure.getMessage()));
    return result;
  }

  /** Returns whether the state machine implements snapshots. */
  boolean hasSnapshots() {
    if (machine instanceof DurableStateMachine) {
      return true;
    }
    try (Capture capture = machine.snapshot(StatePosition.of("", 0, 0, version))) {
      return capture != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Captures the state.
   *
   * @param state the state machine, or a wrapper of it
   */
  @Nullable
  Capture snapshot(StateMachine<?, ?> state, StatePosition position) {
    StatePosition own = ownPosition(position);
    Capture capture = state.snapshot(own);
    if (capture != null) {
      tally.count(Use.SNAPSHOT, own.version());
    }
    return capture;
  }

  /**
   * Restores a snapshot.
   *
   * @param state the state machine, or a wrapper of it
   * @param lastCommand index of the last command in the snapshot
   */
  void restore(StateMachine<?, ?> state, InputStream in, StatePosition position, long lastCommand)
      throws IOException {
    StatePosition own = ownPosition(position);
    version = own.version();
    state.restore(in, own);
    tally.count(Use.RESTORE, version);
    isRestored = true;
    checkLastApplied(lastCommand, position.index(), "after restore");
  }

  /** Returns whether the digest is another one than at the last {@link #observe}. */
  boolean hasDigestChanged() {
    return areDifferent(digest, askDigest());
  }

  /** Returns the digest at the last {@link #observe}. */
  long digest() {
    return digest;
  }

  /**
   * Compares the digest with that of every other state whose last command has this index.
   *
   * @param index 0 for a state that has no command, or that a timer has changed since
   */
  void observe(long index) {
    askVersion(); // It must not depend on the state.
    long before = digest;
    digest = askDigest();
    if (digest == StateMachine.NO_DIGEST || index == 0) {
      return;
    }
    if (!isRestored && areDifferent(before, digest)) {
      tally.count(Use.DIGEST_CHANGED);
    }
    run.violations().check(() -> {
      boolean isCompared = true; // A comparison that fails counts too.
      try {
        isCompared =
            run.oracle().compare(new EqualDigests.Digest(server, index, digest, isRestored));
      } finally {
        if (isCompared) {
          countComparison();
        }
      }
    });
  }

  private void countComparison() {
    tally.count(Use.DIGEST_COMPARED);
    if (isRestored) {
      tally.count(Use.DIGEST_COMPARED_AFTER_RESTORE);
    }
    isRestored = false;
  }

  private static boolean areDifferent(long one, long other) {
    return one != other && one != StateMachine.NO_DIGEST && other != StateMachine.NO_DIGEST;
  }

  private long askDigest() {
    long answer = ask("digest()", machine::digest, StateMachine.NO_DIGEST);
    if (answer != StateMachine.NO_DIGEST) {
      tally.count(Use.DIGEST);
    }
    return answer;
  }

  /** Skips a {@link DurableStateMachine}, which the library asks for its position instead. */
  private long askLastApplied() {
    return machine instanceof DurableStateMachine
        ? StateMachine.NOT_DURABLE
        : ask("lastApplied()", machine::lastApplied, StateMachine.NOT_DURABLE);
  }

  /** Returns {@code lastApplied()}, and checks that it lies in a range. */
  private long checkLastApplied(long least, long most, String when) {
    long answer = askLastApplied();
    if (!isOnDisk && answer == StateMachine.NOT_DURABLE) {
      return answer;
    }
    tally.count(Use.LAST_APPLIED);
    String found = "lastApplied() returns " + answer + " " + when;
    if (!isOnDisk) {
      report(found + ", but NOT_DURABLE at the start. An empty state on disk must return 0");
    } else if (answer > most) {
      report(found + ", but the state ends at index " + most + ". A restart would skip commands");
    } else if (answer < least) {
      report(found + ", but the state contains index " + least);
    }
    return answer;
  }

  /** Returns the answer of a method. If it throws, reports that and returns the substitute. */
  private long ask(String method, LongSupplier call, long substitute) {
    try {
      return call.getAsLong();
    } catch (RuntimeException | AssertionError e) {
      report(method + " threw " + e + (isRestored ? " after restore" : ""));
      return substitute;
    }
  }

  private void report(String what) {
    report(Property.STATE_MACHINE_SAFETY, what);
  }

  private void report(Property property, String what) {
    run.violations().report(new InvariantViolation(property, "on " + server + ", " + what));
  }
}
