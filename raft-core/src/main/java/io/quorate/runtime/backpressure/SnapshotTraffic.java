// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import java.util.concurrent.TimeUnit;

/**
 * The rate limit that all outgoing snapshots of a server share. After each chunk, a transfer pauses
 * until the rate allows all chunks that were sent so far. So the transfers take turns, and one that
 * waits for its receiver leaves its part to the others. Safe for use by any thread.
 */
public final class SnapshotTraffic {
  /** Size below which the header of a chunk costs too much. */
  private static final int SMALL_CHUNK_BYTES = 4 << 10;

  private long bytesPerSecond;
  private int transfers;
  private long freeAt = Long.MIN_VALUE;

  /** Sets the limit, or 0 for none. */
  public synchronized void limit(long newBytesPerSecond) {
    bytesPerSecond = newBytesPerSecond;
  }

  /** Counts a further transfer. Returns the time of its first chunk. */
  public synchronized long join(long now) {
    transfers++;
    return Math.max(now, freeAt);
  }

  public synchronized void leave() {
    transfers--;
  }

  /** Returns the bytes per second that each transfer gets at least, or Long.MAX_VALUE. */
  public synchronized long share() {
    return bytesPerSecond == 0
        ? Long.MAX_VALUE
        : Math.max(1, bytesPerSecond / Math.max(1, transfers));
  }

  /**
   * Returns the largest size of a chunk. Each transfer gets two to ten turns a second however many
   * there are, because a leader gives up a new voter that shows no progress.
   */
  public long maxChunkBytes() {
    long share = share();
    return Math.max(1, Math.max(share / 10, Math.min(SMALL_CHUNK_BYTES, share / 2)));
  }

  /** Counts a chunk. Returns the time before which its transfer must send no other. */
  public synchronized long onSent(int bytes, long now) {
    if (bytesPerSecond == 0) {
      return now;
    }
    freeAt = Math.max(now, freeAt) + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
    return freeAt;
  }
}
