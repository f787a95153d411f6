// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.core.api.Effect.LoadEntries;
import io.quorate.core.api.Input;
import io.quorate.model.LogEntry;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogLimit;
import io.quorate.spi.LogStorage;
import io.quorate.text.Descriptors;
import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads older entries from the log, for followers, state machines and readers of changes that are
 * behind. It has its own worker, so that it does not delay the log writer. If a read fails, only
 * its group stops. A read that lacks a file descriptor is tried again.
 */
public final class EntryLoader implements Workers.Handler<EntryLoader.Task> {
  /** A task that reads the log of one group. */
  public interface Task {
    CoreHandle group();

    /** Reads the log and passes the result on. Fails if the log cannot be read. */
    void run(LogStorage storage) throws NodeFailure;
  }

  private static final SafeLogger LOG = SafeLogger.limited(EntryLoader.class);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final LogStorage storage;
  private final Workers workers;

  /** Reads that have lacked a descriptor. Each reader has only one open read. */
  private final List<Task> postponed = new ArrayList<>();

  private final LogLimit lacks = new LogLimit();
  private long retryAt;

  EntryLoader(LogStorage storage, Workers workers) {
    Descriptors.prepare();
    this.storage = storage;
    this.workers = workers;
  }

  @Override
  public long handle(List<Task> tasks) {
    if (!postponed.isEmpty() && workers.nanoTime() - retryAt >= 0) {
      List<Task> due = List.copyOf(postponed);
      postponed.clear();
      due.forEach(this::run);
    }
    tasks.forEach(this::run);
    return postponed.isEmpty() ? Long.MAX_VALUE : retryAt;
  }

  private void run(Task task) {
    try {
      task.run(storage);
    } catch (NodeFailure e) {
      if (!Descriptors.isLack(e)) {
        task.group().stop(e);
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
  public record ForCore(CoreHandle group, LoadEntries load) implements Task {
    @Override
    public void run(LogStorage storage) throws NodeFailure {
      group.tell(read(storage));
    }

    private Input read(LogStorage storage) throws NodeFailure {
      try {
        List<LogEntry> entries =
            storage.entries(group.id(), load.from(), load.through(), load.maxBytes());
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
