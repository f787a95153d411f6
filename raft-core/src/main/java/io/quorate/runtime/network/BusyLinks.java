// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.network;

import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Workers;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The links on which large messages are on their way, as the transport reports them. Other messages
 * wait on such a link, so a missing answer does not mean that something is lost. Safe for use by
 * any thread.
 */
public final class BusyLinks {
  /** Number of servers above which all reports are forgotten. The transport soon repeats them. */
  private static final int MAX_SERVERS = 1024;

  /** Number of bytes that all groups together may repeat on a busy link at once. */
  private static final long COPY_BYTES = 64 << 10;

  /** Time in which a used allowance for copies refills, at a constant rate. */
  private static final long REFILL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Workers workers;
  private final Map<NodeId, Long> arrivingAt = new ConcurrentHashMap<>();
  private final Map<NodeId, Long> deliveredAt = new ConcurrentHashMap<>();

  /** Time at which the allowance of a link is full again. Guarded by this. */
  private final Map<NodeId, Long> refilledAt = new HashMap<>();

  BusyLinks(Workers workers) {
    this.workers = workers;
  }

  /** Notes bytes from a server, unless the last note is newer than this. Returns whether it did. */
  boolean noteArriving(NodeId from, long pause) {
    return note(arrivingAt, from, pause);
  }

  /** Notes bytes to a server, unless the last note is newer than this. Returns whether it did. */
  boolean noteDelivered(NodeId to, long pause) {
    return note(deliveredAt, to, pause);
  }

  /** Returns whether bytes of an incomplete message have come from a server within this time. */
  public boolean isArriving(NodeId from, long within) {
    return isNoted(arrivingAt, from, within);
  }

  /** Returns whether either direction has been busy within this time. */
  public boolean isBusy(NodeId server, long within) {
    return isArriving(server, within) || isNoted(deliveredAt, server, within);
  }

  /**
   * Returns whether a message may be repeated although its link is busy, and counts it if so. A few
   * copies do no harm and replace lost messages soon, but those of many groups would fill the link.
   */
  public synchronized boolean admitsRepeat(NodeId to, long bytes) {
    long now = workers.nanoTime();
    refilledAt.values().removeIf(time -> now - time >= 0);
    long fullAt = refilledAt.getOrDefault(to, now) + bytes * REFILL_NANOS / COPY_BYTES;
    if (fullAt - now > REFILL_NANOS) {
      return false;
    }
    refilledAt.put(to, fullAt);
    return true;
  }

  private boolean note(Map<NodeId, Long> times, NodeId server, long pause) {
    if (isNoted(times, server, pause)) {
      return false;
    }
    if (times.size() > MAX_SERVERS) {
      times.clear();
    }
    times.put(server, workers.nanoTime());
    return true;
  }

  private boolean isNoted(Map<NodeId, Long> times, NodeId server, long within) {
    Long at = times.get(server);
    return at != null && workers.nanoTime() - at < within;
  }
}
