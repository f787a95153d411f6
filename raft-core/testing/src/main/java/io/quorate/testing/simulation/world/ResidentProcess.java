// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.Applied;
import io.quorate.model.Bytes;
import io.quorate.runtime.worker.Workers.Worker;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The process in which the code of a {@link Resident} runs. Its tasks and the answers to its
 * requests wait while it is paused, and are lost when it has died.
 */
public final class ResidentProcess<C, R> {
  /** The node or the remote client of a process. */
  interface Access<C, R> {
    CompletableFuture<Applied<R>> propose(C command);

    CompletableFuture<Optional<Bytes>> read(Bytes question);

    CompletableFuture<Optional<Bytes>> watch(Bytes question, Duration timeout);
  }

  private final String name;
  private final SimulatedWorkers workers;
  private final Worker<Runnable> worker;
  private final Access<C, R> access;

  ResidentProcess(String name, VirtualTime time, SimulatedWorkers workers, Access<C, R> access) {
    this.name = name;
    this.workers = workers;
    this.access = access;
    this.worker = workers.worker("resident");
    worker.start(
        tasks -> {
          tasks.forEach(Runnable::run);
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> time.at(time.now(), () -> {
          throw new AssertionError("a task of " + name + " has failed", failure);
        }));
  }

  /** Runs a task in this process. */
  public void execute(Runnable task) {
    worker.post(task);
  }

  /** Proposes a command, which the oracles treat like that of any other client. */
  public CompletableFuture<Applied<R>> propose(C command) {
    return inProcess(access.propose(command));
  }

  /** Runs {@link Resident#answer} once, linearizably. This needs no room for a watch. */
  public CompletableFuture<Optional<Bytes>> read(Bytes question) {
    return inProcess(access.read(question));
  }

  /** Waits until {@link Resident#answer} has a value. Cancelling the future ends the wait. */
  public CompletableFuture<Optional<Bytes>> watch(Bytes question, Duration timeout) {
    CompletableFuture<Optional<Bytes>> watch = access.watch(question, timeout);
    CompletableFuture<Optional<Bytes>> answer = inProcess(watch);
    CompletableFuture<?> _ = answer.whenComplete((_, failure) -> watch.cancel(false));
    return answer;
  }

  /** Returns whether the process has not died. */
  public boolean isAlive() {
    return workers.areAlive();
  }

  /** Stops a remote process until this time. The plan decides about those of the servers. */
  public void pause(long until) {
    workers.standStill(until);
  }

  /** Kills a remote process. Its requests in flight may still arrive. */
  public void kill() {
    workers.die();
  }

  private <T> CompletableFuture<T> inProcess(CompletableFuture<T> request) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    CompletableFuture<?> _ = request.whenComplete((value, failure) -> execute(() -> {
      if (failure == null) {
        answer.complete(value);
      } else {
        answer.completeExceptionally(failure);
      }
    }));
    return answer;
  }

  /**
   * Returns the name. For a server it must be the bare id, because {@link ResidentHost} finds the
   * server by this text.
   */
  @Override
  public String toString() {
    return name;
  }
}
