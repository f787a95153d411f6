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
  /** A test that waits longer for a watch would seem to hang, because no heartbeat is skipped. */
  private static final Duration LONGEST_WATCH = Duration.ofHours(1);

  private final TestCluster<?, ?, ?> cluster;

  /** Virtual time after which a wait fails the test. */
  private final Duration patience;

  /** The future of the node, or null if this one depends on another virtual future. */
  private final @Nullable CompletableFuture<T> source;

  private VirtualFuture(
      TestCluster<?, ?, ?> cluster, Duration patience, @Nullable CompletableFuture<T> source) {
    this.patience = patience;
    this.cluster = cluster;
    this.source = source;
  }

  /** Returns a future that completes like this one. */
  static <T> CompletableFuture<T> of(CompletableFuture<T> future, TestCluster<?, ?, ?> cluster) {
    return ofWatch(future, cluster, Duration.ZERO);
  }

  /** Returns a future that completes like this one, which may wait for this time by design. */
  static <T> CompletableFuture<T> ofWatch(
      CompletableFuture<T> future, TestCluster<?, ?, ?> cluster, Duration wait) {
    Duration expected = wait.compareTo(LONGEST_WATCH) < 0 ? wait : LONGEST_WATCH;
    VirtualFuture<T> virtual =
        new VirtualFuture<>(cluster, TestCluster.WAIT_TIMEOUT.plus(expected), future);
    CompletableFuture<?> _ = future.whenComplete((result, failure) -> {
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
    return new VirtualFuture<>(cluster, patience, null);
  }

  /**
   * Runs asynchronous stages on the only thread, so that a seed repeats its run. They may wait, as
   * they may on a real server.
   */
  @Override
  public Executor defaultExecutor() {
    return cluster::runAside;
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
    cluster.require(this::isDone, patience);
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    cluster.require(this::isDone, patience);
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
