// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.concurrent.RequestFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * A future that gives a listener's thread a substitute while it waits, also for a derived stage.
 */
final class WaitFuture<T> extends RequestFuture<T> {
  private final BooleanSupplier onLibraryThread;
  private final Scheduler scheduler;

  WaitFuture(BooleanSupplier onLibraryThread, Scheduler scheduler) {
    super(onLibraryThread);
    this.onLibraryThread = onLibraryThread;
    this.scheduler = scheduler;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new WaitFuture<>(onLibraryThread, scheduler);
  }

  @Override
  public T join() {
    scheduler.beginWait();
    try {
      return super.join();
    } finally {
      scheduler.endWait();
    }
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    scheduler.beginWait();
    try {
      return super.get();
    } finally {
      scheduler.endWait();
    }
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    scheduler.beginWait();
    try {
      return super.get(timeout, unit);
    } finally {
      scheduler.endWait();
    }
  }
}
