// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

import io.quorate.model.EntryId;
import io.quorate.model.SnapshotMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The newest snapshot of a server, or the fact that it has none.
 *
 * @param isLight whether the snapshot has no copy of the state, so that no other server can use it
 * @param isKept whether its state can be sent, but would be gone after a restart
 */
public record NewestSnapshot(@Nullable SnapshotMetadata metadata, boolean isLight, boolean isKept) {
  public NewestSnapshot(@Nullable SnapshotMetadata metadata, boolean isLight) {
    this(metadata, isLight, false);
  }

  /** Returns whether a restart would find a snapshot without the state. */
  public boolean isLightOnDisk() {
    return isLight || isKept;
  }

  /** Returns the last entry that the snapshot contains, or {@link EntryId#NONE}. */
  public EntryId last() {
    return metadata == null ? EntryId.NONE : metadata.lastIncluded();
  }

  public long index() {
    return last().index();
  }

  /** Returns the snapshot if it has a copy of the state, or null. */
  public @Nullable SnapshotMetadata copy() {
    return isLight ? null : metadata;
  }
}
