// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import io.quorate.fixtures.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Clients and transports that must work again. Some need a timeout, so all wait together. */
final class Recoveries {
  private record Pending(List<String> place, BooleanSupplier works, Runnable close) {
    boolean closeIfWorking() {
      boolean isWorking = works.getAsBoolean();
      if (isWorking) {
        close.run();
      }
      return isWorking;
    }
  }

  private final List<Pending> pending = new ArrayList<>();

  /** Takes over an object after its shortage, and closes it once it works. */
  void expect(Shortage shortage, BooleanSupplier works, Runnable close) {
    Pending added = new Pending(shortage.place(), works, close);
    if (!added.closeIfWorking()) {
      pending.add(added);
    }
  }

  /** Waits for all, and returns the places after which there is no recovery. */
  List<List<String>> awaitAll() {
    long end = System.nanoTime() + Await.LIMIT.toNanos();
    while (!pending.isEmpty() && System.nanoTime() - end < 0) {
      pending.removeIf(Pending::closeIfWorking);
    }
    pending.forEach(broken -> broken.close.run());
    return pending.stream().map(Pending::place).toList();
  }
}
