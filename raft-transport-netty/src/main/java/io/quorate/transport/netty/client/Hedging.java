// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.route.ClientServers;
import io.quorate.transport.netty.threads.LoopTimer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which server gets a query first, and when a second server gets it too. Confined to the
 * event loop.
 *
 * <p>A budget limits the second attempts, because they would double the load of a cluster that is
 * slow from overload. So the budget cannot pay for every query to a paused server, and new queries
 * avoid a server that is silent or has lost a race. Those that wait there already may overdraw the
 * budget, and later queries repay the debt. Only a lost race tells a paused server from a slow
 * cluster, so a silent server gets a free trial if the budget is empty.
 */
final class Hedging {
  /** Number of queries that earn one second attempt. */
  private static final int COST = 10;

  private static final int MAX_CREDIT = 10 * COST;

  /** Time for which queries avoid a server that has lost a race, even if it answers again. */
  private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Shortest time between two second attempts that the budget does not pay for. */
  private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Pause between two checks of the denied attempts. */
  private static final int REVIEW_MILLIS = 10;

  private record Due(Attempt attempt, long at) {}

  /** The times at which a server has last lost a race, and at which its latest winner was sent. */
  private record Loss(long at, long challengedAt) {}

  private final long delayNanos;
  private final ClientServers servers;
  private final RequestSender sender;
  private final LoopTimer timer;
  private final BiConsumer<ClientCall<?>, NodeAddress> sendSecond;

  /** All attempts have the same delay, so the first one is due first, and one timer serves all. */
  private final Queue<Due> waiting = new ArrayDeque<>();

  /** Attempts that were due while the budget was empty. */
  private final Queue<Attempt> denied = new ArrayDeque<>();

  private final Map<NodeAddress, Loss> losses = new HashMap<>();

  private long credit = MAX_CREDIT;
  private boolean isPlanned;
  private boolean isReviewPlanned;
  private long connectAt = System.nanoTime();
  private long trialAt = System.nanoTime();

  Hedging(
      long delayNanos,
      RequestSender sender,
      LoopTimer timer,
      BiConsumer<ClientCall<?>, NodeAddress> sendSecond) {
    this.delayNanos = delayNanos;
    this.servers = sender.servers();
    this.sender = sender;
    this.timer = timer;
    this.sendSecond = sendSecond;
  }

  /** Notes a new query, and returns the server that gets it first. */
  NodeAddress onQuery(long now) {
    credit = Math.min(MAX_CREDIT, credit + 1);
    NodeAddress best = best(null, now);
    NodeAddress first = best == null ? servers.current() : best;
    if (now - connectAt >= 0) {
      connectAt = now + CONNECT_NANOS;
      losses.keySet().retainAll(servers.all());
      // A handshake could take longer than the delay.
      NodeAddress second = best(first, now);
      if (second != null) {
        sender.connect(second, now);
      }
    }
    return first;
  }

  /** Gives the query a second attempt if this one is still its only one after the delay. */
  void track(Attempt attempt, long now) {
    while (!waiting.isEmpty() && !waiting.element().attempt.isAlone()) {
      waiting.remove();
    }
    waiting.add(new Due(attempt, now + delayNanos));
    plan(now);
  }

  private void plan(long now) {
    if (!isPlanned && !waiting.isEmpty()) {
      isPlanned = true;
      timer.afterNanos(waiting.element().at - now, this::hedgeDue);
    }
  }

  private void hedgeDue() {
    long now = System.nanoTime();
    while (!waiting.isEmpty()
        && (now - waiting.element().at >= 0 || !waiting.element().attempt.isAlone())) {
      hedge(waiting.remove().attempt, now);
    }
    isPlanned = false;
    plan(now);
  }

  private void hedge(Attempt attempt, long now) {
    if (!attempt.isAlone() || attempt.call.isOver() || attempt.call.future.isDone()) {
      return;
    }
    boolean isPaid =
        credit >= COST || (attempt.call.attempts() == 0 && isPaused(attempt.server, now));
    if (!isPaid && (now - trialAt < 0 || !isSilent(attempt.server, now))) {
      deny(attempt);
      return;
    }
    NodeAddress second = best(attempt.server, now);
    if (second == null) {
      return;
    }
    if (isPaid) {
      credit -= COST;
    } else {
      trialAt = now + TRIAL_NANOS;
    }
    sendSecond.accept(attempt.call, second);
  }

  private void deny(Attempt attempt) {
    denied.add(attempt);
    planReview();
  }

  private void planReview() {
    if (!isReviewPlanned && !denied.isEmpty()) {
      isReviewPlanned = true;
      timer.after(REVIEW_MILLIS, () -> {
        isReviewPlanned = false;
        long now = System.nanoTime();
        if (canHedgeAny(now)) {
          reviewDenied(now);
        }
        while (!denied.isEmpty() && !denied.element().isAlone()) {
          denied.remove();
        }
        planReview();
      });
    }
  }

  /** Returns whether a review can succeed. Under overload, it would visit many queries in vain. */
  private boolean canHedgeAny(long now) {
    boolean isTrialDue = now - trialAt >= 0;
    return credit >= COST
        || servers.all().stream()
            .anyMatch(server -> isTrialDue ? isSilent(server, now) : isPaused(server, now));
  }

  private void reviewDenied(long now) {
    for (int left = denied.size(); left > 0; left--) {
      hedge(denied.remove(), now);
    }
  }

  /** Notes that a later attempt on another server has answered the query before this one. */
  void onLost(Attempt loser, Attempt winner, long now) {
    boolean wasPaused = isPaused(loser.server, now);
    Loss before = losses.get(loser.server);
    long challengedAt = before == null || winner.madeAt - before.challengedAt > 0
        ? winner.madeAt
        : before.challengedAt;
    losses.put(loser.server, new Loss(now, challengedAt));
    if (!wasPaused && isPaused(loser.server, now)) {
      reviewDenied(now);
    }
  }

  /** Returns whether the queries that wait for this server are stranded. */
  private boolean isPaused(NodeAddress server, long now) {
    return isOutrun(server) && isSilent(server, now);
  }

  /** Returns whether a server has sent nothing during a race that it has lost, nor afterwards. */
  private boolean isOutrun(NodeAddress server) {
    Loss loss = losses.get(server);
    return loss != null && !servers.hasAnsweredSince(server, loss.challengedAt);
  }

  private boolean isSilent(NodeAddress server, long now) {
    return servers.silentNanos(server, now) >= delayNanos;
  }

  /** Returns the server with the fewest signs of trouble, and of equal ones the preferred one. */
  private @Nullable NodeAddress best(@Nullable NodeAddress except, long now) {
    NodeAddress best = servers.current().equals(except) ? null : servers.current();
    int least = best == null ? Integer.MAX_VALUE : trouble(best, now);
    List<NodeAddress> all = servers.all();
    for (int i = 0; i < all.size() && least > 0; i++) {
      NodeAddress server = all.get(i);
      int trouble = server.equals(except) ? Integer.MAX_VALUE : trouble(server, now);
      if (trouble < least) {
        best = server;
        least = trouble;
      }
    }
    return best;
  }

  private int trouble(NodeAddress server, long now) {
    if (isOutrun(server)) {
      return 4;
    }
    if (servers.isAvoided(server, now)) {
      return 3;
    }
    if (isSilent(server, now)) {
      return 2;
    }
    Loss loss = losses.get(server);
    return loss != null && now - loss.at < AVOID_NANOS ? 1 : 0;
  }
}
