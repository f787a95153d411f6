// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.Applied;
import io.quorate.Entry;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.concurrent.RequestFuture;
import io.quorate.structures.lease.LeaseExpirer;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.NodeGroup;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** A session and the state machine on one thread, in virtual time, with a lease of a second. */
final class VirtualProcess implements Group, Scheduler {
  static final Duration LEASE = Duration.ofSeconds(1);
  static final LockName LOCK = new LockName(false, "a");

  /** The commands whose proposal has ended with an unknown outcome. None was applied. */
  final List<Command> delayed = new ArrayList<>();

  final Session session;
  final Structures structures;

  Predicate<Command> isDelayed = command -> false;

  /** The commands that wait in a queue for {@link #queueTime} before they are applied. */
  Predicate<Command> isQueued = command -> false;

  Duration queueTime = LEASE.multipliedBy(3);

  BooleanSupplier isLibraryThread = () -> false;

  /** Whether other users take all the room for watches. */
  boolean refusesWatches;

  RuntimeException refusal = new OverloadedException("no room for watches");

  /** Time between the application of a command and its answer. */
  Duration latency = Duration.ZERO;

  Duration readLatency = Duration.ZERO;
  int mostOpenReads;
  int reads;

  /** Returns the failure of a read, or null. */
  Function<Question, RuntimeException> readFailure = question -> null;

  /** The version of the group. */
  int version = StructuresMachine.VERSION;

  /** By how much the wall clocks are ahead. The time of entries never goes back. */
  Duration clockError = Duration.ZERO;

  boolean isLeader = true;

  /** Until this time, the commands of the server wait, and those of the session fail. */
  private long outageEndsAt;

  /** The commands that were applied. */
  final List<Command> log = new ArrayList<>();

  int watchesBegun;

  /** Whether watches end at their timeouts. */
  boolean endsWatches;

  /** Runs before a task is given to the timer, and may throw. */
  Runnable beforeSchedule = () -> {};

  Runnable beforeLoss = () -> {};

  /** Nanoseconds for which a callback waits for its thread, and the answer of a watch travels. */
  LongSupplier callbackDelay = () -> 0;

  LongSupplier watchDelay;

  final LeaseExpirer expirer = new LeaseExpirer(new ServerTimer());
  final StructuresMachine machine = new StructuresMachine(null, expirer);
  private Instant time = Instant.EPOCH;
  private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();
  private final List<Runnable> watches = new ArrayList<>();
  private long now;
  private int openReads;

  VirtualProcess() {
    session = new Session(this, this, LEASE);
    structures = new Structures(session, null);
    expirer.start(new LeaseExpirer.Server(this::proposeExpiry, () -> isLeader));
  }

  /** The timer of the server. Its tasks may run twice, which the expirer ignores. */
  private final class ServerTimer implements Ticker {
    @Override
    public long nanos() {
      return now;
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
      ServerTask marked = task::run;
      VirtualProcess.this.schedule(marked, delayNanos);
    }
  }

  private interface ServerTask extends Runnable {}

  void advance(Duration duration) {
    long end = now + duration.toNanos();
    while (!timers.isEmpty() && timers.firstKey() <= end) {
      now = Math.max(now, timers.firstKey());
      timers.pollFirstEntry().getValue().forEach(Runnable::run);
    }
    now = Math.max(now, end);
    fireTimers();
  }

  /**
   * Lets time pass in which the process runs nothing. The server then ends the leases that are
   * over.
   */
  void pause(Duration duration) {
    now += duration.toNanos();
    timers.headMap(now, true).values().stream()
        .flatMap(List::stream)
        .filter(ServerTask.class::isInstance)
        .toList()
        .forEach(Runnable::run);
  }

  int openWatches() {
    return watches.size();
  }

  void outage(Duration duration) {
    outageEndsAt = now + duration.toNanos();
    advance(duration);
  }

  Result apply(Command command) {
    fireTimers();
    Result result = machine.apply(new Entry<>(1, 1, time(), command, version));
    log.add(command);
    fireTimers();
    return result;
  }

  byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  void restore(byte[] snapshot) throws IOException {
    machine.restore(new ByteArrayInputStream(snapshot));
    fireTimers();
  }

