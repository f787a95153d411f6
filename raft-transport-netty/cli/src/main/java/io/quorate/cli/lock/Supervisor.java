// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The loop that accompanies a program. It prints nothing and awaits no request, because a full pipe
 * or a silent server must not delay a signal.
 */
record Supervisor(
    ProcessTree program, Renewals renewals, Signals signals, Signals stops, SignalShell shell) {
  private static final long TICK_MILLIS = 20;
  private static final long SCAN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A shell and Java add the number of the signal that has ended a process to this exit code. */
  static final int SIGNALED = 128;

  /** Returns when the lock may be released, with the reason if it was in doubt before that. */
  @Nullable
  String awaitEnd() throws Exception {
    shell.report(signals.seen); // The program may have missed an earlier Ctrl-C, so it gets that.
    long scannedAt = System.nanoTime();
    String doubt;
    while ((doubt = renewals.doubt()) == null && program.isRunning()) {
      // Ctrl-C can end the program before this process hears of it, and its children are then
      // nobody's descendants.
      if (System.nanoTime() - scannedAt >= SCAN_NANOS) {
        program.remember();
        scannedAt = System.nanoTime();
      }
      tick();
    }
    // A job that was told to end counts as one that SIGTERM has ended, whatever its exit code is.
    boolean isAborted = doubt != null || shell.report(signals.seen) || signals.seen.contains("INT");
    int code = isAborted || signals.seen.contains("TERM") ? SIGNALED + 15 : program.exitCode();
    if (code <= SIGNALED && signals.seen.isEmpty()) {
      return null; // What a program leaves behind on purpose, such as a daemon, goes on.
    }
    long killAt = System.nanoTime() + renewals.graceNanos();
    // No signal has a number above 64, so the program has chosen a code such as 255 itself.
    program.terminateAll(code <= SIGNALED || code > SIGNALED + 64);
    while (program.remember() && killAt - System.nanoTime() > 0 && renewals.nanosLeft() > 0) {
      tick();
    }
    while (program.killAll()) {
      tick();
    }
    return doubt;
  }

  private void tick() throws Exception {
    renewals.sendIfDue();
    String signal = signals.received.poll(TICK_MILLIS, TimeUnit.MILLISECONDS);
    if (signal != null) {
      program.forward(signal, signal.equals("INT") && shell.report(signals.seen), shell);
    }
    if (!stops.latest.equals("CONT")) {
      suspend();
    }
  }

  /**
   * Stops the job and then this process, and returns when that is resumed. Nobody renews the lease
   * meanwhile, and {@code fg} wakes the job together with this process. So the shell kills the job
   * before the lock can pass on.
   */
  private void suspend() throws ReflectiveOperationException {
    shell.run("steps=" + Math.min(20, renewals.nanosLeft() / 100_000_000) + "; echo");
    String job = program.suspendAll(shell);
    stops.toggle();
    // Unlike SIGSTOP, the terminal's own signals stop no process that nobody could resume.
    shell.run("pause " + stops.latest + " " + Math.max(0, renewals.nanosLeft()) / 1e9 + job);
    stops.latest = "CONT";
    stops.toggle();
    shell.endPause();
    shell.run((renewals.nanosLeft() > 0 ? "send CONT" : "send KILL") + job + "; echo");
  }
}
