// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import java.util.Optional;
import java.util.Set;

/**
 * Quorate's classes that keep a whole state in their field {@code state}, and check each snapshot
 * of it. They are known by their names, because this module depends on neither.
 */
public final class JsonStateMachines {
  private static final String TYPED = "io.quorate.json.TypedStateMachine";
  private static final Set<String> NAMES = Set.of(TYPED, "io.quorate.json.JsonStateMachine");

  private JsonStateMachines() {}

  /** Returns whether a class is one of them, and not a subclass. */
  public static boolean includes(Class<?> type) {
    return NAMES.contains(type.getName());
  }

  /** Returns the probe of a {@code TypedStateMachine}, or nothing for any other state machine. */
  public static Optional<TypedProbe> probeOf(Object machine) {
    Class<?> type = machine.getClass();
    if (!type.getName().equals(TYPED)) {
      return Optional.empty();
    }
    try {
      var probe = Class.forName("io.quorate.json.TestProbe", true, type.getClassLoader())
          .getDeclaredConstructor(type);
      probe.setAccessible(true);
      return Optional.of((TypedProbe) probe.newInstance(machine));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("raft-json and raft-testing must have the same version", e);
    }
  }
}
