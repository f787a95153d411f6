// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Quorate's classes that keep a whole state in their field {@code state}, and check each snapshot
 * of it. They are known by their names, because this module depends on neither.
 */
public final class JsonStateMachines {
  private static final String TYPED = "io.quorate.json.TypedStateMachine";
  private static final Set<String> NAMES =
      Set.of(TYPED, "io.quorate.json.JsonStateMachine", "io.quorate.spring.JsonStateMachine");

  private JsonStateMachines() {}

  /** Returns whether a class is one of them, and not a subclass. */
  public static boolean includes(Class<?> type) {
    return NAMES.contains(type.getName());
  }

  /** Lets a {@code TypedStateMachine} check each call. Any other state machine is left alone. */
  public static void reportMistakes(Object machine, Consumer<String> mistakes) {
    if (machine.getClass().getName().equals(TYPED)) {
      try {
        Method method = machine.getClass().getDeclaredMethod("reportMistakesTo", Consumer.class);
        method.setAccessible(true);
        method.invoke(machine, mistakes);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("raft-json and raft-testing must have the same version", e);
      }
    }
  }
}
