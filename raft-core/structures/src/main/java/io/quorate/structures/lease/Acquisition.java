// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.UnavailableException;
import io.quorate.concurrent.Waits;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Poller;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Scope;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Question.ClaimState;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The way from the wish for a lock to a held lease. Only {@link #await} blocks.
 *
 * <p>Each attempt has a claim of its own. An attempt with an unknown outcome is cancelled and never
 * resumed, so a request that arrives late cannot take the lock for a caller who has left.
 */
public final class Acquisition implements Scope.Activity {
  /** Renewals of a late grant, after which it is given back so that others can have the lock. */
  private static final int MAX_RENEWALS = 2;

  /** A free lock needs a round trip, and so does leaving the queue. */
  private static final Duration ROUND_TRIP = Duration.ofSeconds(1);

  /**
   * A remote client leaves a server that is cut off within this time. With a shorter lease, the
   * timeout of the watch bounds how long that server can hide a grant.
   */
  private static final Duration SHORT_LEASE = Duration.ofSeconds(10);

  /** Completes with the lease, or empty if the lock is taken or the caller has given up. */
  public final CompletableFuture<Optional<Lease>> result = new CompletableFuture<>();

  /** Completes when the cluster has first answered that the lock is taken. */
  private final CompletableFuture<Void> queued = new CompletableFuture<>();

  private final Context context;
  private final Scope scope;
  private final LeaseKeeper keeper;
  private final Wish wish;

  private @Nullable Lease current;
  private @Nullable CompletableFuture<?> watch;
  private volatile boolean isEnded;

  /**
   * What the acquisitions of one session share.
   *
   * @param waiters another poller than that of the listeners, so that neither kind waits behind the
   *     other
   */
  public record Context(
      Scope scope, LeaseKeeper keeper, Poller waiters, Consumer<LockName> onGrant) {}

  /**
   * What the caller wants.
   *
   * @param waitNanos how long it waits for the holder, and for a cluster that is unavailable.
   *     {@link Long#MAX_VALUE} means for ever.
   * @param label the id of a candidate, or what others learn about a holder
   * @param thread the thread that will hold the lock, or null for a candidate or a handle
   * @param handleMillis the lease of a handle, or 0. A waiter always has that of its process, so
   *     one that dies cannot be granted a long lease.
   */
  public record Wish(
      LockName lock, long waitNanos, String label, @Nullable Thread thread, long handleMillis) {
    public Wish(LockName lock, boolean waits, String label, @Nullable Thread thread) {
      this(lock, waits ? Long.MAX_VALUE : 0, label, thread, 0);
    }

    /** Returns the wish for a hidden claim, on which entries of maps hang. */
    static Wish forEntries(LockName name, String label) {
      return new Wish(name, /* waitNanos= */ Long.MAX_VALUE, label, null, 0);
    }

    public boolean waits() {
      return waitNanos > 0;
    }

    public boolean waitsForEver() {
      return waitNanos == Long.MAX_VALUE;
    }
  }

  private Acquisition(Context context, Wish wish) {
    this.context = context;
    this.scope = context.scope();
    this.keeper = context.keeper();
    this.wish = wish;
  }

  public static Acquisition start(Context context, Wish wish) {
    Acquisition acquisition = new Acquisition(context, wish);
    if (!context.scope().register(acquisition)) {
      acquisition.fail(Failures.closed());
    }
    CompletableFuture<?> _ = acquisition.result.whenComplete((lease, failure) -> {
      context.scope().unregister(acquisition);
      if (failure == null && lease.isPresent()) {
        context.onGrant().accept(wish.lock());
      }
    });
    acquisition.attempt();
    return acquisition;
  }

  Wish wish() {
    return wish;
  }

  boolean isQueued() {
    return queued.isDone();
  }

  /** Returns whether the {@link ShutdownWaitLimit} has ended the wait. */
  public boolean isEnded() {
    return isEnded;
  }

  /** Ends the wait as a close does, although the session goes on. */
  void end() {
    isEnded = true;
    fail(new IllegalStateException("the Structures are closed for this wait, because the"
        + " application shuts down. To let it go on, set"
        + " quorate.structures.shutdown-ends-waits=none."));
  }

  /** Waits for the lease, and gives up after this time or at an interrupt. */
  public Optional<Lease> await(long nanos) throws InterruptedException {
    scope.scheduler().beginWait();
    try {
      if (!Waits.await(result, nanos)) {
        var _ = Waits.await(CompletableFuture.anyOf(result, queued), ROUND_TRIP.toNanos() - nanos);
      }
    } catch (InterruptedException e) {
      scope.awaitBriefly(abandon(), ROUND_TRIP);
      throw e;
    } finally {
      scope.scheduler().endWait();
    }
    CompletableFuture<?> left = giveUp();
    if (queued.isDone()) {
      scope.awaitBriefly(left, ROUND_TRIP);
    }
    return Failures.join(timedResult());
  }

  /** Works like {@link #await}, without blocking. */
  public CompletableFuture<Optional<Lease>> within(long nanos) {
    if (nanos != Long.MAX_VALUE) {
      giveUpAfter(nanos, ROUND_TRIP.toNanos() - nanos);
    }
    return timedResult();
  }

  /**
   * Returns the result, which is empty also if the cluster is unavailable. An outage need not show
   * as a failure here, because a timed wait also ends empty while its request is unanswered.
   */
  private CompletableFuture<Optional<Lease>> timedResult() {
    return result.exceptionallyCompose(failure -> Failures.isTransient(failure)
        ? CompletableFuture.completedFuture(Optional.empty())
        : CompletableFuture.failedFuture(failure));
  }

  private void giveUpAfter(long nanos, long extraNanos) {
    long step = Math.min(nanos, Scheduler.MAX_DELAY_NANOS);
    Runnable next = () -> {
      if (step < nanos && !result.isDone()) {
        giveUpAfter(nanos - step, extraNanos);
      } else if (extraNanos > 0 && !queued.isDone()) {
        CompletableFuture<?> _ = queued.thenCompose(_ -> giveUp());
        giveUpAfter(extraNanos, 0);
      } else {
        var _ = giveUp();
      }
    };
    scope.scheduler().schedule(next, step);
  }

  /**
   * Gives up, unless {@link #result} is complete already.
   *
   * @return completes when the claim has left the queue
   */
  public CompletableFuture<?> giveUp() {
    return result.complete(Optional.empty()) ? withdraw() : CompletableFuture.completedFuture(null);
  }

  /** Gives up, and also releases the lock if it has just been granted. */
  public CompletableFuture<?> abandon() {
    result.complete(Optional.empty());
    return withdraw();
  }

  @Override
  public CompletableFuture<?> stop() {
    fail(Failures.closed());
    return CompletableFuture.completedFuture(null);
  }

  private void attempt() {
    Lease lease;
    try {
      synchronized (this) {
        if (result.isDone()) {
          return;
        }
        lease = keeper.open(wish.lock(), wish.thread());
        current = lease;
      }
    } catch (IllegalStateException closed) {
      fail(closed);
      return;
    }
    Command request = new Command.Acquire(
        lease.id, wish.lock(), keeper.length().toMillis(), wish.waits(), wish.label());
    then(
        scope.group().propose(request).whenComplete((_, _) -> lease.requested.complete(null)),
        applied -> answered(lease, applied.result()),
        failure -> {
          if (Failures.mayHaveApplied(failure)) {
            var _ = keeper.cancel(lease);
          } else {
            keeper.forget(lease);
          }
          retryOrFail(failure, this::attempt);
        });
  }

  private void answered(Lease lease, Result answer) {
    if (answer.isYes()) {
      keeper.accept(lease);
      granted(lease, answer.number(), 0);
    } else if (answer.status() == Result.Status.QUEUED) {
      keeper.accept(lease);
      queued.complete(null);
      awaitGrant(lease);
    } else {
      keeper.forget(lease);
      var _ = Failures.requireAccepted(answer);
      attemptAgain();
    }
  }

  private void awaitGrant(Lease lease) {
    if (result.isDone()) {
      return;
    }
    Duration timeout =
        keeper.length().compareTo(SHORT_LEASE) < 0 ? keeper.length() : Poller.LONG_WAIT;
    CompletableFuture<Optional<Result>> change = context
        .waiters()
        .watch(new Question.Watch(new ClaimState(lease.id), ClaimState.WAITING), timeout);
    synchronized (this) {
      watch = change;
    }
    if (result.isDone()) {
      change.cancel(false);
    }
    then(
        change,
        state -> changed(lease, state.map(Result::number).orElse(ClaimState.WAITING)),
        failure -> retryOrFail(failure, () -> awaitGrant(lease)));
  }

  private void changed(Lease lease, long state) {
    if (state == ClaimState.WAITING) {
      awaitGrant(lease);
    } else if (state == ClaimState.ENDED) {
      keeper.forget(lease);
      attempt();
    } else {
      granted(lease, state, 0);
    }
  }

  private void granted(Lease lease, long fence, int renewals) {
    if (wish.handleMillis() > 0) {
      detach(lease, fence);
      return;
    }
    Lease.Phase phase = keeper.hold(lease, fence);
    if (phase == Lease.Phase.HELD) {
      result.complete(Optional.of(lease));
    } else if (phase != Lease.Phase.ENDED && renewals < MAX_RENEWALS) {
      // The grant took so long that the caller would lose the lock at once.
      then(
          keeper.renew(List.of(lease)),
          renewed -> granted(lease, fence, renewals + 1),
          failure -> retryOrFail(failure, () -> granted(lease, fence, renewals)));
    } else {
      giveBack(lease, keeper.length().toMillis());
    }
  }

  private void giveBack(Lease lease, long leaseMillis) {
    var _ = keeper.cancel(lease);
    retryOrFail(
        new UnavailableException(
            "the group answers too slowly for a lease of " + leaseMillis + " ms"),
        this::attempt);
  }

  /** Returns whether the caller would lose the lock at once. A tiny lease may never be met. */
  private boolean isTooOld(long sentAt) {
    return wish.handleMillis() >= LeaseShares.MIN_RENEWED_MILLIS
        && scope.scheduler().nanos() - sentAt > LeaseShares.answerNanos(wish.handleMillis());
  }

  /**
   * Gives the claim the lease of a handle. Until the caller adopts it, it can still be withdrawn.
   */
  private void detach(Lease lease, long fence) {
    if (result.isDone()) {
      return;
    }
    long sentAt = scope.scheduler().nanos();
    lease.mayBeHandle = true;
    then(
        scope
            .group()
            .propose(new Command.Detach(lease.id, fence, wish.handleMillis()))
            .thenApply(applied -> Failures.requireAccepted(applied.result())),
        answer -> {
          if (!answer.isYes()) {
            var _ = keeper.cancel(lease);
            attemptAgain();
          } else if (isTooOld(sentAt)) {
            giveBack(lease, wish.handleMillis());
          } else {
            keeper.detach(lease, fence, sentAt);
            result.complete(Optional.of(lease));
          }
        },
        failure -> {
          var _ = keeper.cancel(lease);
          retryOrFail(failure, this::attempt);
        });
  }

  private void attemptAgain() {
    if (wish.waits()) {
      scope.retryLater(this::attempt);
    } else {
      result.complete(Optional.empty());
    }
  }

  private void retryOrFail(Throwable failure, Runnable step) {
    if (result.isDone()) {
      return;
    }
    if (wish.waits() && Failures.isTransient(failure)) {
      scope.warn("Still waiting for " + wish.lock(), failure);
      scope.retryLater(step);
    } else {
      fail(failure);
    }
  }

  private void fail(Throwable failure) {
    if (result.completeExceptionally(Failures.unwrap(failure))) {
      var _ = withdraw();
    }
  }

  private CompletableFuture<?> withdraw() {
    Lease lease;
    CompletableFuture<?> change;
    synchronized (this) {
      lease = current;
      change = watch;
    }
    if (change != null) {
      change.cancel(false);
    }
    return lease == null ? CompletableFuture.completedFuture(null) : keeper.cancel(lease);
  }

  private <T> void then(CompletableFuture<T> step, Consumer<T> next, Consumer<Throwable> failed) {
    CompletableFuture<?> _ = step.whenComplete((value, failure) -> {
      try {
        if (failure == null) {
          next.accept(value);
        } else {
          failed.accept(failure);
        }
      } catch (RuntimeException e) {
        fail(e);
      }
    });
  }
}
