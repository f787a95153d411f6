// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import io.quorate.client.UrgentCommands;
import io.quorate.core.api.Effect.Persist;
import io.quorate.model.LogEntry;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Number of bytes of entries that this server's disk has not written yet. Only the loop of the
 * group changes it. Urgent commands may overdraw its limit.
 */
public final class UnwrittenBytes {
  private record Write(long sequence, long bytes) {}

  private final ArrayDeque<Write> writes = new ArrayDeque<>();
  private final AtomicLong total = new AtomicLong();

  /** Bytes of urgent commands beyond the limit that the disk has not made up for yet. */
  private final AtomicLong overdraft = new AtomicLong();

  /** Returns the number. Safe for use by any thread. */
  public long get() {
    return total.get();
  }

  /**
   * Lets an urgent command pass although too many bytes are unwritten. Returns false if the reserve
   * is used up, as it will be if the disk hangs. Safe for use by any thread.
   */
  public boolean overdraw(long bytes) {
    long limit = UrgentCommands.RESERVE_BYTES;
    return overdraft.getAndUpdate(used -> used < limit ? used + bytes : used) < limit;
  }

  /** Adds the entries of a write, and returns their weight. */
  public long onPersist(Persist persist) {
    long bytes = LogEntry.weight(persist.entries());
    if (bytes > 0) {
      writes.addLast(new Write(persist.sequence(), bytes));
      total.addAndGet(bytes);
    }
    return bytes;
  }

  /** Subtracts the writes up to this sequence number, because they are durable. */
  public void onPersisted(long sequence) {
    while (!writes.isEmpty() && writes.peekFirst().sequence <= sequence) {
      long written = writes.removeFirst().bytes;
      long left = total.addAndGet(-written);
      long used = overdraft.get();
      if (used > 0) {
        overdraft.addAndGet(left == 0 ? -used : -Math.min(used, written));
      }
    }
  }
}
