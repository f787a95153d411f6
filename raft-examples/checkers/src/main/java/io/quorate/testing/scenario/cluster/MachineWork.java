// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.LogEntry;
import java.util.List;

/** A piece of work for a state machine. */
sealed interface MachineWork {

  /**
   * Applies entries.
   *
   * @param firstFailed whether the first entry is a command that counts as failed and is skipped
   */
  record Apply(List<LogEntry> entries, boolean firstFailed) implements MachineWork {}

  /** Replaces the state with that of a snapshot. */
  record Restore(Snapshot snapshot) implements MachineWork {}
}
