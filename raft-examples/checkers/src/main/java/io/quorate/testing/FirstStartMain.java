// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Starts new clusters in random order, with delays, restarts and lost disks:
 *
 * <pre>{@code
 * java -ea -cp … io.quorate.testing.FirstStartMain 1000
 * }</pre>
 *
 * <p>The argument is the number of clusters. Each one has its own seed, beginning with 1. Exits
 * with 0 if all servers always form one cluster, and with 1 after the first failure.
 */
public final class FirstStartMain {
  private FirstStartMain() {}

  /** Runs the search and exits. */
  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    System.exit(run(Long.parseLong(arguments[0]), out) ? 0 : 1);
  }

  /** Starts this number of clusters. Returns false after the first failure. */
  static boolean run(long runs, PrintStream out) {
    for (long seed = 1; seed <= runs; seed++) {
      try (FirstStartRun run = new FirstStartRun(seed)) {
        run.play();
      } catch (AssertionError | RuntimeException e) {
        out.println("FAILED start of seed " + seed + ": " + e);
        return false;
      }
    }
    out.println(runs + " clusters have started");
    return true;
  }
}
