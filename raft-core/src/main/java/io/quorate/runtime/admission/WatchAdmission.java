// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admission;

import static java.util.Objects.requireNonNull;

import io.quorate.OverloadedException;
import io.quorate.ReadConsistency;
import io.quorate.concurrent.RequestFuture;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.read.PendingWatch;
import io.quorate.runtime.read.Watches;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The entrance for watches. A watch begins as a read, which leaves it with the applier. */
public final class WatchAdmission {
  private final NodeContext node;
  private final Admission<?, ?> admission;
  private final ByteBudget ofWatches;
  private final Watches watches;

  public WatchAdmission(NodeContext node, Admission<?, ?> admission, Watches watches) {
    this.node = node;
    this.admission = admission;
    this.ofWatches = new ByteBudget(maxBytes());
    this.watches = watches;
  }

  /** Returns the budget of the watches. */
  private long maxBytes() {
    return node.config().maxPendingBytes() / 2;
  }

  /** Returns the number of watches that fit into the budget of this node. */
  public long maxWatches() {
    return maxBytes() / PendingWatch.WEIGHT;
  }

  /**
   * Waits until a condition holds.
   *
   * @param consistency consistency of the first look
   */
  public <T> CompletableFuture<Optional<T>> watch(
      Supplier<Optional<T>> condition, ReadConsistency consistency, Duration timeout) {
    requireNonNull(condition, "condition");
    long now = node.workers().nanoTime();
    long deadline = Admission.deadline(now, timeout);
    PendingWatch<T> watch;
    try {
      watch =
          Watches.create(admission.asOwn(condition), ofWatches, admission.budget(), now, deadline);
    } catch (OverloadedException e) {
      return RequestFuture.failed(e);
    }
    CompletableFuture<Optional<T>> future = admission.submit(watch);
    // The caller may cancel or complete the future, and the watch must not wait for its deadline.
    var _ = future.whenComplete((answer, failure) -> {
      if (!watch.isEnded()) {
        watch.fail(new CancellationException());
      }
    });
    var _ = admission
        .read(
            () -> {
              watches.begin(watch);
              return true;
            },
            consistency,
            // A read cannot be cancelled, so it must not keep its memory for the time of a watch.
            Collections.min(List.of(timeout, node.config().requestTimeout())))
        .whenComplete((begun, failure) -> {
          if (failure != null) {
            watch.fail(failure);
          }
        });
    return future;
  }
}
