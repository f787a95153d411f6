// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/** The reason why a server stops: a text for people, and the remedy that decides its health. */
public record StopReason(String text, Remedy remedy) {
  public static final StopReason CLOSED = new StopReason("closed", Remedy.NONE);

  /** What an operator must do with a server. */
  public enum Remedy {
    /** The server runs, or its application has closed it. */
    NONE,
    RESTART,
    /** If a restart ends in the same way, a poison command is the cause. */
    RESTART_OR_SKIP,
    /** Every restart would end in the same way. */
    REPAIR,
    /** A restart would drop an acknowledged command. */
    SAVE_STATE
  }

  /** Creates a reason after which a restart may help. */
  public StopReason(String text) {
    this(text, Remedy.RESTART);
  }
}
