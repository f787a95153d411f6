// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Throttle;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.Question;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Asks the cluster which handles of this process it no longer knows, as after a restore or a
 * release by another process. Safe for use by any thread.
 */
final class HandleCheck {
  private final Group group;
  private final Throttle singleReads;
  private final Consumer<Lease> onEnded;

  HandleCheck(Group group, Scheduler scheduler, Consumer<Lease> onEnded) {
    this.group = group;
    this.singleReads = new Throttle(scheduler, 16);
    this.onEnded = onEnded;
  }

  /** Checks the leases of handles. A read that fails ends none. */
  CompletableFuture<Void> run(List<Lease> leases) {
    return CompletableFuture.allOf(Bounds.batches(leases).stream()
        .map(this::checkTogether)
        .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> checkTogether(List<Lease> batch) {
    return group
        .read(new Question.EndedTokens(batch.stream().map(lease -> lease.fence).toList()))
        .thenAccept(answer -> {
          Set<Long> ended = new HashSet<>(answer.numbers());
          batch.stream().filter(lease -> ended.contains(lease.fence)).forEach(onEnded);
        })
        // A server may find the question too large.
        .exceptionallyCompose(failure -> Failures.isTransient(failure)
            ? CompletableFuture.completedFuture(null)
            : checkSingly(batch));
  }

  /** Ends at the first failure, because each further read could wait for its whole timeout. */
  private CompletableFuture<Void> checkSingly(List<Lease> batch) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    AtomicInteger left = new AtomicInteger(batch.size());
    for (Lease lease : batch) {
      singleReads.submit(() -> done.isDone()
          ? done
          : Failures.attempt(() -> group.read(new Question.ClaimState(lease.id)))
              .whenComplete((state, failure) -> {
                if (failure == null && state.number() != lease.fence) {
                  onEnded.accept(lease);
                }
                if (failure != null || left.decrementAndGet() == 0) {
                  done.complete(null);
                }
              }));
    }
    return done;
  }
}
