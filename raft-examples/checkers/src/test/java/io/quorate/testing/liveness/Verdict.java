// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import java.util.List;

/** The result of a history. */
sealed interface Verdict {
  /**
   * The running members have applied a new command, so many milliseconds after the repairs.
   *
   * @param hasAskedAgain whether a quiescent group got the further request that the manual demands
   */
  record Served(long millis, boolean hasAskedAgain) implements Verdict {}

  /** The manual promises no service. */
  record Excused(Excuse excuse) implements Verdict {}

  /**
   * A promise is broken.
   *
   * @param scenario the lines of a scenario file that fails in its last command
   */
  record Failed(Fault fault, List<String> scenario) implements Verdict {}

  enum Fault {
    NO_LEADER,
    NO_COMMIT,
    /** The command is committed, but a running member does not apply it. */
    LEFT_BEHIND,
    STALE_READ,
    /** A safety property is violated, or a core has stopped or thrown an exception. */
    UNSAFE
  }
}
