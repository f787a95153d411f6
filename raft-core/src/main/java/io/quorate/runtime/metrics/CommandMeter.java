// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import io.quorate.CommandFailedException;
import io.quorate.RaftException;
import io.quorate.runtime.worker.Workers;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Measures how fast a node applies entries, and how long callers on this server wait for the
 * results of their commands.
 *
 * <p>Only the applier calls {@link #begin}, {@link #applied} and {@link #end}.
 */
public final class CommandMeter {
  /** Number of fast commands that share one reading of the clock. */
  private static final int COMMANDS_PER_READING = 16;

  /** Time for that many commands above which each of them gets a reading of its own. */
  private static final long SLOW_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  private final String node;
  private final Workers workers;
  private final WorkMeter entries = new WorkMeter();
  private final DurationMeter results = new DurationMeter();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private final AtomicLong unknown = new AtomicLong();

  private FlightEvents.@Nullable Commit event;
  private long begunAt;

  /** The last reading of the clock. */
  private long now;

  /** Number of commands before the next reading. */
  private int untilReading;

  public CommandMeter(String node, Workers workers) {
    this.node = node;
    this.workers = workers;
  }

  /**
   * Notes that the state machine begins with a batch of committed entries.
   *
   * @param commands number of commands in the batch whose callers wait on this server
   */
  public void begin(int commands) {
    begunAt = workers.nanoTime();
    if (commands > 0) {
      results.moveTo(begunAt);
    }
    now = begunAt;
    untilReading = 1;
    if (FlightEvents.areWanted()) {
      event = new FlightEvents.Commit();
      event.begin();
    }
  }

  /** Notes that a command has a result, before its caller receives that. */
  public void applied(long madeAt) {
    if (--untilReading <= 0) {
      long before = now;
      now = workers.nanoTime();
      untilReading = now - before < SLOW_NANOS ? COMMANDS_PER_READING : 1;
    }
    long latency = now - madeAt;
    results.record(latency);
    if (event != null) {
      event.commands++;
      event.longest = Math.max(event.longest, latency);
    }
  }

  /** Notes that the state machine has applied this number of entries since {@link #begin}. */
  public void end(long applied) {
    entries.add(applied, workers.nanoTime() - begunAt);
    if (event != null && event.shouldCommit()) {
      event.node = node;
      event.entries = applied;
      event.commit();
    }
  }

  /** Notes that the caller of a command receives this failure. Safe for use by any thread. */
  public void failed(Throwable failure) {
    if (!(failure instanceof RaftException raft) || failure instanceof CommandFailedException) {
      failed.incrementAndGet();
    } else if (raft.mayHaveApplied()) {
      unknown.incrementAndGet();
    } else {
      refused.incrementAndGet();
    }
  }

  /** Returns the number of entries that the state machine has applied, and its time for them. */
  WorkMeter entries() {
    return entries;
  }

  /** Returns the times from the proposals of this server's commands to their results. */
  DurationMeter results() {
    return results;
  }

  /** Returns the number of commands that the state machine has refused. */
  long failed() {
    return failed.get();
  }

  /** Returns the number of commands that were never applied. */
  long refused() {
    return refused.get();
  }

  /** Returns the number of commands whose outcome the caller does not know. */
  long unknown() {
    return unknown.get();
  }
}
