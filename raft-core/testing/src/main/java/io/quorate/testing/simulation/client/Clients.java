// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.Applied;
import io.quorate.CommandFailedException;
import io.quorate.Leadership;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.StateMachine;
import io.quorate.testing.Workload;
import io.quorate.testing.history.SequentialModel;
import io.quorate.testing.invariant.ClientHistory;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.testing.simulation.machine.RefusedCommandException;
import io.quorate.testing.simulation.oracle.FirstViolation;
import io.quorate.testing.simulation.oracle.Oracle;
import io.quorate.testing.simulation.plan.Freshness;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.time.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Clients that propose commands and read. They remember all answers. */
public final class Clients<C, R, S extends StateMachine<C, R>> {
  /** Number of commands in a row that {@code validate} may refuse after the first phase. */
  private static final int MAX_REFUSALS = 1000;

  private final Run run;
  private final VirtualTime time;
  private final Workload<C, R, S> workload;
  private final Predicate<Incarnation<C, R, S>> acceptsAll;
  private final Supplier<List<Incarnation<C, R, S>>> deposedLeaders;
  private final OpenRequests requests;
  private final Oracle oracle;
  private final FirstViolation violations;
  private final Tally tally;
  private final ClientHistory history;
  private final FeedReader<C, R, S> feed;
  private final KeyedClients<C, R, S> keyed;
  private final Watches<C, R, S> watches;
  public final SenderOrderTracker<C> senders;

  /** The history is checked, and gets no more requests. */
  private boolean hasHistoryEnded;

  private long commands;
  private @Nullable Applied<R> newest;

  public Clients(
      Run run,
      Workload<C, R, S> workload,
      OpenRequests requests,
      Predicate<Incarnation<C, R, S>> acceptsAll,
      Supplier<List<Incarnation<C, R, S>>> deposedLeaders) {
    this.run = run;
    this.feed = new FeedReader<>(run, requests);
    this.senders = new SenderOrderTracker<>(run.oracle(), workload.codec());
    this.keyed = new KeyedClients<>(run, workload, requests, senders, Proposed::new);
    this.watches = new Watches<>(
        run,
        requests,
        (incarnation, seed) -> new Reading(incarnation, Freshness.LINEARIZABLE, seed));
    this.time = run.time();
    this.oracle = run.oracle();
    this.violations = run.violations();
    this.tally = run.tally();
    this.workload = workload;
    this.acceptsAll = acceptsAll;
    this.deposedLeaders = deposedLeaders;
    this.requests = requests;
    this.history = new ClientHistory(oracle.commands(), oracle.failures());
  }

  public Run run() {
    return run;
  }

  public FeedReader<C, R, S> feed() {
    return feed;
  }

  public KeyedClients<C, R, S> keyed() {
    return keyed;
  }

  public Watches<C, R, S> watches() {
    return watches;
  }

  /**
   * Prepares for a repair that may lose the commands after this index. The history ends here,
   * because no model explains such a loss. All requests must have ended.
   */
  public void beginAnew(long kept) {
    checkHistory();
    oracle.continueAfter(kept);
    keyed.beginAnew();
    newest = null;
  }

  /** Returns the open requests to all servers, including those of operators. */
  public OpenRequests requests() {
    return requests;
  }

  /** Proposes a command that is drawn from a seed. */
  public CompletableFuture<Applied<R>> propose(Incarnation<C, R, S> incarnation, long seed) {
    return propose(incarnation, seed, 0);
  }

  /** Proposes a command that only servers of this release or a later one can apply. */
  public CompletableFuture<Applied<R>> propose(
      Incarnation<C, R, S> incarnation, long seed, int release) {
    return propose(incarnation, seed, release, incarnation.node()::propose);
  }

  /** Proposes a command that only the leader of one term may append to the log. */
  public CompletableFuture<Applied<R>> propose(
      Incarnation<C, R, S> incarnation, Leadership<NumberedCommand<C>, R> leadership, long seed) {
    return propose(incarnation, seed, 0, command -> {
      oracle.fenced().proposed(command.number(), leadership.fence());
      return leadership.propose(command);
    });
  }

  /**
   * Proposes a command. The drills of the second phase need one that enters the log, so there the
   * client draws further commands until {@code validate} accepts one.
   */
  private CompletableFuture<Applied<R>> propose(
      Incarnation<C, R, S> incarnation,
      long seed,
      int release,
      Function<NumberedCommand<C>, CompletableFuture<Applied<R>>> proposer) {
    CompletableFuture<Applied<R>> future = proposeOnce(incarnation, seed, release, proposer);
    int refusals = 0;
    while (time.now() >= run.settings().chaosNanos()
        && refusalOf(future) instanceof RefusedCommandException refusal) {
      if (++refusals == MAX_REFUSALS) {
        violations.report(new InvariantViolation(
            Property.COMMIT_AFTER_HEALING,
            MAX_REFUSALS + " commands in a row were refused: " + refusal.getMessage()));
        break;
      }
      future = proposeOnce(incarnation, seed * MAX_REFUSALS + refusals, release, proposer);
    }
    return future;
  }

