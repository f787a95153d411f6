// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.NodeStoppedException;
import io.quorate.concurrent.Waits;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.Lease;
import io.quorate.structures.lease.Shutdown;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Scope;
import io.quorate.structures.session.Session;
import io.quorate.text.SafeLogger;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A participant in a {@link LeaderElection}. Safe for use by any thread. */
public final class Candidate implements AutoCloseable {
  private static final SafeLogger LOG = SafeLogger.queued(Candidate.class);
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Session session;
  private final Acquisition.Wish wish;
  private final LeaderElection.Service service;
  private final Scope.Activity activity = this::resign;
  private final Object monitor = new Object();

  private boolean isClosed;
  private @Nullable Acquisition acquisition;

  /** Completes when the next leadership begins, or the candidate is closed. */
  private CompletableFuture<Void> news = new CompletableFuture<>();

  /** The present or the last leadership. The next begins only after its service has stopped. */
  private @Nullable Term term;

  private static final class Term {
    final Lease lease;
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    final CompletableFuture<Void> released = new CompletableFuture<>();

    /** The thread that is in {@code Service.start}. */
    @Nullable
    Thread starter;

    /** The thread that closes the service. */
    @Nullable
    Thread stopper;

    boolean hasStopped;

    Term(Lease lease) {
      this.lease = lease;
    }
  }

  private Candidate(Session session, Acquisition.Wish wish, LeaderElection.Service service) {
    this.session = session;
    this.wish = wish;
    this.service = service;
  }

  static Candidate start(Session session, Acquisition.Wish wish, LeaderElection.Service service) {
    Candidate candidate = new Candidate(session, wish, service);
    if (!session.scope().register(candidate.activity)) {
      throw Failures.closed();
    }
    candidate.campaign();
    return candidate;
  }

  /** Returns whether this candidate leads and trusts its lease, without a request. */
  public boolean isLeader() {
    return getFence() != FencedLock.INVALID_FENCE;
  }

  /** Returns the fencing token if this candidate leads, or {@link FencedLock#INVALID_FENCE}. */
  public long getFence() {
    synchronized (monitor) {
      return term != null && !term.ended.isDone() && session.keeper().keepOrLose(term.lease)
          ? term.lease.fence()
          : FencedLock.INVALID_FENCE;
    }
  }

  /**
   * Waits until this candidate leads.
   *
   * @return false if the time has passed or the candidate is closed
   */
  public boolean awaitLeadership(long time, TimeUnit unit) throws InterruptedException {
    long nanos = Math.max(0, requireNonNull(unit, "unit").toNanos(time));
    session.requireUserThread();
    long start = System.nanoTime();
    session.scheduler().beginWait();
    try {
      while (true) {
        long left = nanos - (System.nanoTime() - start);
        CompletableFuture<Void> next;
        synchronized (monitor) {
          boolean isLeader = isLeader();
          if (isLeader || isClosed || left <= 0) {
            return isLeader;
          }
          next = news;
        }
        var _ = Waits.await(next, left);
      }
    } finally {
      session.scheduler().endWait();
    }
  }

  /**
   * Leaves the election. A leader first stops its service, and then passes the leadership on. This
   * method waits up to ten seconds for that, unless a callback calls it. If the service has not
   * stopped by then, the leadership passes on when its lease has run out. A service whose
   * {@code close} throws counts as stopped.
   */
  @Override
  public void close() {
    CompletableFuture<?> resigned = resign();
    if (!session.scheduler().isCallbackThread()) {
      session.scope().awaitBriefly(resigned, Shutdown.GRACE);
    }
  }

  /** Leaves the election without blocking. Completes when the leadership has been passed on. */
  CompletableFuture<?> resign() {
    Acquisition open;
    Term last;
    synchronized (monitor) {
      isClosed = true;
      announce();
      open = acquisition;
      last = term;
      acquisition = null;
    }
    CompletableFuture<?> left = CompletableFuture.completedFuture(null);
    if (open != null) {
      left = open.abandon();
    } else if (last != null) {
      end(last);
      left = last.released;
    }
    return left.whenComplete((done, failure) -> session.scope().unregister(activity));
  }

  private void announce() {
    news.complete(null);
    news = new CompletableFuture<>();
  }

