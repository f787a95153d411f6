// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.core.api.SnapshotNeed;

/** A task for the state machine. Each kind is declared by the class that posts it. */
public interface ApplierTask {
  /** A request for a new snapshot, because the disk is full or no stored one can be sent. */
  record SnapshotNeeded(SnapshotNeed need) implements ApplierTask {}
}