  private CompletableFuture<Applied<R>> proposeOnce(
      Incarnation<C, R, S> incarnation,
      long seed,
      int release,
      Function<NumberedCommand<C>, CompletableFuture<Applied<R>>> proposer) {
    Proposed proposed = new Proposed(seed);
    senders.onProposed(incarnation, proposed.number, proposed.command);
    CompletableFuture<Applied<R>> future =
        proposer.apply(new NumberedCommand<>(proposed.number, release, proposed.command));
    if (refusalOf(future) instanceof IllegalArgumentException) { // It is too large.
      if (acceptsAll.test(incarnation)) {
        throw new IllegalStateException("command " + proposed.command
            + " of the workload has more than " + Settings.MAX_COMMAND_BYTES + " bytes");
      }
      tally.outcome("too large for this server");
      oracle.commands().refused(proposed.number, "too large");
      proposed.hadNoEffect();
      return future;
    }
    requests.track("command " + proposed.number, incarnation, future);
    CompletableFuture<?> _ = future.whenComplete((applied, failure) -> {
      // A dead process sends no answer to its client.
      if (incarnation.workers().areAlive()) {
        proposed.ended(applied, failure);
      }
    });
    return future;
  }

  /** Proposes a command through a remote client. */
  public void propose(RemoteClient<C, R> client, long seed) {
    Proposed proposed = new Proposed(seed);
    senders.onProposed(client, proposed.number, proposed.command);
    CompletableFuture<Applied<R>> future =
        client.propose(new NumberedCommand<>(proposed.number, 0, proposed.command));
    requests.track("remote command " + proposed.number, future);
    CompletableFuture<?> _ = future.whenComplete(proposed::ended);
  }

  /** A command that is drawn from a seed, and its place in the history. */
  public final class Proposed {
    public final long number = ++commands;
    final C command;
    private final ClientHistory.@Nullable Request handle;

    Proposed(long seed) {
      this(number -> workload.command(new SplittableRandom(seed), number));
    }

    /** Creates a command with a function that gets its number. */
    public Proposed(LongFunction<C> drawn) {
      command = drawn.apply(number);
      Workload.Call call = workload.call(command);
      handle = call == null || hasHistoryEnded
          ? null
          : history.command(time.now(), number, call.key(), call.input());
    }

    public void ended(Applied<R> applied, @Nullable Throwable failure) {
      violations.check(() -> {
        if (failure != null) {
          refused(this, failure);
          return;
        }
        acknowledged(number, applied);
        if (handle != null) {
          history.ok(time.now(), handle, workload.answer(command, applied.result()));
        }
      });
    }

    void hadNoEffect() {
      if (handle != null) {
        history.fail(time.now(), handle);
      }
    }
  }

  /** Returns the exception for which a command has been refused, or null if there is none. */
  public static @Nullable Throwable refusalOf(CompletableFuture<?> command) {
    return command.isCompletedExceptionally()
            && command.handle((_, failure) -> failure).join() instanceof CommandFailedException e
        ? e.getCause()
        : null;
  }

  private void acknowledged(long number, Applied<R> applied) {
    tally.outcome("acknowledged");
    newest = newest == null || applied.index() > newest.index() ? applied : newest;
    oracle.commands().acknowledged(number, applied.index());
    oracle.failures().acknowledged(number);
    oracle.reads().acknowledged(applied.index());
    readFromDeposed(number);
  }

  /**
   * Reads from all former leaders that do not know that they are deposed.
   *
   * <p>A client that knows a new write may ask any server next. If a former leader can return older
   * data at all, it does so at this moment.
   */
  private void readFromDeposed(long number) {
    for (Incarnation<C, R, S> deposed : deposedLeaders.get()) {
      var _ = read(deposed, Freshness.LINEARIZABLE, number);
      var _ = read(deposed, Freshness.LEASE, number);
    }
  }

  private void refused(Proposed proposed, Throwable failure) {
    tally.outcome(failure.getClass().getSimpleName());
    if (failure instanceof CommandFailedException) {
      oracle.failures().failed(proposed.number);
      proposed.hadNoEffect();
      return;
    }
    if (!(failure instanceof RaftException refusal)) {
      throw new InvariantViolation(
          Property.FUTURES, "command " + proposed.number + " ended with " + failure);
    }
    if (refusal instanceof OverloadedException && refusal.toString().contains("its backlog")) {
      tally.outcome("refused for a backlog");
    }
    if (!refusal.mayHaveApplied()) {
      oracle.commands().refused(proposed.number, refusal.toString());
      proposed.hadNoEffect();
    }
  }

  /** Proposes many commands at once. Returns whether the server rejected some of them. */
  public boolean overload(Incarnation<C, R, S> incarnation, int count) {
    boolean rejected = false;
    for (int i = 0; i < count; i++) {
      CompletableFuture<?> future = propose(incarnation, i);
      rejected |= future.isCompletedExceptionally()
          && future.handle((_, failure) -> failure).join() instanceof OverloadedException;
    }
    return rejected;
  }

