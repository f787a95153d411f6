// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.model.GroupId;
import io.quorate.spi.SnapshotStore;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.IOException;

/**
 * Deletes the data of groups, so that a crash leaves either the whole group or nothing.
 *
 * <p>The removal of the log decides. It comes before that of the snapshots, because a log without
 * its snapshots could not start again. But snapshots without a log may also mean that a volume is
 * not mounted, and must then stay. So the snapshot store first notes that the deletion has begun,
 * and the next start removes only snapshots with such a note.
 */
final class GroupDeletion {
  private static final SafeLogger LOG = SafeLogger.limited(GroupDeletion.class);

  private final ServerResources resources;
  private final LogWriteWorker logWriter;

  GroupDeletion(ServerResources resources, LogWriteWorker logWriter) {
    this.resources = resources;
    this.logWriter = logWriter;
  }

  /** Deletes the log of a group that the caller has reserved. This is the first step. */
  void deleteLog(GroupId group) throws IOException {
    SnapshotStore snapshots = resources.snapshots();
    try {
      if (snapshots != null) {
        snapshots.beginRemoval(group);
      }
    } catch (IOException e) {
      // A deletion may be the only way to free a full disk, so it must not need any space.
      LOG.warn(
          "{}: the deletion of {} cannot be noted, so call delete again if the process dies now: {}",
          resources.self(),
          group,
          Failures.describe(e));
    }
    logWriter.remove(group);
  }

  /** Deletes the snapshots of a group after {@link #deleteLog}. */
  void deleteSnapshots(GroupId group) throws IOException {
    SnapshotStore snapshots = resources.snapshots();
    if (snapshots != null) {
      snapshots.remove(group);
    }
  }

  /** Ends the deletions that a crash has interrupted. Called before any group starts. */
  void resume() {
    SnapshotStore snapshots = resources.snapshots();
    try {
      if (snapshots != null) {
        snapshots.resumeRemovals(resources.storage().groups());
      }
    } catch (IOException e) {
      // The other groups do not depend on these files, and the next start tries again.
      Failures.log(LOG, resources.self() + ": files of deleted groups remain", e);
    }
  }
}
