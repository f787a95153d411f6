// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.StateMachine;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.run.Run;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Clients whose reads wait for a condition. No watch may see a state from before its call. */
public final class Watches<C, R, S extends StateMachine<C, R>> {
  /** An answer, which may be null. */
  private record Found(@Nullable Object answer) {}

  private final Run run;
  private final OpenRequests requests;
  private final BiFunction<Incarnation<C, R, S>, Long, Clients<C, R, S>.Reading> readings;

  /**
   * Creates the clients.
   *
   * @param readings draws a linearizable query from a seed, and gives it a place in the history
   */
  Watches(
      Run run,
      OpenRequests requests,
      BiFunction<Incarnation<C, R, S>, Long, Clients<C, R, S>.Reading> readings) {
    this.run = run;
    this.requests = requests;
    this.readings = readings;
  }

  /** Waits for a command so many entries after the last acknowledged one, or for nothing if 0. */
  public void watch(Incarnation<C, R, S> incarnation, int entries, Duration timeout, long seed) {
    long index = indexAfter(entries);
    CompletableFuture<?> _ =
        watch(incarnation, () -> incarnation.machine().applied() >= index, timeout, seed);
  }

  private long indexAfter(int entries) {
    return entries == 0 ? 0 : run.oracle().reads().floor() + entries;
  }

  /** Sends a query that is drawn from a seed, and that answers once the condition holds. */
  public CompletableFuture<? extends Optional<?>> watch(
      Incarnation<C, R, S> incarnation, BooleanSupplier condition, Duration timeout, long seed) {
    Clients<C, R, S>.Reading reading = readings.apply(incarnation, seed);
    CompletableFuture<Optional<Found>> future = incarnation
        .node()
        .readWhen(
            () -> {
              reading.look();
              return condition.getAsBoolean()
                  ? Optional.of(new Found(reading.answer()))
                  : Optional.empty();
            },
            timeout);
    requests.track("watch", incarnation, future);
    CompletableFuture<?> _ = future.whenComplete((found, failure) -> {
      if (incarnation.workers().areAlive()) {
        boolean isAnswered = count("watch", found, failure);
        reading.ended(isAnswered, isAnswered ? found.orElseThrow().answer() : null);
      }
    });
    return future;
  }

  /** Watches through a remote client, whose answer is the last command in the state. */
  public CompletableFuture<Optional<Long>> watch(
      RemoteClient<C, R> client, int entries, Duration timeout) {
    long floor = run.oracle().reads().floor();
    long index = indexAfter(entries);
    CompletableFuture<Optional<Long>> future = client.watch(index, timeout);
    CompletableFuture<?> _ = future.whenComplete((found, failure) -> {
      if (count("remote watch", found, failure) && !run.oracle().failures().isUndone(floor)) {
        run.violations()
            .check(
                () -> run.oracle().reads().answered("a remote watch", floor, found.orElseThrow()));
      }
    });
    return future;
  }

  /** Counts an outcome, and returns whether it is an answer. */
  private boolean count(String kind, Optional<?> found, @Nullable Throwable failure) {
    String outcome = failure != null
        ? failure.getClass().getSimpleName()
        : found.isPresent() ? "answered" : "empty";
    run.tally().outcome(kind + ": " + outcome);
    return failure == null && found.isPresent();
  }
}
