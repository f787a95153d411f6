// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.worker.Workers;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Shares the time of a server between its log and the snapshots and backups of all its groups.
 * While the log is busy, these get a quarter of the time together. The pauses follow the measured
 * duration of their steps, so the pace fits every disk without a setting.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
public final class BackgroundPace {
  /** A step books this multiple of its duration. */
  private static final int BOOKING_FACTOR = 4;

  /** Longest pause, so that one hanging step does not delay the following ones. */
  static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Time after a write of entries for which the log counts as busy. */
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Workers workers;
  private final SyncMeter log;

  /** Nodes for whose snapshots somebody waits. */
  private final Set<NodePace> awaited = ConcurrentHashMap.newKeySet();

  /** End of the time that the steps so far have booked. */
  private long bookedUntil;

  public BackgroundPace(Workers workers, SyncMeter log) {
    this.workers = workers;
    this.log = log;
  }

  Workers workers() {
    return workers;
  }

  void setAwaited(NodePace node, boolean isAwaited) {
    if (isAwaited) {
      awaited.add(node);
    } else {
      awaited.remove(node);
    }
  }

  /** Returns whether somebody waits for a snapshot, which may be queued behind any other one. */
  boolean isAnyAwaited() {
    return !awaited.isEmpty();
  }

  boolean isLogBusy() {
    return log.running() > 0 || log.hasWrittenEntriesWithin(BUSY_NANOS);
  }

  /** Returns the weight of all entries that the log has written. */
  long logBytes() {
    return log.writtenBytes();
  }

  /** Books a step that has just ended. Returns the time at which its writer may continue. */
  synchronized long book(long stepNanos) {
    long now = workers.nanoTime();
    long begin = Math.max(bookedUntil, now - stepNanos);
    bookedUntil = Math.min(begin + BOOKING_FACTOR * stepNanos, now + MAX_PAUSE_NANOS);
    return bookedUntil;
  }
}
