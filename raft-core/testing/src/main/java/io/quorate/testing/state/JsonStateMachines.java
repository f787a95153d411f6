// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import java.util.Set;

/**
 * Quorate's base classes that keep a whole state in their field {@code state}, and check each
 * snapshot of it. They are known by their names, because this module depends on neither.
 */
public final class JsonStateMachines {
  private static final Set<String> NAMES =
      Set.of("io.quorate.json.JsonStateMachine", "io.quorate.spring.JsonStateMachine");

  private JsonStateMachines() {}

  /** Returns whether a class is one of them, and not a subclass. */
  public static boolean includes(Class<?> type) {
    return NAMES.contains(type.getName());
  }
}
