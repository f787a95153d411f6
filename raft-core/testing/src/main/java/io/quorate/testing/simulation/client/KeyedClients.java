// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.Applied;
import io.quorate.CommandFailedException;
import io.quorate.RaftException;
import io.quorate.StateMachine;
import io.quorate.testing.Workload;
import io.quorate.testing.invariant.IdempotencyKeys;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.KeyedVariant;
import io.quorate.testing.simulation.run.Run;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Clients that send commands with idempotency keys, as often as they like and to any server. */
public final class KeyedClients<C, R, S extends StateMachine<C, R>> {
  private record Name(long key, KeyedVariant variant) {}

  private final Run run;
  private final Workload<C, R, S> workload;
  private final OpenRequests requests;
  private final SenderOrderTracker<C> senders;
  private final Function<LongFunction<C>, Clients<C, R, S>.Proposed> proposals;

  /** The workload's command for each key. The variants differ only in the simulation's part. */
  private final Map<Long, C> drawn = new HashMap<>();

  private final Map<Name, NumberedCommand<C>> commands = new HashMap<>();

  /** The attempts that are still open in the history, by their numbers. */
  private final Map<Long, Clients<C, R, S>.Proposed> open = new HashMap<>();

  /** The first answer that a client has got for each application, by its number. */
  private final Map<Long, Optional<Object>> answers = new HashMap<>();

  /**
   * Creates the clients.
   *
   * @param proposals gives a command a number and a place in the history
   */
  KeyedClients(
      Run run,
      Workload<C, R, S> workload,
      OpenRequests requests,
      SenderOrderTracker<C> senders,
      Function<LongFunction<C>, Clients<C, R, S>.Proposed> proposals) {
    this.run = run;
    this.workload = workload;
    this.requests = requests;
    this.senders = senders;
    this.proposals = proposals;
  }

  /** Notes that the history has ended. The keys stay. */
  void beginAnew() {
    open.clear();
  }

  public CompletableFuture<Applied<R>> propose(
      Incarnation<C, R, S> incarnation, long key, KeyedVariant variant) {
    NumberedCommand<C> command = attempt(key, variant);
    senders.onKeyed(incarnation, command);
    CompletableFuture<Applied<R>> future =
        incarnation.node().proposeOnce(Long.toString(key), command);
    requests.track("key " + key, incarnation, future);
    CompletableFuture<?> _ = future.whenComplete((applied, failure) -> {
      if (incarnation.workers().areAlive()) {
        run.violations().check(() -> ended(command, applied, failure));
      }
    });
    return future;
  }

  public void propose(RemoteClient<C, R> client, long key, KeyedVariant variant) {
    NumberedCommand<C> command = attempt(key, variant);
    senders.onKeyed(client, command);
    CompletableFuture<Applied<R>> future = client.proposeOnce(Long.toString(key), command);
    requests.track("remote key " + key, future);
    CompletableFuture<?> _ = future.whenComplete(
        (applied, failure) -> run.violations().check(() -> ended(command, applied, failure)));
  }

  private NumberedCommand<C> attempt(long key, KeyedVariant variant) {
    Clients<C, R, S>.Proposed attempt = proposals.apply(number ->
        drawn.computeIfAbsent(key, _ -> workload.command(new SplittableRandom(key), number)));
    open.put(attempt.number, attempt);
    int release = variant == KeyedVariant.FAILING ? Action.NO_RELEASE : 0;
    NumberedCommand<C> command = commands.computeIfAbsent(
        new Name(key, variant),
        _ -> new NumberedCommand<>(attempt.number, release, attempt.command));
    run.oracle().keys().attempted(key, command.number(), attempt.number);
    return command;
  }

  private void ended(NumberedCommand<C> command, Applied<R> applied, @Nullable Throwable failure) {
    if (failure == null) {
      succeeded(command, applied);
      return;
    }
    boolean isReused = failure instanceof CommandFailedException failed && failed.isKeyReused();
    run.tally().outcome("key: " + (isReused ? "reused" : failure.getClass().getSimpleName()));
    if (failure instanceof CommandFailedException
        || (failure instanceof RaftException refusal && !refusal.mayHaveApplied())) {
      run.oracle().keys().refused(command.number(), isReused);
    }
  }

  private void succeeded(NumberedCommand<C> command, Applied<R> applied) {
    IdempotencyKeys.Application first =
        run.oracle().keys().succeeded(command.number(), applied.index());
    if (first == null) {
      return;
    }
    Clients<C, R, S>.Proposed attempt = open.remove(first.number());
    if (attempt != null) {
      attempt.ended(
          new Applied<>(applied.result(), first.entry().index(), first.entry().term()), null);
    }
    Optional<Object> answer =
        Optional.ofNullable(workload.answer(command.command(), applied.result()));
    Optional<Object> earlier = answers.putIfAbsent(first.number(), answer);
    run.tally().outcome(earlier == null ? "key: answered" : "key: answered again");
    // Only a model needs equals() of answers. An undone command changes results on some servers.
    if (earlier != null
        && workload.model().isPresent()
        && !earlier.equals(answer)
        && run.oracle().failures().undone().isEmpty()) {
      throw new InvariantViolation(
          Property.KEYS, "a repeat of " + first + " gets " + answer + " instead of " + earlier);
    }
  }
}
