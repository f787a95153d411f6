// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import io.quorate.model.LogEntry;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogWrite;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Measures the syncs of a server's log. A sync is one write that ends when it is durable. */
public final class SyncMeter {
  private static final long NONE = -1;

  private final String server;
  private final Workers workers;
  private final DurationMeter durations = new DurationMeter();
  private FlightEvents.@Nullable Sync event;
  private final RecentAverage average = new RecentAverage();

  /** Time at which the present sync began, or {@link #NONE}. */
  private volatile long begunAt = NONE;

  /** Time at which the last sync with entries ended, or {@link #NONE}. */
  private volatile long entriesWrittenAt = NONE;

  private final AtomicLong writtenBytes = new AtomicLong();

  public SyncMeter(String server, Workers workers) {
    this.server = server;
    this.workers = workers;
  }

  /** Notes that a sync begins. Only one sync at a time may run. */
  public void begin() {
    long now = workers.nanoTime();
    durations.moveTo(now);
    if (FlightEvents.areWanted()) {
      event = new FlightEvents.Sync();
      event.begin();
    }
    begunAt = now;
  }

  /** Notes that the sync of this batch has ended or failed. */
  public void end(List<LogWrite> batch) {
    long now = workers.nanoTime();
    long duration = now - begunAt;
    durations.record(duration);
    average.record(now, duration);
    long bytes = 0;
    for (LogWrite write : batch) {
      bytes += LogEntry.weight(write.entries());
    }
    if (bytes > 0) {
      writtenBytes.addAndGet(bytes);
      entriesWrittenAt = now;
    }
    begunAt = NONE;
    if (event != null && event.shouldCommit()) {
      event.server = server;
      event.entries = batch.stream().mapToInt(write -> write.entries().size()).sum();
      event.commit();
    }
  }

  /** Returns the weight of the entries of all syncs that have ended. */
  public long writtenBytes() {
    return writtenBytes.get();
  }

  /** Returns whether a sync with entries has ended within this number of nanoseconds. */
  public boolean hasWrittenEntriesWithin(long nanos) {
    long writtenAt = entriesWrittenAt;
    return writtenAt != NONE && workers.nanoTime() - writtenAt < nanos;
  }

  /** Returns the durations of the syncs that have ended. */
  DurationMeter durations() {
    return durations;
  }

  /** Returns the average duration of the last syncs in nanoseconds, or 0 if there were none. */
  public long recentAverage() {
    return average.at(workers.nanoTime());
  }

  /** Returns for how many nanoseconds the present sync has lasted, or 0 if there is none. */
  public long running() {
    long begun = begunAt;
    return begun == NONE ? 0 : Math.max(0, workers.nanoTime() - begun);
  }
}
