// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the number of bytes that wait for an event loop. Safe for use by any thread. */
final class ByteLimit {
  private final AtomicLong waiting = new AtomicLong();
  private final long max;

  ByteLimit(long max) {
    this.max = max;
  }

  /**
   * Adds the bytes of one message. Returns false, and adds nothing, if the limit has been reached
   * before. One message may exceed the limit, so that messages of any size can pass.
   */
  boolean add(long bytes) {
    if (waiting.getAndAdd(bytes) >= max) {
      waiting.addAndGet(-bytes);
      return false;
    }
    return true;
  }

  /** Subtracts the bytes of a message that the event loop has taken. */
  void remove(long bytes) {
    waiting.addAndGet(-bytes);
  }
}
