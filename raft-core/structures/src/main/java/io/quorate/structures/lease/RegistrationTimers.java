// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.NodeStoppedException;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the leases of registrations on one server, but only while the group commits. The monitor
 * of the {@link LeaseExpirer} guards it.
 *
 * <p>A server cannot tell from its role whether the group commits, because a leader may have lost
 * its quorum or its disk. So it looks at the leases after each tenth, and proposes a command
 * without effect if a renewal is overdue. The time from the planned look to the commit of that
 * probe does not count, and a long one begins the leases anew. Only a probe that has succeeded ends
 * a lease.
 *
 * <p>A renewal is overdue after a third of the lease, so an outage that no probe meets has ended by
 * 43 % of it. That leaves the process more than half a lease.
 */
final class RegistrationTimers {
  private static final int LOOKS = 10;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** With a tiny lease, each commit would otherwise be an outage, and no lease would end. */
  private static final long MIN_OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** No claim has this stamp. */
  private static final Command PROBE =
      new Command.Expire(List.of(new Command.Expiry(new ClaimId(0, 0), 0, 0)));

  private static final class Timer {
    final long stamp;
    final long leaseNanos;

    /** The time of the last renewal, plus all time that has not counted. */
    long since;

    long probedAt;
    boolean isOver;

    Timer(long stamp, long leaseNanos, long since) {
      this.stamp = stamp;
      this.leaseNanos = leaseNanos;
      this.since = since;
      this.probedAt = since;
    }

    /** The looks follow the shortest lease, but a long one needs no more probes for that. */
    boolean needsProbe(long now) {
      return now - since > leaseNanos / 3 && now - probedAt >= leaseNanos / LOOKS;
    }
  }

  private final Object monitor;
  private final Ticker ticker;
  private final ObjLongConsumer<ClaimId> onOver;
  private final Map<ClaimId, Timer> timers = new LinkedHashMap<>();

  /** Null until the node has started. */
  private LeaseExpirer.@Nullable Server server;

  /** The look that is planned or waits for its probe, or null. */
  private @Nullable Look current;

  /**
   * Creates the timers, which pass each claim whose lease is over, with its stamp, to an action.
   */
  RegistrationTimers(Object monitor, Ticker ticker, ObjLongConsumer<ClaimId> onOver) {
    this.monitor = monitor;
    this.ticker = ticker;
    this.onOver = onOver;
  }

  void start(LeaseExpirer.Server started) {
    server = started;
    timers.values().forEach(timer -> timer.since = ticker.nanos());
    planNextLook();
  }

  void onRenewed(ClaimId id, long stamp, long leaseNanos) {
    timers.put(id, new Timer(stamp, leaseNanos, ticker.nanos()));
    if (current == null || current.plannedAt - ticker.nanos() > leaseNanos / LOOKS) {
      planLook(leaseNanos);
    }
  }

  void onEnded(ClaimId id) {
    timers.remove(id);
  }

  void onCleared() {
    timers.clear();
  }

  private void planNextLook() {
    timers.values().stream()
        .mapToLong(timer -> timer.leaseNanos)
        .min()
        .ifPresentOrElse(this::planLook, () -> current = null);
  }

  private void planLook(long leaseNanos) {
    if (server != null) {
      Look look = new Look(server, ticker.nanos() + leaseNanos / LOOKS);
      ticker.schedule(look.task, leaseNanos / LOOKS);
      current = look;
    }
  }

  private final class Look {
    final LeaseExpirer.Server running;
    final long plannedAt;
    final Runnable task = Failures.prepare(this::probeIfNeeded, (done, failure) -> onEnd(failure));

    Look(LeaseExpirer.Server running, long plannedAt) {
      this.running = running;
      this.plannedAt = plannedAt;
    }

    private CompletableFuture<Void> probeIfNeeded() {
      return needsProbe()
          ? running.proposer().apply(PROBE).thenRun(this::onCommitted)
          : CompletableFuture.completedFuture(null);
    }

    private boolean needsProbe() {
      synchronized (monitor) {
        if (!equals(current)) {
          return false;
        }
        long now = ticker.nanos();
        if (timers.values().stream().anyMatch(timer -> timer.needsProbe(now))) {
          return true;
        }
        planNextLook();
        return false;
      }
    }

    private void onCommitted() {
      synchronized (monitor) {
        long now = ticker.nanos();
        timers.forEach((id, timer) -> {
          long delay = Math.min(now - plannedAt, now - timer.since);
          boolean wasOutage = delay > Math.max(timer.leaseNanos / 4, MIN_OUTAGE_NANOS);
          timer.probedAt = now;
          timer.since = wasOutage ? now : timer.since + delay;
          if (!timer.isOver && now - timer.since >= timer.leaseNanos) {
            onOver.accept(id, timer.stamp);
            timer.isOver = true;
          }
        });
        planNextLook();
      }
    }

    private void onEnd(@Nullable Throwable failure) {
      if (failure != null && !(Failures.unwrap(failure) instanceof NodeStoppedException)) {
        ticker.schedule(task, RETRY_NANOS);
      }
    }
  }
}
