// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future whose {@link #join} and {@link #get} let virtual time pass. With an ordinary future, the
 * only thread would wait for itself.
 */
final class VirtualFuture<T> extends CompletableFuture<T> {
  private final TestCluster<?, ?, ?> cluster;

  /** The future of the node, or null if this one depends on another virtual future. */
  private final @Nullable CompletableFuture<T> source;

  private VirtualFuture(TestCluster<?, ?, ?> cluster, @Nullable CompletableFuture<T> source) {
    this.cluster = cluster;
    this.source = source;
  }

  /** Returns a future that completes like this one. */
  static <T> CompletableFuture<T> of(CompletableFuture<T> future, TestCluster<?, ?, ?> cluster) {
    VirtualFuture<T> virtual = new VirtualFuture<>(cluster, future);
    CompletableFuture<?> unused = future.whenComplete((result, failure) -> {
      if (failure == null) {
        virtual.complete(result);
      } else {
        virtual.completeExceptionally(failure);
      }
    });
    return virtual;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new VirtualFuture<>(cluster, null);
  }

  /** Runs asynchronous stages on the only thread, so that a seed repeats its run. */
  @Override
  public Executor defaultExecutor() {
    return task -> cluster.schedule(0, task);
  }

  @Override
  public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    cluster.schedule(unit.toNanos(timeout), () -> complete(value));
    return this;
  }

  /** Cancels the future of the node too, which frees a watch. */
  @Override
  public boolean cancel(boolean mayInterrupt) {
    boolean isCancelled = super.cancel(mayInterrupt);
    if (isCancelled && source != null) {
      source.cancel(mayInterrupt);
    }
    return isCancelled;
  }

  @Override
  public T join() {
    cluster.runUntil(this::isDone);
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    cluster.runUntil(this::isDone);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!cluster.runUntil(this::isDone, Duration.of(timeout, unit.toChronoUnit()))) {
      throw new TimeoutException();
    }
    return super.get();
  }
}
