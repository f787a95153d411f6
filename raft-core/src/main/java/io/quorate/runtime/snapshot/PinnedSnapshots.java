// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.spi.StoredSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Snapshots that clients are reading, and that this server keeps for them. A client that stops to
 * read, or that reads for too long, loses its snapshot. So clients cannot fill the disk.
 */
final class PinnedSnapshots {
  /** Number of snapshots that are kept at the same time. */
  static final int MAX = 3;

  /** Time for which a snapshot is kept after a client has read a part of it. */
  static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Longest time for which a snapshot is kept. */
  static final long TOTAL_NANOS = TimeUnit.DAYS.toNanos(1);

  /**
   * The times at which a client has read a snapshot first and last.
   *
   * @param backups number of backups that have begun and not ended
   */
  private record Use(long since, long last, int backups) {
    boolean isOver(long now) {
      return now - last >= PAUSE_NANOS;
    }

    boolean isHolding(long now) {
      return !isOver(now) && now - since < TOTAL_NANOS;
    }
  }

  private final Map<StoredSnapshot, Use> uses = new HashMap<>();

  /** Notes that a backup begins. Returns false if too many others are under way. */
  synchronized boolean begin(StoredSnapshot snapshot, long now) {
    return use(snapshot, now, 1);
  }

  /**
   * Notes that a client reads a snapshot. Returns false if this server does not keep it, because it
   * keeps too many others.
   */
  synchronized boolean hold(StoredSnapshot snapshot, long now) {
    return use(snapshot, now, 0);
  }

  private boolean use(StoredSnapshot snapshot, long now, int further) {
    uses.values().removeIf(use -> use.isOver(now));
    Use known = uses.get(snapshot);
    if (known != null) {
      long since = known.backups == 0 && further > 0 ? now : known.since;
      uses.put(snapshot, new Use(since, now, Math.max(1, known.backups + further)));
      return true;
    } else if (!hasRoom(now)) {
      return false;
    }
    if (uses.size() >= MAX) {
      uses.values().removeIf(use -> use.backups == 0);
    }
    uses.put(snapshot, new Use(now, now, 1));
    return true;
  }

  /**
   * Notes that a backup has ended. The snapshot stays until another backup needs its place, because
   * the last part may get lost on its way to the client.
   */
  synchronized void end(StoredSnapshot snapshot) {
    uses.computeIfPresent(
        snapshot, (same, use) -> new Use(use.since, use.last, Math.max(0, use.backups - 1)));
  }

  /** Returns whether this server can keep one more snapshot. */
  synchronized boolean hasRoom(long now) {
    return uses.values().stream()
            .filter(use -> use.backups > 0 && use.isHolding(now))
            .count()
        < MAX;
  }

  /** Returns whether this server must keep a snapshot now. */
  synchronized boolean isHeld(StoredSnapshot snapshot, long now) {
    Use use = uses.get(snapshot);
    return use != null && use.isHolding(now);
  }
}