  /** Reads many times at once, with every consistency. */
  public void readMany(Incarnation<C, R, S> incarnation, int reads, long seed) {
    Freshness[] all = Freshness.values();
    for (int i = 0; i < reads; i++) {
      var _ = read(incarnation, all[i % all.length], seed + i);
    }
  }

  /** Returns an executor that is slow for every fourth task, until the chaos ends. */
  private Executor executor(Incarnation<C, R, S> incarnation, long seed) {
    SplittableRandom random = new SplittableRandom(~seed);
    Settings settings = run.settings();
    long delay = random.nextInt(4) == 0 ? random.nextLong(2 * settings.electionNanos()) : 0;
    return task -> time.at(
        Math.max(time.now(), Math.min(time.now() + delay, settings.chaosNanos())),
        () -> incarnation.workers().runAside(task));
  }

  /** Sends a query that is drawn from a seed. */
  public CompletableFuture<?> read(
      Incarnation<C, R, S> incarnation, Freshness freshness, long seed) {
    Reading reading = new Reading(incarnation, freshness, seed);
    ReadConsistency consistency = consistency(freshness, reading.floor);
    CompletableFuture<Object> future = run.settings().has(RunFeature.READS_ON_EXECUTOR)
        ? incarnation
            .node()
            .readOn(
                executor(incarnation, seed),
                reading::answerOnExecutor,
                consistency,
                Duration.ofMillis(run.settings().requestMillis()))
        : incarnation.node().read(reading::answer, consistency);
    requests.track(freshness + " read", incarnation, future);
    CompletableFuture<?> _ = future.whenComplete((answer, failure) -> {
      if (incarnation.workers().areAlive()) {
        tally.outcome(failure == null ? "read" : "read: " + failure.getClass().getSimpleName());
        reading.ended(failure == null, answer);
      }
    });
    return future;
  }

  /** A query that is drawn from a seed, and its place in the history. */
  final class Reading {
    private final Incarnation<C, R, S> incarnation;
    private final Freshness freshness;
    private final Workload.Query<S> query;
    private final long floor;
    private final boolean linearizable;
    private final ClientHistory.@Nullable Request handle;

    Reading(Incarnation<C, R, S> incarnation, Freshness freshness, long seed) {
      this.incarnation = incarnation;
      this.freshness = freshness;
      query = workload.query(new SplittableRandom(seed));
      floor = freshness == Freshness.LOCAL ? 0 : oracle.reads().floor();
      linearizable = freshness == Freshness.LINEARIZABLE || freshness == Freshness.LEASE;
      Workload.Call call = query.call();
      handle = call == null || !linearizable || hasHistoryEnded
          ? null
          : history.read(time.now(), -seed, call.key(), call.input());
    }

    /** Checks that the query may see the present state. Returns its last command. */
    long look() {
      incarnation.workers().onCall();
      if (incarnation.database() != null) {
        incarnation.database().requireCommitted("answered a read");
      }
      long applied = incarnation.machine().applied();
      requireFresh(applied);
      return applied;
    }

    private void requireFresh(long applied) {
      // The entry at this floor is a command, so that no other entry needs to be applied.
      if (!oracle.failures().isUndone(floor)) {
        violations.check(() -> oracle
            .reads()
            .answered(freshness + " read on " + incarnation.node().id(), floor, applied));
      }
    }

    private Object answerOnExecutor() {
      if (incarnation.database() != null) {
        requireFresh(
            incarnation.database().position().index()); // A second connection would see this.
        incarnation.database().lockForQuery();
      }
      return answer();
    }

    Object answer() {
      long applied = look();
      if (linearizable) {
        oracle.reads().acknowledged(applied);
      }
      if (handle != null) {
        handle.readAt(
            applied, incarnation.machine().firings(), incarnation.machine().newCommands());
      }
      return query.answer().apply(incarnation.machine().machine());
    }

    void ended(boolean isAnswered, @Nullable Object answer) {
      if (handle != null && isAnswered) {
        history.ok(time.now(), handle, answer);
      } else if (handle != null) {
        history.fail(time.now(), handle);
      }
    }
  }

  private ReadConsistency consistency(Freshness freshness, long floor) {
    Applied<R> known = newest;
    return switch (freshness) {
      case LINEARIZABLE -> new ReadConsistency.Linearizable();
      case LEASE -> new ReadConsistency.Lease();
      case LOCAL -> new ReadConsistency.Local();
      case AT_LEAST -> new ReadConsistency.AtLeast(floor);
      case AFTER ->
        known == null || known.index() < floor
            ? new ReadConsistency.AtLeast(floor)
            : ReadConsistency.after(known);
    };
  }

  /**
   * Checks the answers to all clients against the model of the workload, if there is one. That
   * check ends the history: later requests are not recorded, and later calls check nothing.
   */
  public void checkHistory() {
    SequentialModel<?> model = workload.model().orElse(null);
    if (model == null || hasHistoryEnded) {
      return;
    }
    hasHistoryEnded = true;
    ClientHistory.Checked checked = history.check(model);
    if (oracle.failures().undone().isEmpty()) {
      tally.history(checked.operations());
    } else {
      tally.disputedHistory(checked.leftOut(), oracle.failures().isAnyAcknowledgedUndone());
    }
  }
}
