// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

/** Hears of each allocation. It is on the boot class path, so that the JDK can call it too. */
public final class AllocationHook {
  /** Runs on the allocating thread, and may throw. */
  public static volatile Runnable listener;

  private AllocationHook() {}

  public static void onAllocation() {
    Runnable present = listener;
    if (present != null) {
      present.run();
    }
  }
}
