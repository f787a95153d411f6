// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The answer to an {@link InstallSnapshot}.
 *
 * @param session session in the request, or 0 if that has an earlier term
 * @param matchIndex index up to which the sender has stored the leader's log. This is at least the
 *     index of the snapshot, or 0 if the request is from an earlier term.
 * @param diskId id of the sender's disk, 0 if it has none
 */
public record InstallSnapshotResponse(
    LogId log, NodeId from, NodeId to, long term, long session, long matchIndex, long diskId)
    implements CoreMessage {

  @Override
  public String toString() {
    return from + "→" + to + " InstallSnapshotResponse t" + term
        + (matchIndex == 0 ? " refused" : " ok match " + matchIndex);
  }
}
