// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.NodeStoppedException;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Scope;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.request.WriteTerms;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The keeper of one registered entry. Safe for use by any thread.
 *
 * <p>The entry hangs on a claim of its own. So the end of that claim removes the entry exactly if
 * nobody else has written it since, and the servers refuse a write that arrives after the close.
 *
 * <p>One round runs at a time: it gets a claim if there is none, reads the key, and writes if the
 * key is absent or has not yet had the newest value. The write demands the state that was read, so
 * that a late one cannot undo a later update. Rounds run only after an update, after the loss of
 * the claim, and when the {@link RemovalWatcher} asks for one.
 */
public final class RegisteredEntry implements Scope.Activity {
  /** Longest time for which a close waits for the removal of the entry. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  private final RegistrationContext context;
  private final Scope scope;
  private final MapKey key;
  private final Runnable round = this::beginRound;
  private final Runnable roundSoon;
  private final Runnable doubtSoon;

  /** Only the timer uses this field. */
  private CompletableFuture<Boolean> lastRound = CompletableFuture.completedFuture(true);

  // Guarded by this.
  private Bytes value;

  /** The number of the newest value, and that of the last one that was written. */
  private long wanted = 1;

  private long written;

  /** The futures that callers wait for, by the numbers of their values. */
  private final NavigableMap<Long, CompletableFuture<Void>> waits = new TreeMap<>();

  /** The number of the last value that a round has tried. All later values share one future. */
  private long tried;

  /** How often the entry may have gone, and how many of these doubts a round has cleared. */
  private long doubts;

  private long clearedDoubts;
  private boolean isTicking;
  private @Nullable Acquisition claim;

  /** Ends the watch of the key. Null before the first write, and after the end. */
  private @Nullable Runnable unfollow;

  /** Why the registration has ended, or null. */
  private @Nullable RuntimeException end;

  private RegisteredEntry(RegistrationContext context, MapKey key, Bytes value) {
    this.context = context;
    this.scope = context.scope;
    this.key = key;
    this.value = value;
    this.roundSoon = scope.scheduler().trigger(round);
    this.doubtSoon = scope.scheduler().trigger(this::doubt);
  }

  public static RegisteredEntry start(RegistrationContext context, MapKey key, Bytes value) {
    RegisteredEntry entry = new RegisteredEntry(context, key, value);
    if (!context.scope.register(entry)) {
      throw Failures.closed();
    }
    entry.doubtSoon.run();
    return entry;
  }

  public synchronized CompletableFuture<Void> update(Bytes next) {
    value = next;
    wanted = tried + 1;
    return whenWritten();
  }

  public synchronized CompletableFuture<Void> whenWritten() {
    CompletableFuture<Void> future = scope.newWait();
    if (end != null) {
      future.completeExceptionally(end);
    } else if (written == wanted) {
      future.complete(null);
    } else {
      if (!waits.containsKey(wanted)) {
        tickLater();
        scope.scheduler().schedule(round, 0);
      }
      return waits.computeIfAbsent(wanted, first -> future).copy();
    }
    return future;
  }

  public void close() {
    CompletableFuture<?> removed = endWith(new IllegalStateException("the registration is closed"));
    if (!scope.scheduler().isCallbackThread()) {
      scope.awaitBriefly(removed, CLOSE_TIMEOUT);
    }
  }

