// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;

/**
 * A snapshot for a follower that needs entries which the leader no longer has (§5.3).
 *
 * <p>The algorithm sees a single message. The content travels in {@link SnapshotChunk}s, and the
 * receiver handles this message when the whole content is on its disk.
 *
 * @param session number of the replication session; see {@link AppendEntries}
 * @param snapshot last entry and configuration of the snapshot
 */
public record InstallSnapshot(
    LogId log, NodeId from, NodeId to, long term, long session, SnapshotMetadata snapshot)
    implements CoreMessage {

  @Override
  public String toString() {
    return from + "→" + to + " InstallSnapshot t" + term + " " + snapshot.lastIncluded();
  }
}
