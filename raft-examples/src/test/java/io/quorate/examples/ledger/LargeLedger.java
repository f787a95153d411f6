// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import io.quorate.Entry;
import io.quorate.StateMachine.Capture;
import io.quorate.examples.ledger.Ledger.Open;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Locale;

/**
 * Prints the costs of a ledger with so many megabytes of JSON: the CPU time of the state machine's
 * thread, and the heap that stays live. To find the peak, lower {@code -Xmx} until it fails.
 */
final class LargeLedger {
  /** The size of {@code "account-100000000":1000000,}. */
  private static final int BYTES_PER_ACCOUNT = 28;

  private static final int SECONDS = 120;

  private LargeLedger() {}

  public static void main(String[] args) throws IOException {
    var machine = Ledger.SERVICE.newStateMachine();
    var unused = machine.nodeBuilder();
    long accounts = Long.parseLong(args[0]) * 1_000_000 / BYTES_PER_ACCOUNT;
    long index = 0;
    for (long i = 0; i < accounts; i++) {
      machine.apply(new Entry<>(++index, 1, new Open("account-" + (100_000_000 + i), 1_000_000)));
    }
    long state = liveMegabytes();

    long digests = 0;
    for (int second = 0; second < SECONDS; second++) {
      long start = cpuMillis();
      long digest = machine.digest();
      digests += cpuMillis() - start;
      Instant now = Instant.ofEpochSecond(second);
      machine.onTime(now);
      machine.apply(new Entry<>(++index, 1, now, new Open("late-" + second, digest), 1));
    }
    System.out.printf(
        Locale.ROOT, "state %d MB, digests %.1f%%%n", state, digests / 10.0 / SECONDS);

    for (int round = 0; round < 3; round++) {
      long start = cpuMillis();
      try (Capture capture = machine.snapshot()) {
        long pause = cpuMillis() - start;
        long held = liveMegabytes();
        capture.writeTo(OutputStream.nullOutputStream());
        System.out.printf(Locale.ROOT, "pause %d ms, %d MB with the capture%n", pause, held);
      }
    }
  }

  private static long cpuMillis() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000_000;
  }

  private static long liveMegabytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1_000_000;
  }
}
