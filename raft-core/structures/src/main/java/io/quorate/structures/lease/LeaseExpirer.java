// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import static java.util.Comparator.comparingLong;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import io.quorate.CommandFailedException;
import io.quorate.NodeStoppedException;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LeaseObserver;
import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Counts all leases of version 2 on the monotonic clock of one server, and proposes their ends.
 *
 * <p>Every server counts, so a new leader prolongs no lease. Followers propose a little later,
 * because the leader may be a witness, or may have begun to count at its restart. One request is in
 * flight at a time. The lease of a registration gets here only when its {@link RegistrationTimers}
 * have found it over. Safe for use by any thread.
 */
public final class LeaseExpirer implements LeaseObserver {
  public static final long FOLLOWER_DELAY_NANOS = MILLISECONDS.toNanos(500);

  /** Time after which the rest of a lease is written to the log, for servers that restart. */
  static final long REPORT_NANOS = MINUTES.toNanos(1);

  private static final SafeLogger LOG = SafeLogger.queued(LeaseExpirer.class);
  private static final long RETRY_NANOS = MILLISECONDS.toNanos(50);
  private static final long NEVER = Long.MAX_VALUE;
  private static final Object NOTHING_DUE = new Object();

  /** The way to the log. */
  public record Server(
      Function<Command, CompletableFuture<?>> proposer, BooleanSupplier isLeader) {}

  private static final class Timer {
    final ClaimId id;
    long stamp;
    long endsAt;
    long reportAt;

    /** The rest of the lease according to the state, which shorter renewals do not lower. */
    long storedMillis;

    /** The end, or the next report. It changes only while the timer is not in {@code queue}. */
    long dueAt;

    Timer(ClaimId id) {
      this.id = id;
    }
  }

  private final Ticker ticker;
  private final long origin;
  private final RegistrationTimers registrations;
  private final Map<ClaimId, Timer> timers = new HashMap<>();
  private final NavigableSet<Timer> queue =
      new TreeSet<>(comparingLong((Timer timer) -> timer.dueAt).thenComparing(timer -> timer.id));

  /** Null until the node has started, and after it has stopped. */
  private @Nullable Server server;

  private double stretch = 1;
  private int batchSize = Bounds.MAX_EXPIRIES;
  private long wakeAt = NEVER;
  private boolean isProposing;

  public LeaseExpirer(Ticker ticker) {
    this.ticker = ticker;
    this.origin = ticker.nanos();
    this.registrations =
        new RegistrationTimers(this, ticker, (id, stamp) -> onRenewed(id, stamp, 0));
  }

  /** Begins to propose. A node restores its snapshot before anybody can reach it. */
  public synchronized void start(Server started) {
    server = started;
    registrations.start(started);
    wakeForFirst(0);
  }

  @Override
  public synchronized void onStart(double maxClockDrift) {
    // The limit keeps the longest lease within a long.
    stretch = Math.min(100, LeaseShares.serverStretch(maxClockDrift));
  }

  @Override
  public synchronized void onRenewed(ClaimId id, long stamp, long millis) {
    Timer timer = timers.computeIfAbsent(id, Timer::new);
    timer.stamp = stamp;
    if (millis >= timer.storedMillis) {
      timer.storedMillis = millis;
      timer.reportAt = now() + REPORT_NANOS;
    }
    plan(timer, Math.max(timer.endsAt, after(millis)));
  }

  @Override
  public synchronized void onRegistrationRenewed(ClaimId id, long stamp, long millis) {
    onEnded(id);
    registrations.onRenewed(id, stamp, stretched(millis));
  }

  @Override
  public synchronized void onShortened(ClaimId id, long millis) {
    Timer timer = timers.get(id);
    if (timer != null) {
      timer.storedMillis = Math.min(timer.storedMillis, millis);
      timer.reportAt = now() + REPORT_NANOS;
      plan(timer, Math.min(timer.endsAt, after(millis)));
    }
  }

  @Override
  public synchronized void onEnded(ClaimId id) {
    registrations.onEnded(id);
    Timer timer = timers.remove(id);
    if (timer != null) {
      queue.remove(timer);
    }
  }

  @Override
  public synchronized void onCleared() {
    registrations.onCleared();
    timers.clear();
    queue.clear();
  }

  @Override
  public synchronized long millisLeft(ClaimId id) {
    Timer timer = timers.get(id);
    return timer == null ? 0 : (timer.endsAt - now()) / 1_000_000;
  }

  private void plan(Timer timer, long endsAt) {
    queue.remove(timer);
    timer.endsAt = endsAt;
    timer.dueAt = Math.min(endsAt, timer.reportAt);
    queue.add(timer);
    wakeBy(timer.dueAt);
  }

  private void wakeForFirst(long pauseNanos) {
    if (!queue.isEmpty()) {
      long dueAt = queue.first().dueAt;
      wakeBy(dueAt > now() ? dueAt : now() + pauseNanos);
    }
  }

  private void wakeBy(long time) {
    Server running = server;
    if (running != null && !isProposing && time < wakeAt) {
      Runnable round = Failures.prepare(() -> proposeDue(running), this::endRound);
      ticker.schedule(() -> wake(time, round), Math.max(0, time - now()));
      wakeAt = time;
    }
  }

  private void wake(long plannedAt, Runnable round) {
    synchronized (this) {
      if (plannedAt != wakeAt) {
        return;
      }
      wakeAt = NEVER;
      if (isProposing) {
        return; // The end of that round plans the next one.
      }
    }
    round.run();
  }

  private CompletableFuture<?> proposeDue(Server running) {
    try {
      List<Command.Expiry> due = findDue(running.isLeader.getAsBoolean());
      return due.isEmpty()
          ? CompletableFuture.completedFuture(NOTHING_DUE)
          : running.proposer.apply(new Command.Expire(due));
    } catch (RuntimeException e) {
      LOG.error("The expiry of leases has failed", e);
      throw e;
    }
  }

  private synchronized List<Command.Expiry> findDue(boolean isLeader) {
    List<Command.Expiry> due = new ArrayList<>();
    long now = now();
    for (Timer timer : queue) {
      if (timer.dueAt > now - (isLeader ? 0 : FOLLOWER_DELAY_NANOS) || due.size() == batchSize) {
        break;
      }
      long millisLeft = Math.max(0, (timer.endsAt - now + 999_999) / 1_000_000);
      due.add(new Command.Expiry(
          timer.id, timer.stamp, Math.min(millisLeft, Bounds.MAX_HANDLE_LEASE.toMillis())));
    }
    isProposing = !due.isEmpty();
    return due;
  }

  /** A failed request may still be in flight, but the stamps make a second one harmless. */
  private synchronized void endRound(@Nullable Object result, @Nullable Throwable failure) {
    isProposing = false;
    RuntimeException cause = failure == null ? null : Failures.unwrap(failure);
    if (cause instanceof NodeStoppedException) {
      server = null;
    }
    wakeForFirst(cause == null && !NOTHING_DUE.equals(result) ? 0 : RETRY_NANOS);
    if (cause instanceof CommandFailedException) {
      batchSize = Math.max(1, batchSize / 2); // The command may exceed maxCommandBytes.
    }
  }

  private long after(long millis) {
    return now() + stretched(millis);
  }

  private long stretched(long millis) {
    return (long) Math.ceil(stretch * MILLISECONDS.toNanos(millis));
  }

  private long now() {
    return ticker.nanos() - origin;
  }
}
