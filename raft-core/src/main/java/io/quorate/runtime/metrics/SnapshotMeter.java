// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import io.quorate.runtime.worker.Workers;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures the snapshots that a node takes. Only the snapshot writer may change it, or the applier
 * while no snapshot is being written.
 */
public final class SnapshotMeter {
  /** Time without a request after which no other server needs a copy of a database. */
  private static final long DEMAND_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String node;
  private final Workers workers;
  private final WorkMeter snapshots = new WorkMeter();
  private FlightEvents.@Nullable Snapshot event;
  private long begunAt;

  /** Time of the last snapshot, or of the start of the node. */
  private volatile long takenAt;

  private volatile @Nullable String whyFailing;
  private volatile boolean hasLastFailed;

  // The copies of a database. A light snapshot says nothing about them.
  private volatile String lastFailure = "";
  private volatile int failedCopies;
  private volatile long copyNeededUntil;

  SnapshotMeter(String node, Workers workers) {
    this.node = node;
    this.workers = workers;
    this.takenAt = workers.nanoTime();
  }

  /** Notes that the writing of a snapshot begins. */
  public void begin() {
    begunAt = workers.nanoTime();
    if (FlightEvents.areWanted()) {
      event = new FlightEvents.Snapshot();
      event.begin();
    }
  }

  /** Notes that the snapshot is durable. */
  public void end(long bytes) {
    long now = workers.nanoTime();
    takenAt = now;
    onUpToDate();
    snapshots.add(1, now - begunAt);
    if (event != null) {
      event.node = node;
      event.bytes = bytes;
      event.commit();
    }
  }

  /** Notes that the newest snapshot covers the log, so that earlier failures do not matter. */
  public void onUpToDate() {
    hasLastFailed = false;
    whyFailing = null;
  }

  /** Notes a failed attempt. The first one after a success may be an accident. */
  public void onFailed(String reason) {
    lastFailure = reason;
    if (hasLastFailed) {
      whyFailing = reason;
    }
    hasLastFailed = true;
  }

  /** Notes that another server needs a copy of the database. The applier may always call this. */
  public void onCopyNeeded(long now) {
    if (now >= copyNeededUntil) {
      failedCopies = 0;
    }
    copyNeededUntil = now + DEMAND_NANOS;
  }

  /** Notes the end of an attempt to copy the database. */
  public void onCopyEnded(boolean isWritten) {
    failedCopies = isWritten ? 0 : Math.min(2, failedCopies + 1);
  }

  /** Returns why the copies that another server needs fail, or null. Any thread may ask. */
  public @Nullable String whyCopiesFail() {
    return failedCopies == 2 && workers.nanoTime() < copyNeededUntil ? lastFailure : null;
  }

  /** Notes that a snapshot is due, but that this node can never take one. */
  public void onImpossible(String reason) {
    whyFailing = reason;
  }

  /** Returns why the node takes no snapshots although it tries, or null. Any thread may ask. */
  public @Nullable String whyFailing() {
    return whyFailing;
  }

  /** Returns the number of snapshots, and the time that their writing has taken. */
  WorkMeter snapshots() {
    return snapshots;
  }

  /** Returns the time of the last snapshot, or of the start of the node if there is none. */
  long takenAt() {
    return takenAt;
  }
}
