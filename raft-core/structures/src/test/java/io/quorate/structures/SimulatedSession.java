// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.Applied;
import io.quorate.OutcomeUnknownException;
import io.quorate.ReadTimeoutException;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.RetryingExecutor;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.testing.simulation.world.ResidentHost;
import io.quorate.testing.simulation.world.ResidentProcess;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A real session in a process of the simulation. Its monotonic clock shows the true time. */
final class SimulatedSession implements Group, Scheduler {
  /** No answer has this number, so a watch that knows it is a read. */
  private static final long NO_ANSWER = Long.MIN_VALUE;

  final ResidentProcess<Command, Result> process;
  final Session session;
  final Structures structures;

  /** Runs just before each renewal is sent, which is the worst moment for a load. */
  Runnable beforeRenewal = () -> {};

  /** Renewals that were applied, but whose results the server has lost by receiving a snapshot. */
  int renewalsWithoutResult;

  private final ResidentHost<Command, Result, ?> host;
  private final LeaseOracle oracle;
  private final Executor callbacks;
  private final Executor losses;
  private boolean isClosed;

  SimulatedSession(
      ResidentHost<Command, Result, ?> host,
      ResidentProcess<Command, Result> process,
      LeaseOracle oracle,
      long owner) {
    this.host = host;
    this.process = process;
    this.oracle = oracle;
    this.callbacks = starved(new SplittableRandom(owner), oracle.lease.toNanos() / 200);
    this.losses = starved(new SplittableRandom(~owner), 1);
    this.session = new Session(this, this, oracle.lease, owner, process.toString());
    this.structures = new Structures(session, null);
  }

  @Override
  public CompletableFuture<Applied<Result>> propose(Command command) {
    if (command instanceof Command.Renew) {
      beforeRenewal.run();
    }
    long sentAt = host.now();
    oracle.sent(command);
    return process.propose(command).whenComplete((applied, failure) -> {
      if (failure == null) {
        oracle.confirmed(command, applied.result(), sentAt);
      } else if (command instanceof Command.Renew
          && Failures.unwrap(failure) instanceof OutcomeUnknownException unknown
          && unknown.isHandled()) {
        renewalsWithoutResult++;
      }
    });
  }

  @Override
  public CompletableFuture<Result> read(Question question) {
    return process
        .read(Formats.WATCH.question().encode(new Question.Watch(question, NO_ANSWER)))
        .thenApply(answer -> answer.orElseThrow(() -> new ReadTimeoutException("no answer")))
        .thenApply(Formats.RESULTS::decode);
  }

  @Override
  public CompletableFuture<Optional<Result>> watch(Question.Watch watch, Duration timeout) {
    var bytes = process.watch(Formats.WATCH.question().encode(watch), timeout);
    var answer = bytes.thenApply(found -> found.map(Formats.RESULTS::decode));
    var _ = answer.whenComplete((_, failure) -> bytes.cancel(false));
    return answer;
  }

  @Override
  public CompletableFuture<?> neverCompleted() {
    return new CompletableFuture<>();
  }

  @Override
  public int maxListeners() {
    return RemoteStructures.MAX_LISTENERS;
  }

  @Override
  public long nanos() {
    return host.now();
  }

  @Override
  public void schedule(Runnable task, long delayNanos) {
    host.after(delayNanos, () -> {
      if (!isClosed) {
        process.execute(task);
      }
    });
  }

  /** Returns an offset that all processes share, and that jumps once in each lease. */
  @Override
  public long wallOffsetNanos() {
    return new SplittableRandom(host.now() / oracle.lease.toNanos()).nextLong(1L << 50);
  }

  @Override
  public Executor callbacks() {
    return callbacks;
  }

  @Override
  public Executor leaseCallbacks() {
    return callbacks();
  }

  @Override
  public Executor losses() {
    return losses;
  }

  /**
   * Returns threads that refuse tasks during the chaos, some of them after they have queued them.
   */
  private Executor starved(SplittableRandom random, long maxReserveNanos) {
    double share = random.nextInt(3) / 2.0;
    Executor threads = task -> {
      boolean refuses = host.now() < host.settings().chaosNanos() && random.nextDouble() < share;
      if (!refuses || random.nextInt(10) == 0) {
        process.execute(task);
      }
      if (refuses) {
        host.count("task refused");
        throw new OutOfMemoryError("unable to create native thread");
      }
    };
    Executor reserve =
        task -> host.after(random.nextLong(maxReserveNanos), () -> process.execute(task));
    return new RetryingExecutor(threads, reserve, this);
  }

  @Override
  public boolean isCallbackThread() {
    return true;
  }

  @Override
  public void close() {
    isClosed = true;
  }

  @Override
  public String toString() {
    return process.toString();
  }
}
