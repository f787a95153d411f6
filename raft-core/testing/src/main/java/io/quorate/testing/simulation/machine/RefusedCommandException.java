// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.testing.simulation.run.NamelessException;

/** Thrown for a command that {@code validate} of the state machine under test has refused. */
public final class RefusedCommandException extends NamelessException {
  private static final long serialVersionUID = 1;

  public RefusedCommandException(Object command, Throwable thrown) {
    super("validate() threw " + thrown + " for " + command, thrown);
  }
}
