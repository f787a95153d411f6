// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import io.quorate.spi.LogWrite;

/** Observes the log of a disk, so that invariants can be checked at the right moment. */
public interface DiskObserver {
  /** Observer that ignores everything. */
  DiskObserver NONE = write -> {};

  /**
   * Called when a write was acknowledged, or when it has survived although its process died. The
   * queries of {@link SimulatedDisk} then already see the whole batch of the write.
   */
  void durable(LogWrite write);

  /** Called before a process reads entries. */
  default void reading() {}

  /** Returns the wall clock of the server. */
  default long clockMillis() {
    return 0;
  }

  /** Called when a fault of {@link SimulatedDisk#PENDING_FAULTS} happens. */
  default void faultHappened(String kind) {}
}
