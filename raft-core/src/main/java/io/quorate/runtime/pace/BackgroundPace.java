// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.pace;

import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.worker.Workers;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Shares the time of a server between its log and the snapshots and backups of all its groups.
 * While the log is busy, these get a quarter of the time together. The pauses follow the measured
 * duration of their steps, so the pace fits every disk without a setting.
 *
 * <p>These limits keep the pace from doing harm:
 *
 * <ul>
 *   <li>A file does not pause unless it has grown twice as much as the log.
 *   <li>Nothing pauses, and no interval is stretched, without {@link #hasAmpleSpace}.
 *   <li>A received snapshot delays its answers by up to 100 ms instead ({@link PacedChunks}).
 *   <li>A server's own snapshots do not pause while a request or a repair waits for one of them,
 *       because the client of a backup has a timeout.
 *   <li>A pause lasts at most 250 ms, and ends when the node closes. A file that may not pause has
 *       no small steps and books no time.
 * </ul>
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

  /**
   * A file pauses only while it has grown by this multiple of what the log has written. The log
   * cannot be compacted before the snapshot is complete, so longer pauses could fill the disk.
   */
  private static final int LEAD_OVER_LOG = 2;

  /** Most log that all groups together keep for absent members. */
  private static final long MAX_RETAINED_BYTES = 1L << 30;

  /** Space that this log leaves alone, because the log's files grow and shrink in large steps. */
  private static final long RESERVE_BYTES = 256L << 20;

  private final Workers workers;
  private final SyncMeter log;
  private final LongSupplier spareBytes;

  /** Size of the newest snapshots of all groups together. */
  private final AtomicLong snapshotBytes = new AtomicLong();

  /** Nodes for whose snapshots somebody waits. */
  private final Set<NodePace> awaited = ConcurrentHashMap.newKeySet();

  /** End of the time that the steps so far have booked. */
  private long bookedUntil;

  private long retainedBytes;

  public BackgroundPace(Workers workers, SyncMeter log, LongSupplier spareBytes) {
    this.workers = workers;
    this.log = log;
    this.spareBytes = spareBytes;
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

  void addSnapshotBytes(long change) {
    snapshotBytes.addAndGet(change);
  }

  /**
   * Returns whether the disk could take the next snapshot of every group, and as much again for the
   * entries that arrive meanwhile. Only then may a snapshot come late or slowly.
   */
  boolean hasAmpleSpace() {
    return spareBytes.getAsLong() / 2 > snapshotBytes.get();
  }

  /**
   * Replaces a node's share of the log that is kept for absent members, and returns the new one or
   * 0. Most of the free space stays free, because a database of unknown size may need it.
   */
  synchronized long retainLog(long former, long wanted) {
    long spare = spareBytes.getAsLong();
    // With an unknown free space, the log could not give way before the disk is full.
    long free = spare == Long.MAX_VALUE ? 0 : spare - 2 * snapshotBytes.get() - RESERVE_BYTES;
    retainedBytes -= former;
    long granted = retainedBytes + wanted <= Math.min(MAX_RETAINED_BYTES, free / 4) ? wanted : 0;
    retainedBytes += granted;
    return granted;
  }

  /**
   * Returns whether a file may yield to the log.
   *
   * @param written number of bytes in the file
   * @param logBytesAtBegin {@link #logBytes} when the file began
   */
  boolean mayPause(long written, long logBytesAtBegin) {
    return (log.running() > 0 || log.hasWrittenEntriesWithin(BUSY_NANOS))
        && written >= LEAD_OVER_LOG * (logBytes() - logBytesAtBegin)
        && hasAmpleSpace();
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
