// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.model.GroupId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The space that the snapshots of all leaders may take on a server whose disk is full. They come
 * out of the log's reserve, and free nothing if other files have filled the disk. A refused
 * snapshot only leaves the server full, but a write or a restore without space stops it.
 *
 * <p>The server assumes that a database is on the same disk, and as large as its snapshot. A claim
 * keeps its size until the restore ends, so another group may have to wait for its next attempt.
 * While it restores a snapshot that has replaced its log, the full follower refuses further
 * snapshots of that group. During the repair of a wrong state, a newer one still replaces the
 * claim.
 */
public final class FullDiskSnapshotBudget {
  /** Space that remains for the log. */
  static final long FLOOR_BYTES = 16 << 20;

  private record Claim(long bytes, BooleanSupplier isOver) {}

  private final Map<GroupId, Claim> claims = new HashMap<>();

  /**
   * Claims the space that a group has yet to write, in place of its earlier claim.
   *
   * @param free present space on the disk
   * @param isOver returns whether the claim has lapsed; any thread may call it
   * @throws IOException if the space does not suffice
   */
  synchronized void claim(GroupId group, long bytes, long free, BooleanSupplier isOver)
      throws IOException {
    claims.remove(group);
    if (bytes == 0) {
      return;
    }
    if (bytes > free - reserved()) {
      claims.values().removeIf(claim -> claim.isOver.getAsBoolean());
    }
    long reserved = reserved();
    if (bytes > free - reserved) {
      throw new IOException("the disk is full: storing and restoring the snapshot needs " + bytes
          + " more bytes, but only " + free + " are free, and " + reserved
          + " are reserved for the log and other groups");
    }
    claims.put(group, new Claim(bytes, isOver));
  }

  private long reserved() {
    return FLOOR_BYTES + claims.values().stream().mapToLong(Claim::bytes).sum();
  }

  synchronized void release(GroupId group) {
    claims.remove(group);
  }
}
