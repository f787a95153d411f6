// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.spi.RequestFuture;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The futures of {@code whenLost} for one holder. Safe for use by any thread.
 *
 * <p>Each call gets a future of its own, which it may cancel. Nobody can tell whether such a future
 * will get a stage, so it must be kept. Sharing one future was rejected, because the timeout or
 * cancellation of one caller would hide the loss from another.
 */
final class LossSignal {
  private static final int MANY = 32;

  private final List<CompletableFuture<Void>> futures = new ArrayList<>();
  private int sweepAt = MANY;
  private boolean isLost;

  synchronized CompletableFuture<Void> newFuture() {
    if (futures.size() >= sweepAt) {
      futures.removeIf(CompletableFuture::isDone);
      sweepAt = Math.max(MANY, 2 * futures.size());
    }
    CompletableFuture<Void> future = new RequestFuture<>(() -> false);
    if (isLost) {
      future.complete(null);
    } else {
      futures.add(future);
    }
    return future;
  }

  /** Completes all futures, the newest first, and runs their stages on this thread. */
  void fire() {
    List<CompletableFuture<Void>> open;
    synchronized (this) {
      isLost = true;
      open = new ArrayList<>(futures);
      futures.clear();
    }
    Collections.reverse(open);
    open.forEach(future -> future.complete(null));
  }
}
