// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

/** A task for the state machine. Each kind is declared by the class that posts it. */
public interface ApplierTask {
  /** A request for a new snapshot, because no stored one can be sent to a follower. */
  record SnapshotNeeded() implements ApplierTask {}
}
