// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.concurrent.MemoryRetry;
import io.quorate.concurrent.RequestFuture;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
  /** Number of the oldest futures, and of the newest, that a sweep always keeps. */
  private static final int KEPT = 64;

  // Nobody else would tell the holder.
  private final Supplier<List<LossFuture>> take = MemoryRetry.supplier(this::takeAll);
  private final Consumer<LossFuture> complete =
      MemoryRetry.consumer(future -> future.complete(null));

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
    List<LossFuture> open = take.get();
    // An iterator would need memory.
    for (int i = 0; i < open.size(); i++) {
      if (!open.get(i).hasStage) {
        complete.accept(open.get(i));
      }
    }
    open.forEach(complete);
  }

  /**
   * Completes each future that is in use in a task of its own, so that no stage can delay those of
   * another future. The result completes when all stages and then the action have run.
   */
  CompletableFuture<Void> fireSeparately(Executor tasks, Runnable afterwards) {
    CompletableFuture<Void> told = new CompletableFuture<>();
    CompletableFuture<Void> done = told.thenRun(afterwards);
    Relay relay = new Relay(tasks, told);
    tasks.execute(() -> relay.begin(take.get()));
    return done;
  }

  /**
   * Each task starts the next before it runs any stage, so only stages that block need many
   * threads.
   */
  private final class Relay implements Runnable {
    /** Largest number of tasks that complete futures at the same time. */
    private static final int MAX_TASKS = 256;

    private final Executor tasks;
    private final CompletableFuture<Void> told;

    // Set before the second task starts.
    private List<LossFuture> open = List.of();
    private int inUse;

    // Guarded by this.
    private int next;
    private int running = 1;
    private boolean isStarting;

    Relay(Executor tasks, CompletableFuture<Void> told) {
      this.tasks = tasks;
      this.told = told;
    }

    /** Waiters go ahead of stages, because the tasks wait for each other if no thread can start. */
    void begin(List<LossFuture> all) {
      open = all;
      for (int pass = 0; pass < 2; pass++) {
        for (int i = inUse; i < all.size(); i++) {
          LossFuture future = all.get(i);
          if (future.hasStage ? pass == 1 : future.getNumberOfDependents() > 0) {
            Collections.swap(all, inUse++, i);
          }
        }
      }
      startNext();
      complete(inUse, all.size());
    }

    @Override
    public void run() {
      int own;
      synchronized (this) {
        own = next++;
        isStarting = false;
      }
      startNext();
      complete(own, own + 1);
    }

    private void startNext() {
      synchronized (this) {
        if (isStarting || next == inUse || running == MAX_TASKS) {
          return;
        }
        isStarting = true;
        running++;
      }
      tasks.execute(this);
    }

    private void complete(int from, int until) {
      for (int i = from; i < until; i++) {
        complete.accept(open.get(i));
      }
      boolean isLast;
      synchronized (this) {
        isLast = --running == 0 && next == inUse;
      }
      if (isLast) {
        told.complete(null);
      } else {
        startNext();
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
