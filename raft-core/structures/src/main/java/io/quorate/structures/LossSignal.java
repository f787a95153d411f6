// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.spi.RequestFuture;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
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

  /** The most threads that tell one holder. */
  private static final int MAX_THREADS = 64;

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

  /** Notes a loss for which nobody has asked so far. */
  synchronized void fire() {
    isLost = true;
  }

  /** Completes all futures on these threads. The result completes when their stages have run. */
  CompletableFuture<Void> fireOn(Executor threads) {
    CompletableFuture<Void> told = new CompletableFuture<>();
    threads.execute(() -> new Delivery(takeAll(), threads, told).run());
    return told;
  }

  /** Those without stages come first, because there may be only one thread. Then the newest do. */
  private synchronized List<LossFuture> takeAll() {
    isLost = true;
    List<LossFuture> open = new ArrayList<>(futures);
    if (idle != null) {
      open.addAll(idle);
      idle = null;
    }
    futures.clear();
    Collections.reverse(open);
    open.sort(Comparator.comparing(future -> future.hasStage));
    return open;
  }

  /** Each thread calls one more while futures are left, because its own stages may block. */
  private static final class Delivery implements Runnable {
    private final List<LossFuture> open;
    private final Executor threads;
    private final CompletableFuture<Void> told;
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger completed = new AtomicInteger();

    Delivery(List<LossFuture> open, Executor threads, CompletableFuture<Void> told) {
      this.open = open;
      this.threads = threads;
      this.told = told;
    }

    @Override
    public void run() {
      int index = next.getAndIncrement();
      if (index + 1 < open.size() && begun.incrementAndGet() < MAX_THREADS) {
        threads.execute(this);
      }
      for (; index < open.size(); index = next.getAndIncrement()) {
        open.get(index).complete(null);
        completed.incrementAndGet();
      }
      if (completed.get() == open.size()) {
        told.complete(null);
      }
    }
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
