// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.RaftStatus;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.ClientLink;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/**
 * The search for the members while a client makes no calls, so that it still knows a server when
 * all machines have been replaced. It asks only for the status, which wakes no quiescent group.
 * Confined to the event loop.
 *
 * <p>A removed server may go on running, and hears of no further change. So unless the preferred
 * server is a member with a leader, the tracker asks one server after the other until it finds one.
 */
public final class MemberTracker {
  /** Time without a request after which the tracker asks on an open connection. */
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The same without a connection. It doubles with each search that finds no leader. */
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final ClientServers servers;
  private final RouteFinder routeFinder;
  private final Prober prober;
  private long pauseNanos = MIN_PAUSE_NANOS;
  private long searchAt = System.nanoTime();

  public MemberTracker(ClientServers servers, RouteFinder routeFinder, Prober prober) {
    this.servers = servers;
    this.routeFinder = routeFinder;
    this.prober = prober;
  }

  /** Begins a search if one is due. A client that has never reached its group stays silent. */
  public void check(long now) {
    NodeAddress preferred = servers.current();
    ClientLink link = servers.link(preferred);
    if (!servers.contacts.hasReachedAny()
        || now - searchAt < 0
        || !link.isUnusedFor(link.isConnected() ? REFRESH_NANOS : MIN_PAUSE_NANOS, now)) {
      return;
    }
    prober.probe(link, status -> {
      // Even a removed server may know its successors.
      if (status != null && !status.configuration().isEmpty()) {
        routeFinder.onMembers(preferred, status, System.nanoTime());
      }
      if (status != null && isInformed(status)) {
        pauseNanos = MIN_PAUSE_NANOS;
      } else {
        askNext(
            preferred,
            servers.all().stream()
                .filter(other -> !other.equals(preferred))
                .toList()
                .iterator());
      }
    });
  }

  private void askNext(NodeAddress preferred, Iterator<NodeAddress> others) {
    if (!others.hasNext() || servers.isClosed()) {
      pauseNanos = Math.min(2 * pauseNanos, REFRESH_NANOS);
      searchAt = System.nanoTime() + pauseNanos;
      return;
    }
    // A time, not a flag, keeps searches apart, because a full heap can lose an answer.
    searchAt = System.nanoTime() + REFRESH_NANOS;
    NodeAddress other = others.next();
    prober.probe(servers.link(other), status -> {
      if (status == null || !isInformed(status)) {
        askNext(preferred, others);
        return;
      }
      long now = System.nanoTime();
      pauseNanos = MIN_PAUSE_NANOS;
      searchAt = now;
      servers.leave(preferred, other, status, now);
      routeFinder.onMembers(other, status, now);
    });
  }

  private static boolean isInformed(RaftStatus status) {
    return status.leader() != null && status.configuration().isMember(status.self());
  }
}
