// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.typed;

import io.quorate.json.TypedService;
import io.quorate.spi.LogLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The warnings of a {@link TypedService}. */
public final class FormatLog {
  private static final Logger LOG = LoggerFactory.getLogger(TypedService.class);
  private static final LogLimit LOST_RESULTS = new LogLimit();
  private static final LogLimit UNDONE = new LogLimit();
  private static final LogLimit NOT_UNDONE = new LogLimit();

  private FormatLog() {}

  /** Says that a command has changed the state before it threw. */
  public static void onUndone(Class<?> command, long index) {
    UNDONE.log(end -> LOG.warn(
        "{} has thrown at entry {} after a change, which is undone{}",
        command.getName(),
        index,
        end));
  }

  /** Says why the change of a command that has thrown stays, if there is one. */
  public static void onNotUndone(
      Class<?> command, long index, String reason, @Nullable Throwable cause) {
    NOT_UNDONE.log(end -> LOG.warn(
        command.getName() + " has thrown at entry " + index + ", and nothing is undone, because "
            + reason + ". If it has changed the state, see \"A failed command has changed the"
            + " state\" in docs/operate/recovery.md" + end,
        cause));
  }

  /** Warns of a mistake in a service. */
  public static void warn(String mistake) {
    LOG.warn(mistake);
  }

  /** Says why the caller of an applied command gets no result. */
  public static void onLostResult(Class<?> command, Throwable cause) {
    LOST_RESULTS.log(end -> LOG.warn(
        "{} was applied, but JSON cannot carry its result{}", command.getName(), end, cause));
  }

  static void onOutgrown(Class<?> state, long bytes) {
    LOG.warn(
        "{} has about {} MB as JSON, and has outgrown JSON snapshots: each one stalls the commands,"
            + " and needs many times that size in the heap. Keep such a state in raft-sqlite; see"
            + " docs/use/sqlite.md",
        state.getName(),
        bytes / 1_000_000);
  }
}
