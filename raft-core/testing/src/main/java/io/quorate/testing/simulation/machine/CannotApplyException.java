// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.run.Database;
import io.quorate.testing.simulation.run.NamelessException;

/** Thrown by the state machine of a server that cannot apply a command. */
public final class CannotApplyException extends NamelessException {
  private static final long serialVersionUID = 1;

  private static final String UPGRADE = "a later release can apply command ";

  public CannotApplyException(NumberedCommand<?> command) {
    super(
        (command.release() == Action.NO_RELEASE ? "no release can apply command " : UPGRADE)
            + command.number(),
        null);
  }

  /** Creates an exception for a command on which the state machine under test failed. */
  public CannotApplyException(NumberedCommand<?> command, RuntimeException thrown) {
    super("the state machine cannot apply command " + command.number() + ": " + thrown, thrown);
  }

  /**
   * Returns whether a server stopped because servers disagree about a command, because its database
   * was down, or because the cluster uses a later version of the commands. The phrases here and
   * below must match the stop reasons that the core and the runtime write.
   */
  public static boolean isReason(String stopReason) {
    return stopReason.contains("install a later release")
        || (stopReason.contains(UPGRADE) && stopReason.contains("that command was applied before"))
        || isWrongState(stopReason)
        || Database.isReason(stopReason)
        || isAcknowledgedUndone(stopReason);
  }

  /** Returns whether a server stopped instead of dropping a command that it had acknowledged. */
  public static boolean isAcknowledgedUndone(String stopReason) {
    return stopReason.contains("because the next start drops the command");
  }

  /** Returns whether a server stopped because no snapshot could repair its state. */
  public static boolean isWrongState(String stopReason) {
    return stopReason.contains("its state contains a command that counts as failed");
  }
}
