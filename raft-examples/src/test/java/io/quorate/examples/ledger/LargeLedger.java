// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import io.quorate.Entry;
import io.quorate.StateMachine.Capture;
import io.quorate.examples.ledger.Ledger.Open;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Prints the costs of a ledger with so many megabytes of JSON: the heap that stays live, and CPU
 * times. To find the peak, lower {@code -Xmx} until it fails.
 */
final class LargeLedger {
  /** The size of {@code "account-100000000":1000000,}. */
  private static final int BYTES_PER_ACCOUNT = 28;

  private LargeLedger() {}

  public static void main(String[] args) throws IOException {
    var machine = Ledger.SERVICE.newStateMachine();
    long accounts = Long.parseLong(args[0]) * 1_000_000 / BYTES_PER_ACCOUNT;
    for (long i = 0; i < accounts; i++) {
      machine.apply(new Entry<>(i + 1, 1, new Open("account-" + (100_000_000 + i), 1_000_000)));
    }
    System.gc();
    System.out.println("heap "
        + ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1_000_000 + " MB");

    Path file = Files.createTempFile("ledger", ".json");
    for (int round = 0; round < 3; round++) {
      long start = cpuMicros();
      try (Capture capture = machine.snapshot()) {
        System.out.println("pause " + (cpuMicros() - start) + "  us");
        try (var out = Files.newOutputStream(file)) {
          capture.writeTo(out);
        }
      }
      start = cpuMicros();
      try (var in = Files.newInputStream(file)) {
        machine.restore(in);
      }
      System.out.println("restore " + (cpuMicros() - start) / 1000 + " ms");
    }
    Files.delete(file);
  }

  private static long cpuMicros() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1000;
  }
}
