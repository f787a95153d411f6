// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.RaftException;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Requests that servers have not yet answered. Every request must end. */
public final class OpenRequests {
  private record Open(String what, BooleanSupplier isAwaited, CompletableFuture<?> future) {}

  private final Run run;
  private final List<Open> open = new ArrayList<>();

  public OpenRequests(Run run) {
    this.run = run;
  }

  /** Tracks a request, which must end unless its server dies. */
  public void track(String what, Incarnation<?, ?, ?> incarnation, CompletableFuture<?> future) {
    CompletableFuture<?> _ = future.whenComplete((answer, failure) -> {
      run.trace().answered(run.time().now(), answer, failure);
      if (failure != null
          && !(failure instanceof RaftException)
          && incarnation.workers().areAlive()) {
        run.violations()
            .report(new InvariantViolation(Property.FUTURES, what + " ended with " + failure));
      }
    });
    if (!future.isDone()) {
      open.add(new Open(
          what + " on " + incarnation.node().id(), incarnation.workers()::areAlive, future));
    }
  }

  /** Tracks a request of a remote client, which must end whatever happens to the servers. */
  void track(String what, CompletableFuture<?> future) {
    CompletableFuture<?> _ = future.whenComplete(
        (answer, failure) -> run.trace().answered(run.time().now(), answer, failure));
    if (!future.isDone()) {
      open.add(new Open(what, () -> true, future));
    }
  }

  /** Returns whether all requests to running servers have ended. */
  public boolean allEnded() {
    open.removeIf(request -> request.future.isDone() || !request.isAwaited.getAsBoolean());
    return open.isEmpty();
  }

  /** Describes all requests that have not ended. */
  public String unended() {
    return open.stream().map(Open::what).toList().toString();
  }
}
