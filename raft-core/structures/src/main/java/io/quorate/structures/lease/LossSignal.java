// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.spi.RequestFuture;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The futures of {@code whenLost} for one holder. Safe for use by any thread.
 *
 * <p>Each call gets a future of its own, because the timeout or cancellation of a shared one would
 * hide the loss from another caller. So that polling does not fill the heap, a future without a
 * stage is held only weakly, until one of its methods adds a stage. The static {@code allOf} and
 * {@code anyOf} call no such method, so the first and the latest futures are always kept.
 */
final class LossSignal {
  private static final int KEPT = 64;

  private final List<LossFuture> futures = new ArrayList<>();

  /** The futures without stages, or null until the holder has asked for many. */
  private @Nullable Set<LossFuture> idle;

  private int sweepAt = KEPT;
  private boolean isLost;

  private final class LossFuture extends RequestFuture<Void> {
    /** It is set before the stage can be counted. Guarded by the signal. */
    boolean hasStage;

    LossFuture() {
      super(() -> false);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      keep(this);
      return super.newIncompleteFuture();
    }

    /** Another future calls this method before it depends on this one. */
    @Override
    public CompletableFuture<Void> toCompletableFuture() {
      keep(this);
      return this;
    }

    @Override
    public CompletionStage<Void> minimalCompletionStage() {
      keep(this);
      return super.minimalCompletionStage();
    }
  }

  synchronized CompletableFuture<Void> newFuture() {
    if (futures.size() >= sweepAt) {
      sweep();
      sweepAt = Math.max(KEPT, 2 * futures.size());
    }
    LossFuture future = new LossFuture();
    if (isLost) {
      future.complete(null);
    } else {
      futures.add(future);
    }
    return future;
  }

  /**
   * Completes all futures, the newest first, and runs their stages on this thread. A stage may
   * block, so the futures without any go ahead.
   */
  void fire() {
    List<LossFuture> open = null;
    while (true) {
      try {
        open = open == null ? takeAll() : open;
        for (LossFuture future : open) {
          if (!future.hasStage) {
            future.complete(null);
          }
        }
        for (LossFuture future : open) {
          future.complete(null);
        }
        return;
      } catch (OutOfMemoryError e) {
        RequestFuture.awaitMemory(); // Nobody else would tell the holder.
      }
    }
  }

  private synchronized List<LossFuture> takeAll() {
    isLost = true;
    List<LossFuture> open = new ArrayList<>(futures);
    if (idle != null) {
      open.addAll(idle);
      idle = null;
    }
    futures.clear();
    Collections.reverse(open);
    return open;
  }

  private void sweep() {
    futures.removeIf(CompletableFuture::isDone);
    if (futures.size() > 2 * KEPT) {
      Set<LossFuture> weak = idle == null ? Collections.newSetFromMap(new WeakHashMap<>()) : idle;
      idle = weak;
      futures
          .subList(KEPT, futures.size() - KEPT)
          .removeIf(old -> !old.hasStage && old.getNumberOfDependents() == 0 && weak.add(old));
    }
  }

  private synchronized void keep(LossFuture future) {
    future.hasStage = true;
    if (idle != null && idle.remove(future)) {
      futures.add(future);
    }
  }
}
