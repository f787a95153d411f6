// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.core.api.InitialState;
import io.quorate.runtime.context.FailedBatch;
import io.quorate.runtime.trigger.SnapshotTrigger;
import io.quorate.session.SessionTable;
import java.util.function.Consumer;

/**
 * A starting point, with the sessions and the version of the commands as of its last applied entry.
 *
 * @param failedBatch the batch that a database has failed to commit before this start
 * @param failedBatchWriter replaces that batch for the next start
 */
public record RestoredState(
    InitialState start,
    SessionTable sessions,
    AppliedVersion version,
    SnapshotTrigger.Backlog backlog,
    FailedBatch failedBatch,
    Consumer<FailedBatch> failedBatchWriter) {}
