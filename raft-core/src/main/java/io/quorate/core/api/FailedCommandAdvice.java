// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/**
 * The way to repair a state that contains a failed command, if no snapshot comes.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class FailedCommandAdvice {
  /** The advice for a state on disk, which a restart alone would not change. */
  public static final String ON_DISK = "delete the data of its state machine, but not its log, and"
      + " start this server again, so that it rebuilds its state";

  /** The advice if the log has lost entries whose effects only the state on disk has. */
  public static final String NO_COPY = "keep all its data, and start this server again when another"
      + " voter with a state machine runs, so that it gets the state of that voter";

  private FailedCommandAdvice() {}

  /** Returns what an operator must do with the server. */
  public static String advice(boolean isStateOnDisk) {
    return isStateOnDisk
        ? ON_DISK
        : "start this server again, so that it rebuilds its state from its log";
  }
}
