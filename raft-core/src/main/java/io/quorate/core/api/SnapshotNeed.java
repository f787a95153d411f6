// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/** The kind of snapshot that a server must take. */
public sealed interface SnapshotNeed {
  /** The server wants to compact its own log, so the snapshot may be light. */
  record Compaction() implements SnapshotNeed {}

  /**
   * Another server needs a copy of the state that reaches this index. A snapshot that is being
   * written may suffice.
   */
  record Copy(long index) implements SnapshotNeed {}

  /** A stored copy is damaged, so no earlier snapshot suffices. */
  record Replacement() implements SnapshotNeed {}
}