  @Override
  public CompletableFuture<?> stop() {
    var _ = endWith(Failures.closed()); // The shutdown waits for all removals.
    return CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<?> endWith(RuntimeException reason) {
    Acquisition last;
    Runnable endWatch;
    synchronized (this) {
      end = end == null ? reason : end;
      last = claim;
      endWatch = unfollow;
      unfollow = null;
    }
    if (endWatch != null) {
      endWatch.run();
    }
    CompletableFuture<?> removed =
        last == null ? CompletableFuture.completedFuture(null) : last.abandon();
    scope.unregister(this);
    tell(Long.MAX_VALUE, reason);
    return removed;
  }

  /** Begins a round, and repeats it until one that has begun after this call succeeds. */
  private void doubt() {
    synchronized (this) {
      doubts++;
      tickLater();
    }
    beginRound();
  }

  private synchronized boolean isSettled() {
    return written == wanted && clearedDoubts == doubts;
  }

  /**
   * Starts the timer that makes up for rounds which were refused, or which a full heap has lost.
   */
  private synchronized void tickLater() {
    if (!isTicking) {
      scope.scheduler().repeat(round, tickNanos(), this::nextTickNanos);
      isTicking = true;
    }
  }

  private synchronized long nextTickNanos() {
    isTicking = end == null && !isSettled();
    return isTicking ? tickNanos() : Ticker.STOP;
  }

  private long tickNanos() {
    return Math.min(context.keeper.length().toNanos() / 4, Scheduler.MAX_DELAY_NANOS);
  }

  private void beginRound() {
    long number;
    long doubt;
    synchronized (this) {
      if (!lastRound.isDone() || end != null || isSettled()) {
        return;
      }
      doubt = doubts;
      number = wanted;
    }
    lastRound = Failures.attempt(() -> lease().thenCompose(this::checkInTurn));
    CompletableFuture<?> _ = lastRound.whenComplete(
        (isDone, failure) -> endRound(number, doubt, failure == null && isDone, failure));
  }

  private synchronized CompletableFuture<Lease> lease() {
    if (end != null) {
      return CompletableFuture.failedFuture(end);
    }
    if (claim == null || hasEnded(claim.result)) {
      claim = context.newClaim();
      CompletableFuture<?> _ = claim
          .result
          .thenCompose(granted -> context.keeper.keepAsRegistration(granted.orElseThrow()))
          .thenRun(doubtSoon);
    }
    return claim.result.thenApply(Optional::orElseThrow);
  }

  private boolean hasEnded(CompletableFuture<Optional<Lease>> grant) {
    return grant.isDone()
        && (grant.isCompletedExceptionally()
            || Waits.join(grant).filter(context.keeper::keepOrLose).isEmpty());
  }

  private CompletableFuture<Boolean> checkInTurn(Lease lease) {
    CompletableFuture<Lease> turn = new CompletableFuture<>();
    CompletableFuture<Boolean> checked = turn.thenCompose(this::check);
    context.checks.submit(() -> {
      turn.complete(lease);
      return checked;
    });
    return checked;
  }

  /** Completes with false if a write was needed, and has not taken place. */
  private CompletableFuture<Boolean> check(Lease lease) {
    boolean overwrites;
    synchronized (this) {
      overwrites = written < wanted;
    }
    Question question = overwrites ? new Question.Lookup(key) : new Question.Contains(key);
    return scope.group().read(question).thenCompose(seen -> {
      if (!seen.isYes()) {
        return write(lease, Condition.ABSENT);
      }
      return overwrites
          ? write(lease, Condition.hasVersion(seen.number()))
          : CompletableFuture.completedFuture(true);
    });
  }

  private CompletableFuture<Boolean> write(Lease lease, Condition condition) {
    long number;
    Command write;
    synchronized (this) {
      if (end != null) {
        return CompletableFuture.failedFuture(end);
      }
      number = wanted;
      tried = wanted;
      write = new WriteTerms(Command.NO_FENCE, 0, lease.fence)
          .write(key, condition, value, /* returnsPrevious= */ false);
    }
    return scope.group().propose(write).thenApply(applied -> {
      Result result = applied.result();
      if (result.status() == Result.Status.STALE_FENCE) {
        context.keeper.forget(lease);
        return false;
      }
      if (Failures.requireAccepted(result).isYes()) {
        synchronized (this) {
          if (unfollow == null && end == null) {
            unfollow = context.removals.follow(key, this::doubt);
          }
          written = number;
        }
        tell(number, null);
      }
      return result.isYes();
    });
  }

  private void endRound(long number, long doubt, boolean isDone, @Nullable Throwable failure) {
    boolean isBehind;
    synchronized (this) {
      if (end != null) {
        return;
      }
      clearedDoubts = isDone ? Math.max(clearedDoubts, doubt) : clearedDoubts;
      isBehind = !isSettled();
    }
    RuntimeException cause = failure == null ? null : Failures.unwrap(failure);
    if (cause instanceof NodeStoppedException) {
      var _ = endWith(cause);
    } else if (cause != null && !Failures.isTransient(cause)) {
      tell(number, cause); // The next tick tries again.
    } else if (isDone && isBehind) {
      roundSoon.run();
    } else if (!isDone) {
      scope.retryLater(round);
    }
    if (cause != null) {
      scope.warn("Cannot confirm the registration of " + key, cause);
    }
  }

  /** Completes the futures up to a number, on threads where their stages may block. */
  private void tell(long upTo, @Nullable RuntimeException failure) {
    List<CompletableFuture<Void>> due;
    synchronized (this) {
      Map<Long, CompletableFuture<Void>> head = waits.headMap(upTo, true);
      due = List.copyOf(head.values());
      head.clear();
    }
    for (CompletableFuture<Void> future : due) {
      scope.scheduler().leaseCallbacks().execute(() -> {
        if (failure == null) {
          future.complete(null);
        } else {
          future.completeExceptionally(failure);
        }
      });
    }
  }
}
