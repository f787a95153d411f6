// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import java.util.ArrayDeque;

/**
 * The messages with entries that a follower has not answered yet. Their number and size are
 * limited.
 */
public final class Inflights {
  /** Number of messages that may follow each other without a pause. */
  private static final int UNPACED = 64;

  /** Number of further messages that may be spread over one round trip. */
  private static final int PER_ROUND_TRIP = 128;

  private record Sent(long lastIndex, long bytes, long at) {}

  private final ArrayDeque<Sent> window = new ArrayDeque<>();
  private final int maxMessages;
  private final long maxBytes;
  private long bytes;

  public Inflights(int maxMessages, long maxBytes) {
    this.maxMessages = maxMessages;
    this.maxBytes = maxBytes;
  }

  public boolean isFull() {
    return window.size() >= maxMessages || bytes >= maxBytes;
  }

  /**
   * Returns whether new entries should wait for further ones, or for the next answer. On a narrow
   * link, the batches then grow instead of the queue. The age of the oldest message stands for the
   * round trip.
   */
  public boolean isTooSoon(long now) {
    return window.size() >= UNPACED
        && (now - window.getLast().at) * PER_ROUND_TRIP < now - window.getFirst().at;
  }

  public void add(long lastIndex, long sentBytes, long now) {
    window.addLast(new Sent(lastIndex, sentBytes, now));
    bytes += sentBytes;
  }

  /** Removes the messages whose entries the follower has received. */
  public void release(long matchIndex) {
    while (!window.isEmpty() && window.peekFirst().lastIndex <= matchIndex) {
      bytes -= window.removeFirst().bytes;
    }
  }
}
