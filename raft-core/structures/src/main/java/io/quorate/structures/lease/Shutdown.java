// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.structures.request.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The orderly end of the leases of a session. It blocks no thread, and has three steps:
 *
 * <ol>
 *   <li>Services and holders get {@link #GRACE} to end by themselves. All their requests work.
 *   <li>The session refuses requests, and tells the remaining holders of their loss. Their claims
 *       stay until the leases run out, as after a crash, because these holders may still run.
 *   <li>The cluster confirms the removal of all other claims.
 * </ol>
 */
public final class Shutdown {
  /** Time in which a service must stop, and in which a holder must unlock during a close. */
  public static final Duration GRACE = Duration.ofSeconds(10);

  /** Longest time for each of the last two steps. */
  private static final Duration STEP = Duration.ofSeconds(3);

  /** Twice the time of all steps. It matters only if the timer has failed. */
  public static final Duration TIMEOUT = GRACE.plus(STEP).plus(STEP).multipliedBy(2);

  /** A thread that ends with a lock tells nobody, so the first step polls. */
  private static final Duration POLL = Duration.ofMillis(10);

  /** Completes when the node or the client may be closed. */
  public final CompletableFuture<Void> done = new CompletableFuture<>();

  private final Scheduler scheduler;
  private final LeaseKeeper keeper;
  private final ClaimRemover remover;
  private final Supplier<CompletableFuture<?>> endLeases;

  public Shutdown(
      Scheduler scheduler,
      LeaseKeeper keeper,
      ClaimRemover remover,
      Supplier<CompletableFuture<?>> endLeases) {
    this.scheduler = scheduler;
    this.keeper = keeper;
    this.remover = remover;
    this.endLeases = endLeases;
  }

  /** Begins the first step, given a future that completes when the services have stopped. */
  public void begin(CompletableFuture<?> services) {
    awaitHolders(services, scheduler.nanos() + GRACE.toNanos());
  }

  private void awaitHolders(CompletableFuture<?> services, long deadline) {
    if ((!services.isDone() || keeper.hasHolders()) && scheduler.nanos() - deadline < 0) {
      scheduler.schedule(() -> awaitHolders(services, deadline), POLL.toNanos());
      return;
    }
    after(endLeases.get(), () -> after(remover.flush(), () -> done.complete(null)));
  }

  private void after(CompletableFuture<?> step, Runnable next) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    scheduler.schedule(() -> over.complete(null), STEP.toNanos());
    var _ = step.whenComplete((value, failure) -> over.complete(null));
    var _ = over.thenRun(next);
  }
}
