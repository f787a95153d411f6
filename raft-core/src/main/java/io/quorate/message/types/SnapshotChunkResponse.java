// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.Message;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The answer to a {@link SnapshotChunk}. Further chunks may be in flight. After a loss, the
 * transfer continues where {@code received} ends.
 *
 * @param session session in the chunk
 * @param lastIncluded last entry of the snapshot
 * @param checksum checksum in the chunk
 * @param received number of bytes that are on the sender's disk, counted from the beginning. This
 *     is the size of the content when it is complete, and -1 if the sender refuses the snapshot.
 */
public record SnapshotChunkResponse(
    LogId log,
    NodeId from,
    NodeId to,
    long term,
    long session,
    EntryId lastIncluded,
    int checksum,
    long received)
    implements Message {

  @Override
  public String toString() {
    return from + "→" + to + " SnapshotChunkResponse t" + term + " " + lastIncluded + " has "
        + received;
  }
}
