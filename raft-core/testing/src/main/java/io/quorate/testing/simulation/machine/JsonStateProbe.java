// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import io.quorate.testing.state.JsonStateMachines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * Tries a snapshot of a {@code JsonStateMachine} after each command, because most tests end before
 * their first snapshot is due. Other state machines would notice the calls, and get none.
 *
 * <p>A try costs as much as the state is large. So the tries have a budget of bytes, and a long
 * test with a large state skips some. The budget does not depend on a clock, so a seed repeats its
 * run.
 */
public final class JsonStateProbe {
  private static final long FIRST_BUDGET_BYTES = 8 << 20;
  private static final long BYTES_PER_COMMAND = 4 << 10;

  private final StateMachine<?, ?> machine;
  private long budgetBytes = FIRST_BUDGET_BYTES;

  private JsonStateProbe(StateMachine<?, ?> machine) {
    this.machine = machine;
  }

  /** Returns a probe, unless the state machine has snapshots of another kind. */
  public static Optional<JsonStateProbe> of(StateMachine<?, ?> machine) {
    try {
      Class<?> type = machine.getClass();
      boolean isJson = JsonStateMachines.includes(type.getMethod("snapshot").getDeclaringClass())
          && type.getMethod("snapshot", StatePosition.class).isDefault();
      return isJson ? Optional.of(new JsonStateProbe(machine)) : Optional.empty();
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns why a snapshot would fail, if it would and the budget allows a try. */
  public Optional<Exception> afterCommand() {
    budgetBytes += BYTES_PER_COMMAND;
    return budgetBytes > 0 ? now() : Optional.empty();
  }

  /** Returns why a snapshot would fail, if it would. */
  public Optional<Exception> now() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Capture capture = machine.snapshot()) {
      if (capture != null) {
        capture.writeTo(out);
      }
    } catch (IOException | RuntimeException e) {
      return Optional.of(e);
    }
    budgetBytes -= out.size();
    return Optional.empty();
  }
}
