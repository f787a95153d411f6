// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The stack of the threads that apply commands. A thread occupies only the part that it uses. */
public final class StackSize {
  /**
   * Smallest size of the stack. Native code such as SQLite recurses deeply, and an overflow there
   * ends the process.
   */
  private static final long LEAST_BYTES = 8 << 20;

  /** The bytes of other threads' stacks, or 0 for the JVM's default. */
  private static final long OF_OTHERS = ofOtherThreads();

  /** The bytes of the stack, which is never smaller than {@code -Xss} demands. */
  public static final long OF_STATE_MACHINES = Math.max(LEAST_BYTES, OF_OTHERS);

  /** Whether {@code -Xss} gives other threads less than the usual 1 MiB. */
  public static final boolean IS_SMALL = OF_OTHERS > 0 && OF_OTHERS < 1 << 20;

  private StackSize() {}

  private static long ofOtherThreads() {
    try {
      var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return Long.parseLong(options.getVMOption("ThreadStackSize").getValue()) << 10;
    } catch (RuntimeException | LinkageError _) {
      // This is another JVM than HotSpot, or it lacks the module jdk.management.
      String line = ProcessHandle.current().info().commandLine().orElse("");
      var variables = Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
      return largestIn(line + variables.map(System::getenv).toList());
    }
  }

  /**
   * Returns the largest {@code -Xss} in a text, or 0. A false match only reserves addresses, and no
   * more than the JVM's own limit.
   */
  static long largestIn(String text) {
    long bytes = 0;
    for (var size = Pattern.compile("-Xss(\\d{1,10})([kKmMgG]?)").matcher(text); size.find(); ) {
      int shift = (" kKmMgG".indexOf(size.group(2)) + 1) / 2 * 10;
      bytes = Math.max(bytes, Math.min(Long.parseLong(size.group(1)), 1L << (30 - shift)) << shift);
    }
    return bytes;
  }
}
