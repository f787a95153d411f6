// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.snapshot.SnapshotTransfers;
import io.quorate.runtime.snapshot.SnapshotWriter;
import io.quorate.runtime.storage.EntryLoader;
import io.quorate.runtime.storage.LogWriter;
import io.quorate.runtime.worker.Workers;

/**
 * The workers of a node. They are created before the parts that post tasks to them.
 *
 * @param writer worker that writes the log, for all groups of the server
 * @param loader worker that reads the log, for all groups of the server
 */
record Queues(
    Workers.Worker<LoopTask> loop,
    Workers.Worker<LogWriter.Task> writer,
    Workers.Worker<EntryLoader.Task> loader,
    Workers.Worker<ApplierTask> applier,
    Workers.Worker<SnapshotTransfers.Task> streams,
    Workers.Worker<SnapshotWriter.Task> snapshotWriter,
    Workers.Worker<Runnable> userCalls) {

  Queues(
      Workers workers,
      Workers.Worker<LogWriter.Task> writer,
      Workers.Worker<EntryLoader.Task> loader) {
    this(
        workers.worker("loop"),
        writer,
        loader,
        workers.worker("apply"),
        workers.worker("snapshot-streams"),
        workers.worker("snapshot-writer"),
        workers.worker("events"));
  }
}
