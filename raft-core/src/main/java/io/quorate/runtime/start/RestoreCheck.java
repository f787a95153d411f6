// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Refuses a state machine whose snapshots would replace a log, and could never be restored. */
public final class RestoreCheck {
  private RestoreCheck() {}

  /** Throws an {@code IllegalArgumentException} if a state machine has only one of the two. */
  public static void require(StateMachine<?, ?> machine) throws IOException {
    if (mayOverride(machine, "restore", InputStream.class)
        || mayOverride(machine, "restore", InputStream.class, StatePosition.class)) {
      return;
    }
    // Only a call tells, because a method snapshot() may return null.
    try (Capture capture = machine.snapshot(StatePosition.NONE)) {
      if (capture == null) {
        return;
      }
    } catch (RuntimeException e) {
      throw refusal(machine, e);
    }
    throw refusal(machine, null);
  }

  private static IllegalArgumentException refusal(Object machine, @Nullable Throwable cause) {
    return new IllegalArgumentException(
        machine.getClass().getName() + " has snapshot() but no restore(InputStream), so no server"
            + " could start again once its log is compacted: implement restore",
        cause);
  }

  private static boolean mayOverride(Object machine, String method, Class<?>... parameters) {
    try {
      return machine.getClass().getMethod(method, parameters).getDeclaringClass()
          != StateMachine.class;
    } catch (NoSuchMethodException | LinkageError _) {
      return true; // Another method names a class of an optional library, or an image hides it.
    }
  }
}
