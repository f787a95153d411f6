// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.model.Internal;

/**
 * Has no effect on Quorate.
 *
 * @deprecated Quorate's threads sleep as soon as they have no work.
 * @hidden
 */
@Internal
@Deprecated
public final class SpareCpu {
  private SpareCpu() {}

  /** Lets another thread run, if one is waiting for the CPU. */
  @SuppressWarnings("ThreadPriorityCheck") // Only the speed depends on the scheduler.
  public static void letOthersRun() {
    Thread.yield();
  }
}
