// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

/**
 * Failure of the state machine to apply a command. The cluster decides the outcome of the command.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class CommandFailure extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Exception failure;

  CommandFailure(Exception failure) {
    super(null, null, false, false);
    this.failure = failure;
  }

  /** Returns the exception that the state machine or the codec has thrown. */
  Exception failure() {
    return failure;
  }
}
