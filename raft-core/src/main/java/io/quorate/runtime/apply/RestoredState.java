// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.core.api.StartingPoint;
import io.quorate.runtime.trigger.SnapshotTrigger;
import io.quorate.session.SessionTable;

/**
 * A starting point, with the sessions and the version of the commands as of its last applied entry.
 */
public record RestoredState(
    StartingPoint start,
    SessionTable sessions,
    AppliedVersion version,
    SnapshotTrigger.Backlog backlog) {}
