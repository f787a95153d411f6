// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.client.WatchTimeoutField;
import io.quorate.concurrent.MemoryRetry;
import io.quorate.transport.netty.client.RequestSender.Kind;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.threads.LoopTimer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The watches that wait at the preferred server for up to a minute, and the one check that they
 * share. Confined to the event loop.
 *
 * <p>A server that is gone or cut off is as silent as one without news. So it must keep proving
 * that it follows a quorum, by completing a command or a linearizable read. If the application
 * makes neither, this class reads. If that fails, it recalls the watches, and each starts again
 * with a short request.
 */
final class ParkedWatches {
  /** Time for which a proof counts. A default lease is renewed a little more often. */
  static final long PROOF_NANOS = TimeUnit.SECONDS.toNanos(4);

  /** Time that a check gets before the {@link ServerMonitor} asks other servers. */
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Limit for the parked requests, which a server also keeps after the client has left them. */
  static final int MAX_PARKED = 128;

  private final RequestSender sender;
  private final LoopTimer timer;
  private final Runnable planSweep;
  private final Runnable planReview = MemoryRetry.runnable(this::reviewLater);
  private final List<WatchCall<?>> parked = new ArrayList<>(MAX_PARKED);

  /** The times until which a server may keep the requests that have ended without an answer. */
  private final Queue<Long> abandoned = new ArrayDeque<>(MAX_PARKED);

  /** The link of all parked watches, or null before the first. */
  private @Nullable ClientLink link;

  private long provedAt = System.nanoTime() - PROOF_NANOS;
  private long checkedAt = provedAt;
  private boolean isPlanned;

  ParkedWatches(RequestSender sender, LoopTimer timer, Runnable planSweep) {
    this.sender = sender;
    this.timer = timer;
    this.planSweep = planSweep;
  }

  /** Returns the number of calls that need no sweep. A late check needs it for the monitor. */
  int resting() {
    return parked.isEmpty() || System.nanoTime() - provedAt >= PROOF_NANOS + CHECK_NANOS
        ? 0
        : parked.size();
  }

  /** Parks the watch of a new attempt, if its last one has waited in vain at the same server. */
  void offer(WatchCall<?> watch, Attempt attempt) {
    Attempt before = watch.lastSuccess;
    watch.lastSuccess = null;
    while (!abandoned.isEmpty() && attempt.madeAt - abandoned.element() >= 0) {
      abandoned.remove();
    }
    ClientLink target = sender.servers().link(attempt.server);
    if (before == null
        || !before.server.equals(attempt.server)
        || parked.size() + abandoned.size() >= MAX_PARKED
        || (!parked.isEmpty() && !target.equals(link))
        || !watch.park(attempt.madeAt)) {
      return;
    }
    // A watch reads when it arrives, so its answer proves only that time.
    if (!target.equals(link) || before.madeAt - provedAt > 0) {
      provedAt = before.madeAt;
    }
    link = target;
    parked.add(watch);
    planReview.run();
  }

  /** Notes that a server has carried out an attempt of any call. */
  void onSuccess(Attempt attempt) {
    if (attempt.call instanceof WatchCall<?> watch) {
      watch.onSuccess(attempt);
      unpark(watch);
    } else if (!parked.isEmpty()
        && link != null
        && link.address().equals(attempt.server)
        && attempt.call.needsQuorum()) {
      provedAt = System.nanoTime();
    }
  }

  /** Notes that the client has stopped waiting for the request of any call. */
  void onAbandoned(ClientCall<?> call) {
    if (call instanceof WatchCall<?> watch && unpark(watch)) {
      abandoned.add(System.nanoTime() + WatchCall.PARK_NANOS);
    }
  }

  private boolean unpark(WatchCall<?> watch) {
    return watch.unpark() && parked.remove(watch);
  }

  private void reviewLater() {
    if (!isPlanned && !parked.isEmpty()) {
      long rest = provedAt + PROOF_NANOS - System.nanoTime();
      timer.afterNanos(rest > 0 ? rest : CHECK_NANOS, () -> {
        isPlanned = false;
        planReview.run();
        review(System.nanoTime());
      });
      isPlanned = true;
    }
  }

  /** Checks the server if its proof has expired, and recalls the watches if the client has left. */
  void review(long now) {
    ClientLink checked = link;
    if (checked == null || parked.isEmpty()) {
      return;
    }
    if (parked.stream().anyMatch(WatchCall::isOver)) {
      // A full heap has lost the request, so only a sweep can end its call.
      parked.removeIf(watch -> watch.isOver() && watch.unpark());
      planSweep.run();
    }
    WatchCall<?> sample =
        parked.stream().filter(watch -> !watch.future.isDone()).findAny().orElse(null);
    if (sample == null || !checked.address().equals(sender.servers().current())) {
      checked.recallParked();
    } else if (now - provedAt >= PROOF_NANOS) {
      if (now - checkedAt >= PROOF_NANOS) {
        check(checked, sample);
      } else {
        planSweep.run();
      }
    }
  }

  /** Repeats a watch without waiting, which is a read that every release and application offers. */
  private void check(ClientLink checked, WatchCall<?> sample) {
    checkedAt = System.nanoTime();
    sender.askForMembersIfDue(checkedAt);
    sender.ask(
        checked.address(),
        sample.action(),
        WatchTimeoutField.fields(0),
        Kind.MOVABLE,
        checkedAt + sender.attemptNanos,
        (response, failure) -> {
          if (response == null || !CallDispatcher.isSuccess(response)) {
            checked.recallParked();
          } else if (checked.equals(link)) {
            provedAt = System.nanoTime();
          }
        });
  }
}
