// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.core.api.Input;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Failure of the state machine in the command of an entry, or in a timer before it. The cluster
 * decides the outcome.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class CommandFailure extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Throwable failure;
  private final transient Input.ApplyFailed report;
  private final @Nullable Instant deadline;

  CommandFailure(Throwable failure, Input.ApplyFailed report, @Nullable Instant deadline) {
    super(null, null, false, false);
    this.failure = failure;
    this.report = report;
    this.deadline = deadline;
  }

  /** Returns what the state machine or the codec has thrown. */
  Throwable failure() {
    return failure;
  }

  /** Returns the input for the core. */
  Input.ApplyFailed report() {
    return report;
  }

  /** Returns the deadline of the timer that has failed, or null if none is known. */
  @Nullable
  Instant deadline() {
    return deadline;
  }
}
