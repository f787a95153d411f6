// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/**
 * The way to repair a state that contains a failed command, if no snapshot comes.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class FailedCommandAdvice {
  /** The advice for a state on disk, which a restart alone would not change. */
  private static final String ON_DISK = "delete the data of its state machine, but not its log, and"
      + " start this server again, so that it rebuilds its state";

  /** The advice if the log has lost entries whose effects only the state on disk has. */
  public static final String NO_COPY = "keep all its data, and start this server again when another"
      + " voter with a state machine runs, so that it gets the state of that voter";

  private FailedCommandAdvice() {}

  /** Returns a stop reason that continues this text with what an operator must do. */
  public static StopReason after(String what, boolean isStateOnDisk) {
    return isStateOnDisk
        ? new StopReason(what + ON_DISK, StopReason.Remedy.REPAIR)
        : new StopReason(
            what + "start this server again, so that it rebuilds its state from its log");
  }
}
