// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

/** The instances of the state machine in the JVM of a release. */
public enum Slot {
  /** Applies all commands. */
  MAIN,
  /** Continues from snapshots of its own release. */
  OWN,
  /** Continues from snapshots of the other release. */
  FOREIGN,
  /** Restores a snapshot for one question. */
  SCRATCH
}