  private void campaign() {
    Acquisition started;
    synchronized (monitor) {
      if (isClosed) {
        return;
      }
      started = Acquisition.start(session.acquisitions(), wish);
      acquisition = started;
    }
    CompletableFuture<?> _ = started.result.whenComplete((granted, failure) -> {
      if (failure != null && started.isEnded()) {
        var _ = resign();
      } else {
        decided(granted, failure);
      }
    });
  }

  private void decided(Optional<Lease> granted, @Nullable Throwable failure) {
    Term begun;
    synchronized (monitor) {
      if (isClosed) {
        return;
      }
      acquisition = null;
      if (failure != null) {
        failed(failure);
        return;
      }
      begun = new Term(granted.orElseThrow());
      term = begun;
      announce();
    }
    CompletableFuture<?> _ = session.keeper().whenLost(begun.lease).thenRun(() -> end(begun));
    session.scheduler().leaseCallbacks().execute(() -> lead(begun));
  }

  private void failed(Throwable failure) {
    if (!session.scope().isClosing()
        && !(Failures.unwrap(failure) instanceof NodeStoppedException)) {
      session.scope().warn(wish.label() + " cannot join " + wish.lock(), failure);
      session.scheduler().schedule(this::campaign, PAUSE_NANOS);
    }
  }

  private void end(Term ending) {
    synchronized (monitor) {
      if (ending.ended.complete(null)) {
        session.scheduler().schedule(() -> giveUpOn(ending), Shutdown.GRACE.toNanos());
      }
      if (ending.starter != null) {
        ending.starter.interrupt();
      }
    }
  }

  /**
   * Stops renewing the lease of a service that still runs, or nobody could ever lead again. Nothing
   * releases that lease, because a service may return from an interrupt without having stopped.
   */
  private void giveUpOn(Term ended) {
    synchronized (monitor) {
      if (ended.hasStopped) {
        return;
      }
      session.keeper().letExpire(ended.lease, "its service does not stop");
      Thread stuck = ended.starter != null ? ended.starter : ended.stopper;
      if (stuck != null) {
        stuck.interrupt();
      }
    }
    LOG.warn("The service of {} does not stop, so its lease runs out", wish.lock());
    ended.released.complete(null);
  }

  private void lead(Term begun) {
    AutoCloseable running = startService(begun);
    if (running == null) {
      end(begun);
      release(begun, PAUSE_NANOS);
      return;
    }
    AtomicBoolean isStopping = new AtomicBoolean();
    Runnable stop = () -> {
      if (!isStopping.getAndSet(true)) {
        stopService(begun, running);
      }
    };
    // Only a loss may use the thread that is reserved for losses.
    Scheduler scheduler = session.scheduler();
    var _ = begun.ended.thenRunAsync(stop, scheduler.leaseCallbacks());
    var _ = begun.ended.runAfterBothAsync(
        session.keeper().whenLost(begun.lease), stop, scheduler.losses());
  }

  /** Returns null if the service does not run. */
  private @Nullable AutoCloseable startService(Term begun) {
    synchronized (monitor) {
      if (!isLeader()) {
        return null;
      }
      begun.starter = Thread.currentThread();
    }
    try {
      return requireNonNull(service.start(begun.lease.fence()), "the service has returned null");
    } catch (Throwable e) {
      if (!begun.ended.isDone()) {
        LOG.warn("The service of {} has failed, so {} resigns", wish.lock(), wish.label(), e);
      }
      return null;
    } finally {
      synchronized (monitor) {
        begun.starter = null;
        var _ = Thread.interrupted();
      }
    }
  }

  private void stopService(Term ended, AutoCloseable running) {
    synchronized (monitor) {
      ended.stopper = Thread.currentThread();
    }
    try {
      running.close();
    } catch (Throwable e) {
      LOG.warn("The service of {} has failed to stop", wish.lock(), e);
    }
    synchronized (monitor) {
      ended.stopper = null;
      var _ = Thread.interrupted();
    }
    release(ended, 0);
  }

  private void release(Term ended, long pauseNanos) {
    synchronized (monitor) {
      ended.hasStopped = true;
    }
    CompletableFuture<?> _ = session
        .keeper()
        .release(ended.lease)
        .whenComplete((wasHeld, failure) -> {
          ended.released.complete(null);
          session.scheduler().schedule(this::campaign, pauseNanos);
        });
  }
}
