// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import io.quorate.runtime.hook.StateMachineHooks;
import java.util.Optional;
import java.util.Set;

/**
 * Quorate's classes that keep a whole state as JSON, and check each snapshot of it. They are known
 * by their names, because this module does not depend on {@code raft-json}.
 */
public final class JsonStateMachines {

  private static final Set<String> NAMES =
      Set.of("io.quorate.json.TypedStateMachine", "io.quorate.json.JsonStateMachine");

  private JsonStateMachines() {}

  /** Returns whether a class is one of them, and not a subclass. */
  public static boolean includes(Class<?> type) {
    return NAMES.contains(type.getName());
  }

  /** Returns the probe of a {@code TypedStateMachine}, or nothing for any other state machine. */
  public static Optional<TypedProbe> probeOf(Object machine) {
    return Optional.ofNullable((TypedProbe) StateMachineHooks.testProbe(machine));
  }
}
