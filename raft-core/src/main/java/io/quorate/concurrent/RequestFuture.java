// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The future of a user's request. Its callbacks run on a thread of the library. If such a callback
 * waits for another request, the thread is missing for that request, and the wait may never end. So
 * {@link #join} and {@link #get()} fail on such a thread, unless the result is there already.
 *
 * <p>A thread that waits for this future, or for a stage that is derived from it, runs no other
 * task or callback meanwhile, because it may hold a lock.
 *
 * @param <T> type of the result
 */
public class RequestFuture<T> extends CompletableFuture<T> {
  private static final long MEMORY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  static {
    LockSupport.parkNanos(0); // The JVM needs memory to link the first call.
  }

  private final BooleanSupplier onLibraryThread;

  /**
   * Creates a future without a result.
   *
   * @param onLibraryThread returns whether the calling thread completes such futures
   */
  public RequestFuture(BooleanSupplier onLibraryThread) {
    this.onLibraryThread = onLibraryThread;
  }

  /**
   * Returns the future of a refused request. Unlike those of {@link #failedFuture}, its derived
   * stages, such as a retry, run no other task while a thread waits for them.
   */
  public static <T> CompletableFuture<T> failed(Throwable failure) {
    RequestFuture<T> future = new RequestFuture<>(() -> false);
    future.completeExceptionally(failure);
    return future;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new RequestFuture<>(onLibraryThread);
  }

  @Override
  public T join() {
    refuseToBlock();
    Waits.awaitUninterruptibly(this, Long.MAX_VALUE);
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    refuseToBlock();
    Waits.await(this, Long.MAX_VALUE);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!Waits.await(this, unit.toNanos(timeout))) {
      throw new TimeoutException();
    }
    return super.get();
  }

  /** Fails this future unless it is done, and calls its callbacks. Waits if the heap is full. */
  public void failSurely(Throwable failure) {
    while (true) {
      try {
        completeExceptionally(failure);
        return;
      } catch (OutOfMemoryError _) {
        awaitMemory();
      }
    }
  }

  /**
   * Pauses before a step is repeated that has lacked memory, and without which a future would never
   * complete. A class of its own could not be loaded at that time.
   */
  public static void awaitMemory() {
    LockSupport.parkNanos(MEMORY_PAUSE_NANOS);
  }

  /** Returns whether the calling thread completes such futures. */
  public boolean isOnLibraryThread() {
    return onLibraryThread.getAsBoolean();
  }

  private void refuseToBlock() {
    if (!isDone() && isOnLibraryThread()) {
      throw new IllegalStateException("this wait might never end, because the thread "
          + Thread.currentThread().getName()
          + " is needed for the request: use thenCompose instead of join");
    }
  }
}
