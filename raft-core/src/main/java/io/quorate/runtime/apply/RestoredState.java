// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.core.api.InitialState;
import io.quorate.runtime.trigger.SnapshotTrigger;
import io.quorate.session.SessionTable;

/**
 * A starting point, with the sessions and the version of the commands as of its last applied entry.
 */
public record RestoredState(
    InitialState start,
    SessionTable sessions,
    AppliedVersion version,
    SnapshotTrigger.Backlog backlog) {}