  /** Forgets all that is not in the replicated state, as a restart of the servers does. */
  void restoreSnapshot() throws IOException {
    restore(snapshot());
  }

  /** Returns whether the state has a holder. It also answers after the close. */
  boolean isTaken(LockName lock) {
    return machine.answer(new Question.Holder(lock)).isYes();
  }

  @Override
  public CompletableFuture<Applied<Result>> propose(Command command) {
    if (now < outageEndsAt || isDelayed.test(command)) {
      delayed.add(command);
      return CompletableFuture.failedFuture(new OutcomeUnknownException("no answer"));
    }
    if (isQueued.test(command)) {
      CompletableFuture<Applied<Result>> late = new CompletableFuture<>();
      schedule(() -> late.complete(new Applied<>(apply(command), 1, 1)), queueTime.toNanos());
      return late;
    }
    Applied<Result> applied = new Applied<>(apply(command), 1, 1);
    if (latency.isZero()) {
      return CompletableFuture.completedFuture(applied);
    }
    CompletableFuture<Applied<Result>> answer = new CompletableFuture<>();
    schedule(() -> answer.complete(applied), latency.toNanos());
    return answer;
  }

  @Override
  public CompletableFuture<Result> read(Question question) {
    reads++;
    RuntimeException failure = readFailure.apply(question);
    if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    Result result = machine.answer(question);
    if (readLatency.isZero()) {
      return CompletableFuture.completedFuture(result);
    }
    CompletableFuture<Result> answer = new CompletableFuture<>();
    mostOpenReads = Math.max(mostOpenReads, ++openReads);
    schedule(
        () -> {
          openReads--;
          answer.complete(result);
        },
        readLatency.toNanos());
    return answer;
  }

  @Override
  public CompletableFuture<Optional<Result>> watch(Question.Watch watch, Duration timeout) {
    watchesBegun++;
    if (refusesWatches) {
      return CompletableFuture.failedFuture(refusal);
    }
    CompletableFuture<Optional<Result>> change = new CompletableFuture<>();
    Runnable look =
        () -> machine.answerIfChanged(watch).ifPresent(now -> change.complete(Optional.of(now)));
    watches.add(look);
    var _ = change.whenComplete((_, failure) -> watches.remove(look));
    look.run();
    if (endsWatches) {
      schedule(() -> change.complete(Optional.empty()), timeout.toNanos());
    }
    return watchDelay == null
        ? change
        : change.thenApplyAsync(same -> same, task -> schedule(task, watchDelay.getAsLong()));
  }

  @Override
  public CompletableFuture<?> neverCompleted() {
    return new RequestFuture<>(() -> isLibraryThread.getAsBoolean());
  }

  @Override
  public int maxListeners() {
    return NodeGroup.MAX_LISTENERS;
  }

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public void schedule(Runnable task, long delayNanos) {
    beforeSchedule.run();
    timers.computeIfAbsent(now + delayNanos, time -> new ArrayList<>()).add(task);
  }

  @Override
  public long wallOffsetNanos() {
    return clockError.toNanos();
  }

  @Override
  public Executor callbacks() {
    return task -> schedule(task, callbackDelay.getAsLong());
  }

  @Override
  public Executor leaseCallbacks() {
    return callbacks();
  }

  @Override
  public Executor losses() {
    beforeLoss.run();
    return callbacks();
  }

  @Override
  public boolean isCallbackThread() {
    return false;
  }

  @Override
  public void close() {}

  /** The server is near the log, so the delays of the session do not concern it. */
  private CompletableFuture<?> proposeExpiry(Command command) {
    return now < outageEndsAt
        ? CompletableFuture.supplyAsync(
            () -> apply(command), task -> schedule(task, outageEndsAt - now))
        : CompletableFuture.completedFuture(apply(command));
  }

  private void fireTimers() {
    machine.onTime(time());
    List.copyOf(watches).forEach(Runnable::run);
  }

  private Instant time() {
    Instant clock = Instant.EPOCH.plusNanos(now).plus(clockError);
    time = clock.isAfter(time) ? clock : time;
    return time;
  }
}
