// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import java.util.ArrayDeque;

/**
 * The messages with entries that a follower has not answered yet. Their number and size are
 * limited.
 */
public final class Inflights {
  private record Sent(long lastIndex, long bytes) {}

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

  public void add(long lastIndex, long sentBytes) {
    window.addLast(new Sent(lastIndex, sentBytes));
    bytes += sentBytes;
  }

  /** Removes the messages whose entries the follower has received. */
  public void release(long matchIndex) {
    while (!window.isEmpty() && window.peekFirst().lastIndex <= matchIndex) {
      bytes -= window.removeFirst().bytes;
    }
  }
}
