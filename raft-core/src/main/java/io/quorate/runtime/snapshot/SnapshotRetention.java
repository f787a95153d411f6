// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.model.GroupId;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.FileDescriptors;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Removes old snapshots if there are more than the policy keeps. Never removes one that this server
 * may still need.
 */
final class SnapshotRetention {
  private static final SafeLogger LOG = SafeLogger.limited(SnapshotRetention.class);

  private final SnapshotStore store;
  private final GroupId group;
  private final int keep;
  private final LongSupplier needed;
  private final Predicate<StoredSnapshot> inUse;

  /**
   * Creates an object for one group.
   *
   * @param needed returns the index below which this server needs no snapshot
   * @param inUse returns whether a transfer, a backup or a kept capture needs a snapshot
   */
  SnapshotRetention(
      SnapshotStore store,
      GroupId group,
      int keep,
      LongSupplier needed,
      Predicate<StoredSnapshot> inUse) {
    this.store = store;
    this.group = group;
    this.keep = keep;
    this.needed = needed;
    this.inUse = inUse;
  }

  /** Removes the old snapshots. If that fails, the next call tries again. */
  synchronized void remove() {
    try {
      removeOld();
    } catch (Throwable e) {
      Failures.log(LOG, "old snapshots of " + group + " could not be removed", e);
    }
  }

  /**
   * Removes the old snapshots, and those of the same entry that this server has taken before. A
   * state machine may write the same state in different ways. So the snapshots for the backups of
   * an idle group could fill the disk. One that is in use stays only if it is intact, because a
   * follower, a backup or the next start could choose it instead of the new one.
   */
  synchronized void removeReplaced(StoredSnapshot taken) {
    remove();
    try {
      for (StoredSnapshot stored : store.list(group)) {
        boolean isSameState = stored.metadata().equals(taken.metadata());
        if (isSameState && !stored.equals(taken) && !(inUse.test(stored) && isIntact(stored))) {
          store.delete(group, stored);
        }
      }
    } catch (Throwable e) {
      Failures.log(LOG, "snapshots of " + group + " could not be removed", e);
    }
  }

  private boolean isIntact(StoredSnapshot snapshot) {
    try (InputStream content = store.open(group, snapshot)) {
      content.transferTo(OutputStream.nullOutputStream());
      return true;
    } catch (IOException e) {
      if (FileDescriptors.isLack(e)) {
        return true; // That says nothing about the file, and somebody uses it.
      }
      Failures.log(LOG, "a snapshot of " + group + " is damaged, and a new one replaces it", e);
      return false;
    }
  }

  private void removeOld() throws IOException {
    long current = needed.getAsLong();
    List<StoredSnapshot> older = store.list(group).stream()
        .filter(stored -> stored.metadata().lastIncluded().index() < current)
        .filter(stored -> !inUse.test(stored))
        .toList();
    for (StoredSnapshot old : older.subList(Math.min(keep - 1, older.size()), older.size())) {
      store.delete(group, old);
    }
  }
}
