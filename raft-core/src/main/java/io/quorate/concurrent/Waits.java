// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Waits for futures without running other code on the waiting thread.
 *
 * <p>On a thread of a {@link ForkJoinPool}, {@link CompletableFuture#join} and {@code get} first
 * run other tasks of the pool. On any thread, they may run the callbacks of the future. That code
 * would run inside the caller's locks, and could wait for the caller below it on the stack.
 */
public final class Waits {
  private Waits() {}

  /**
   * Waits for any outcome of a future, and returns whether it is done.
   *
   * @param nanos longest wait, or Long.MAX_VALUE for no limit
   */
  public static boolean await(CompletableFuture<?> future, long nanos) throws InterruptedException {
    if (future.isDone()) {
      return true;
    }
    boolean isInterrupted = Thread.interrupted() || new Waiter(future, nanos, true).run();
    if (isInterrupted && !future.isDone()) {
      throw new InterruptedException();
    }
    keep(isInterrupted);
    return future.isDone();
  }

  /** Waits like {@link #await}, but also on an interrupted thread, which stays interrupted. */
  public static boolean awaitUninterruptibly(CompletableFuture<?> future, long nanos) {
    if (!future.isDone()) {
      keep(new Waiter(future, nanos, false).run());
    }
    return future.isDone();
  }

  /** Returns or throws what {@link CompletableFuture#join} does. */
  public static <T> T join(CompletableFuture<T> future) {
    awaitUninterruptibly(future, Long.MAX_VALUE);
    return future.join();
  }

  /** Returns or throws what {@link CompletableFuture#get()} does. */
  public static <T> T get(CompletableFuture<T> future)
      throws InterruptedException, ExecutionException {
    await(future, Long.MAX_VALUE);
    return future.get();
  }

  /** Returns or throws what {@link CompletableFuture#get(long, TimeUnit)} does. */
  public static <T> T get(CompletableFuture<T> future, long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!await(future, unit.toNanos(timeout))) {
      throw new TimeoutException();
    }
    return future.get();
  }

  private static void keep(boolean isInterrupted) {
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** One wait on a latch. It has no lambda, whose first use needs much memory. */
  private static final class Waiter
      implements ForkJoinPool.ManagedBlocker,
          BiFunction<@Nullable Object, @Nullable Throwable, Boolean> {
    /** A callback can be lost if the heap is full, so the waiter also looks for itself. */
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CountDownLatch latch = new CountDownLatch(1);
    private final CompletableFuture<?> future;
    private final long begin = System.nanoTime();
    private final long nanos;
    private final boolean isInterruptible;
    private boolean isInterrupted;

    Waiter(CompletableFuture<?> future, long nanos, boolean isInterruptible) {
      this.future = future;
      this.nanos = Math.max(0, nanos);
      this.isInterruptible = isInterruptible;
    }

    /** Waits, and returns whether it has taken an interrupt from the thread. */
    boolean run() {
      // A callback on the future itself could never be removed, and adding it while the future
      // completes would run the other callbacks here. anyOf has neither fault.
      CompletableFuture<Boolean> left = new CompletableFuture<>();
      try {
        var _ = CompletableFuture.anyOf(future, left).handle(this);
        blockInPool();
      } finally {
        left.complete(true);
      }
      return isInterrupted;
    }

    private void blockInPool() {
      try {
        ForkJoinPool.managedBlock(this);
      } catch (RejectedExecutionException | OutOfMemoryError | InterruptedException _) {
        // The pool has reached its limit, cannot start a thread, or is stopping.
        block();
      }
    }

    @Override
    public Boolean apply(@Nullable Object result, @Nullable Throwable failure) {
      latch.countDown();
      return true;
    }

    @Override
    public boolean isReleasable() {
      return future.isDone() || (isInterruptible && isInterrupted) || remainingNanos() <= 0;
    }

    @Override
    public boolean block() {
      while (!isReleasable()) {
        try {
          var _ = latch.await(Math.min(remainingNanos(), LOOK_NANOS), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
          isInterrupted = true;
        }
      }
      return true;
    }

    private long remainingNanos() {
      return nanos - (System.nanoTime() - begin);
    }
  }
}
