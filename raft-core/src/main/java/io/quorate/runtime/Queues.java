// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.snapshot.SnapshotTransfers;
import io.quorate.runtime.snapshot.SnapshotWriter;
import io.quorate.runtime.storage.SharedLog;
import io.quorate.runtime.worker.Workers;

/**
 * The workers of a node, and the log of its server. They are created before the parts that post
 * tasks to them.
 */
record Queues(
    Workers.Worker<LoopTask> loop,
    SharedLog log,
    Workers.Worker<ApplierTask> applier,
    Workers.Worker<SnapshotTransfers.Task> streams,
    Workers.Worker<SnapshotWriter.Task> snapshotWriter,
    Workers.Worker<Runnable> userCalls) {
  Queues(Workers workers, SharedLog log) {
    this(
        workers.worker("loop"),
        log,
        workers.worker("apply"),
        workers.worker("snapshot-streams"),
        workers.worker("snapshot-writer"),
        workers.worker("events"));
  }
}
