// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import io.quorate.StatePosition;
import io.quorate.client.GroupIdentity;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;

/** Describes places in the log for a state machine. */
public final class AppliedPositions {
  private AppliedPositions() {}

  /** Returns the position after an entry, at which this configuration is in force. */
  public static StatePosition of(GroupId group, EntryId last, ClusterConfiguration configuration) {
    return StatePosition.of(
        identity(group, configuration.cluster()),
        last.index(),
        last.term(),
        configuration.version());
  }

  public static StatePosition of(GroupId group, SnapshotMetadata snapshot) {
    return of(group, snapshot.lastIncluded(), snapshot.configuration());
  }

  /**
   * Returns a hash, because the number is a secret. Databases store it, so it never changes. The
   * text is empty while the number is unknown, which {@code StoredPosition} and
   * {@link StatePosition#cluster} rely on.
   */
  public static String identity(GroupId group, ClusterNumber cluster) {
    return cluster.isKnown() ? GroupIdentity.of(group, cluster).toString() : "";
  }
}
