// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.transport.netty.NodeAddress;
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
 * budget, and later queries repay the debt.
 */
final class Hedging {
  /** Number of queries that earn one second attempt. */
  private static final int COST = 10;

  private static final int MAX_CREDIT = 10 * COST;

  /** Time for which queries avoid a server that has lost a race, even if it answers again. */
  private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Due(Attempt attempt, long at) {}

  private final long delayNanos;
  private final ClientServers servers;
  private final RequestSender sender;
  private final ClientTimer timer;
  private final BiConsumer<ClientCall<?>, NodeAddress> sendSecond;

  /** All attempts have the same delay, so the first one is due first, and one timer serves all. */
  private final Queue<Due> waiting = new ArrayDeque<>();

  /** Attempts that were due while the budget was empty. */
  private final Queue<Attempt> denied = new ArrayDeque<>();

  /** Time at which each server has lost a race. */
  private final Map<NodeAddress, Long> lostAt = new HashMap<>();

  private long credit = MAX_CREDIT;
  private boolean isPlanned;
  private long connectAt = System.nanoTime();

  Hedging(
      long delayNanos,
      RequestSender sender,
      ClientTimer timer,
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
      lostAt.keySet().retainAll(servers.all());
      // A handshake could take longer than the delay.
      NodeAddress second = best(first, now);
      if (second != null) {
        sender.connect(second, now);
      }
    }
    return first;
  }

  /** Gives the query a second attempt if this one is still its only one after the delay. */
  void watch(Attempt attempt, long now) {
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
    while (!denied.isEmpty() && !denied.element().isAlone()) {
      denied.remove();
    }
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
    if (credit < COST && !isStranded(attempt)) {
      denied.add(attempt);
      return;
    }
    NodeAddress second = best(attempt.server, now);
    if (second != null) {
      credit -= COST;
      sendSecond.accept(attempt.call, second);
    }
  }

  /** Returns whether the first server of a query has lost a race, and has answered nothing. */
  private boolean isStranded(Attempt attempt) {
    Long lost = lostAt.get(attempt.server);
    return lost != null
        && attempt.call.attempts() == 0
        && lost - attempt.madeAt >= 0
        && !servers.hasAnsweredSince(attempt.server, attempt.madeAt);
  }

  /** Notes that a later attempt on another server has answered the query before this one. */
  void onLost(Attempt loser, long now) {
    Long before = lostAt.get(loser.server);
    if (before != null && !servers.hasAnsweredSince(loser.server, before)) {
      return;
    }
    lostAt.put(loser.server, now);
    if (!servers.hasAnsweredSince(loser.server, loser.madeAt)) {
      List<Attempt> again = List.copyOf(denied);
      denied.clear();
      again.forEach(attempt -> hedge(attempt, now));
    }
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
    Long lost = lostAt.get(server);
    if (lost != null && !servers.hasAnsweredSince(server, lost)) {
      return 4;
    }
    if (servers.isAvoided(server, now)) {
      return 3;
    }
    if (servers.silentNanos(server, now) > delayNanos) {
      return 2;
    }
    return lost != null && now - lost < AVOID_NANOS ? 1 : 0;
  }
}
