// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The loop that accompanies a program. It prints nothing and awaits no request, because a full pipe
 * or a silent server must not delay a signal.
 */
record Supervisor(ProcessTree program, Renewals renewals, Signals signals) {
  private static final long TICK_MILLIS = 20;
  private static final long SCAN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A shell and Java add the number of the signal that has ended a process to this exit code. */
  static final int SIGNALED = 128;

  /** Returns when the lock may be released, with the reason if it was in doubt before that. */
  @Nullable
  String awaitEnd() throws InterruptedException {
    long scannedAt = System.nanoTime();
    while (program.isRunning() && renewals.doubt() == null) {
      // Ctrl-C can end the program before this process hears of it, and its children are then
      // nobody's descendants.
      if (System.nanoTime() - scannedAt >= SCAN_NANOS) {
        program.remember();
        scannedAt = System.nanoTime();
      }
      tick();
    }
    String doubt = renewals.doubt();
    if (doubt == null && !signals.firstExitCode.isDone() && program.exitCode() <= SIGNALED) {
      return null; // What a program leaves behind on purpose, such as a daemon, goes on.
    }
    long killAt = System.nanoTime() + renewals.graceNanos();
    program.terminateAll();
    while (program.remember() && killAt - System.nanoTime() > 0 && renewals.nanosLeft() > 0) {
      tick();
    }
    while (program.killAll()) {
      tick();
    }
    return doubt;
  }

  private void tick() throws InterruptedException {
    renewals.sendIfDue();
    String signal = program.isSignaling() ? null : signals.received.poll();
    if (signal == null) {
      Thread.sleep(TICK_MILLIS);
    } else {
      program.signal(signal);
    }
  }
}
