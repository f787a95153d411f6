// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import org.jspecify.annotations.Nullable;

/**
 * The checks of a built-in state machine that another server or an earlier release may not have
 * made. Their failure is only a vote: a command that may have been acknowledged runs again without
 * them. So a strict check may fail a command, but must change nothing else.
 *
 * <p>Only the thread that applies a command uses this class.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class StrictChecks {
  private boolean isOn = true;
  private @Nullable Exception failure;

  StrictChecks() {}

  /** Turns the checks on or off for the attempts that follow. They are on at first. */
  public void setOn(boolean isOn) {
    this.isOn = isOn;
  }

  /** Returns whether this attempt runs the checks. */
  public boolean isOn() {
    return isOn;
  }

  /** Forgets the last failure. A state machine calls this before each command and each timer. */
  public void beginAttempt() {
    failure = null;
  }

  /**
   * Notes that a check fails this attempt, and returns the exception. The state machine must then
   * undo the attempt and throw, even if the application's code catches the exception.
   */
  public <E extends Exception> E fail(E exception) {
    if (failure == null) {
      failure = exception;
    }
    return exception;
  }

  /** Returns the exception of the first check that has failed the last attempt, or null. */
  public @Nullable Exception failure() {
    return failure;
  }
}
