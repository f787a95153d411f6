// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.core.Effect.LoadEntries;
import io.quorate.core.Input;
import io.quorate.model.LogEntry;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogStorage;
import java.util.List;

/**
 * Reads older entries from the log, for followers, state machines and readers of changes that are
 * behind. It has its own worker, so that it does not delay the log writer. If a read fails, only
 * its group stops.
 */
public final class EntryLoader implements Workers.Handler<EntryLoader.Task> {
  /** A task that reads the log of one group. */
  public interface Task {
    CoreHandle group();

    /** Reads the log and passes the result on. Fails if the log cannot be read. */
    void run(LogStorage storage) throws NodeFailure;
  }

  private final LogStorage storage;

  EntryLoader(LogStorage storage) {
    this.storage = storage;
  }

  @Override
  public long handle(List<Task> tasks) {
    for (Task task : tasks) {
      try {
        task.run(storage);
      } catch (NodeFailure e) {
        task.group().stop(e);
      }
    }
    return Long.MAX_VALUE;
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
