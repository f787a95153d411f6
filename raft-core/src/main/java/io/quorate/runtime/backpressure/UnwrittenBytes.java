// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import io.quorate.core.Effect.Persist;
import io.quorate.model.LogEntry;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Number of bytes of entries that this server's disk has not written yet. Only the loop of the
 * group changes it.
 */
public final class UnwrittenBytes {
  private record Write(long sequence, long bytes) {}

  private final ArrayDeque<Write> writes = new ArrayDeque<>();
  private final AtomicLong total = new AtomicLong();

  /** Returns the number. Safe for use by any thread. */
  public long get() {
    return total.get();
  }

  public void onPersist(Persist persist) {
    if (!persist.entries().isEmpty()) {
      long bytes = LogEntry.weight(persist.entries());
      writes.addLast(new Write(persist.sequence(), bytes));
      total.addAndGet(bytes);
    }
  }

  /** Subtracts the writes up to this sequence number, because they are durable. */
  public void onPersisted(long sequence) {
    while (!writes.isEmpty() && writes.peekFirst().sequence <= sequence) {
      total.addAndGet(-writes.removeFirst().bytes);
    }
  }
}
