// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import static java.util.Objects.requireNonNull;

import io.quorate.core.api.Effect.LoadEntries;
import io.quorate.core.api.Input;
import io.quorate.model.LogEntry;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogStorage;
import io.quorate.text.FileDescriptors;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads older entries from the log, for followers, state machines and readers of changes that are
 * behind. It has its own worker, so that it does not delay the log writer. If a read fails, only
 * its group stops. A read that lacks a file descriptor is tried again.
 *
 * <p>The {@linkplain Lane lanes} that have reads get equal shares of the time. Each reader has only
 * one open read, so the readers of one lane take turns.
 */
public final class EntryLoader implements Workers.Handler<EntryLoader.Task> {
  /** The kinds of reads. Of two lanes that have had equal times, the earlier one is next. */
  public enum Lane {
    /** A state machine or a reader of changes that is nearly up to date. */
    NEWEST,
    /** A state machine or a reader of changes that is far behind. */
    REPLAY,
    /** Another server that catches up. */
    CATCH_UP;

    private static final int MAX_NEWEST = 64;

    /** Returns the lane of a reader on this server that lacks these entries. */
    public static Lane ofOwn(long from, long through) {
      return through - from < MAX_NEWEST ? NEWEST : REPLAY;
    }
  }

  /** A task that reads the log of one group. */
  public interface Task {
    CoreHandle coreHandle();

    Lane lane();

    /** Reads the log and passes the result on. Fails if the log cannot be read. */
    void run(LogStorage storage) throws NodeFailure;
  }

  private static final SafeLogger LOG = SafeLogger.limited(EntryLoader.class);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Longest time that a read is charged, so that one slow read does not bar its lane for long. */
  private static final long MAX_CHARGE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The reads of one lane, and the time that the lane has had. */
  private static final class Reads {
    final ArrayDeque<Task> tasks = new ArrayDeque<>();
    long usedNanos;
  }

  private final LogStorage storage;
  private final Workers workers;
  private final Map<Lane, Reads> lanes = new EnumMap<>(Lane.class);

  /** Time that the lane of the last read had used before it. An idle lane saves nothing up. */
  private long floorNanos;

  /** Reads that have lacked a descriptor. Each reader has only one open read. */
  private final List<Task> postponed = new ArrayList<>();

  private final LogLimit lacks = new LogLimit();
  private long retryAt;

  EntryLoader(LogStorage storage, Workers workers) {
    FileDescriptors.prepare();
    this.storage = storage;
    this.workers = workers;
    for (Lane lane : Lane.values()) {
      lanes.put(lane, new Reads());
    }
  }

  @Override
  public long handle(List<Task> tasks) {
    if (!postponed.isEmpty() && workers.nanoTime() - retryAt >= 0) {
      postponed.forEach(this::add);
      postponed.clear();
    }
    tasks.forEach(this::add);
    long begunAt = workers.nanoTime();
    long now = begunAt;
    for (Reads next = nextLane(); next != null; next = nextLane()) {
      if (now - begunAt >= Workers.TURN_NANOS) {
        return now; // The next call brings the reads that have arrived meanwhile.
      }
      floorNanos = next.usedNanos;
      run(next.tasks.removeFirst());
      long before = now;
      now = workers.nanoTime();
      next.usedNanos += Math.max(1, Math.min(now - before, MAX_CHARGE_NANOS));
    }
    return postponed.isEmpty() ? Long.MAX_VALUE : retryAt;
  }

  private void add(Task task) {
    Reads lane = requireNonNull(lanes.get(task.lane()));
    lane.usedNanos = Math.max(lane.usedNanos, floorNanos);
    lane.tasks.addLast(task);
  }

  /** Returns the lane with reads that has had the least time, or null if no read waits. */
  private @Nullable Reads nextLane() {
    Reads next = null;
    for (Reads lane : lanes.values()) {
      if (!lane.tasks.isEmpty() && (next == null || lane.usedNanos < next.usedNanos)) {
        next = lane;
      }
    }
    return next;
  }

  private void run(Task task) {
    try {
      task.run(storage);
    } catch (NodeFailure e) {
      if (!FileDescriptors.isLack(e)) {
        task.coreHandle().stop(e);
        return;
      }
      if (postponed.isEmpty()) {
        retryAt = workers.nanoTime() + RETRY_NANOS;
      }
      postponed.add(task);
      lacks.log(end -> LOG.warn("a read of the log waits for a free file descriptor{}", end));
    }
  }

  /** A request of the core. */
  public record ForCore(CoreHandle coreHandle, LoadEntries load) implements Task {
    @Override
    public Lane lane() {
      return load.isForOthers() ? Lane.CATCH_UP : Lane.ofOwn(load.from(), load.through());
    }

    @Override
    public void run(LogStorage storage) throws NodeFailure {
      coreHandle.tell(read(storage));
    }

    private Input read(LogStorage storage) throws NodeFailure {
      try {
        List<LogEntry> entries =
            storage.entries(coreHandle.id(), load.from(), load.through(), load.maxBytes());
        return new Input.EntriesLoaded(load.request(), entries);
      } catch (IllegalArgumentException e) {
        // The log no longer contains these entries. Only the core knows whether that is an error.
        return new Input.EntriesMissing(
            load.request(),
            "the log does not contain the entries from index " + load.from() + " on: "
                + e.getMessage());
      } catch (Throwable e) {
        throw new NodeFailure("reading the log from index " + load.from() + " failed", e);
      }
    }
  }
}
