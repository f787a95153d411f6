// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.EntryId;
import io.quorate.model.SnapshotMetadata;

/**
 * A snapshot on a disk or in flight.
 *
 * @param metadata last entry and configuration that the snapshot covers
 * @param state state of the state machine after that entry
 */
public record Snapshot(SnapshotMetadata metadata, MachineState state) {
  /** Returns the last entry that the snapshot covers. */
  public EntryId lastIncluded() {
    return metadata.lastIncluded();
  }

  /** Returns the index of that entry. */
  public long index() {
    return lastIncluded().index();
  }
}
