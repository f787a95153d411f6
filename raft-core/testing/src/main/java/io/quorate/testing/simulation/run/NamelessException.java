// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import org.jspecify.annotations.Nullable;

/**
 * An exception of a simulated state machine whose description lacks the name of its class. The
 * outcome of a failed command stores that description in the log, so a new name or package would
 * change the size of entries, the course of a run, and its hash.
 */
public abstract class NamelessException extends RuntimeException {
  private static final long serialVersionUID = 1;

  protected NamelessException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  @Override
  @SuppressWarnings("OverrideThrowableToString") // Only this method adds the name.
  public final String toString() {
    return String.valueOf(getMessage());
  }
}
