// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** The stack of the threads that apply commands. A thread occupies only the part that it uses. */
final class StackSize {
  /**
   * Native code such as SQLite recurses deeply, and an overflow there ends the process.
   * {@code docs/use/sqlite.md} states this size.
   */
  private static final long LEAST_BYTES = 8 << 20;

  /** The bytes of the stack, which is never smaller than {@code -Xss} demands. */
  static final long OF_STATE_MACHINES = Math.max(LEAST_BYTES, ofOtherThreads());

  private StackSize() {}

  private static long ofOtherThreads() {
    try {
      var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return options == null
          ? 0
          : Long.parseLong(options.getVMOption("ThreadStackSize").getValue()) << 10;
    } catch (RuntimeException | LinkageError e) {
      return 0; // This is another JVM than HotSpot, or it lacks the module jdk.management.
    }
  }
}
