// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The chunks of one snapshot transfer that are in flight, and the limit of their number.
 *
 * <p>The limit grows while answers come about as fast as the fastest one, and shrinks when they
 * come later. So a long link is filled, but no queue builds up before a slow link or a slow disk.
 * Only the worker that sends the snapshot uses it.
 *
 * <p>All transfers of a server share about 8 MiB, or less if {@code memoryBytes} is below 171 MiB,
 * and each may always send one chunk. A chunk counts until it is answered or its transfer ends,
 * because the transport may still hold it. So a dead receiver can limit the other transfers to one
 * chunk each for up to 30 s. If a link with a full window suddenly falls below about 270 KiB/s,
 * another group's transfer can wait those 30 s behind that window, fail, and begin again.
 */
public final class ChunkWindow {
  public static final int MAX_CHUNKS = 8;

  /** Time beyond the fastest answer from which an answer is late. */
  public static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Time from which any answer is late, because a second chunk could then look lost. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** A part of the snapshot, and whether the budget counts its bytes. */
  public record Chunk(long offset, int bytes, long sentAt, boolean isReserved) {
    public long end() {
      return offset + bytes;
    }
  }

  private final ByteBudget budget;

  /** Chunks without an answer. Each begins where the one before it ends. */
  private final ArrayDeque<Chunk> inFlight = new ArrayDeque<>();

  private int limit = 1;

  /** Highest limit. It never grows, so a transfer repeats a whole window at most three times. */
  private int ceiling = MAX_CHUNKS;

  /** Number of answers that count toward the next growth of the limit. */
  private int timelyAnswers;

  private long fastestNanos = Long.MAX_VALUE;

  public ChunkWindow(ByteBudget budget) {
    this.budget = budget;
  }

  public int size() {
    return inFlight.size();
  }

  /** Returns the time at which the oldest chunk was sent. The window must not be empty. */
  public long oldestSentAt() {
    return inFlight.getFirst().sentAt;
  }

  /** Returns the offset of the next chunk for a receiver that has this number of bytes. */
  public long nextOffset(long received) {
    return inFlight.isEmpty() ? received : inFlight.getLast().end();
  }

  /**
   * Adds a chunk, or returns null if there is no room. An empty window takes a chunk even beyond
   * the budget, so that no transfer can block another.
   */
  public @Nullable Chunk add(long offset, int bytes, long now) {
    if (inFlight.size() >= limit) {
      return null;
    }
    boolean isReserved = budget.take(bytes);
    if (!isReserved && !inFlight.isEmpty()) {
      return null;
    }
    Chunk chunk = new Chunk(offset, bytes, now, isReserved);
    inFlight.add(chunk);
    return chunk;
  }

  /** Keeps only the chunks that continue this number of received bytes. */
  public void continueAt(long received) {
    while (!inFlight.isEmpty() && inFlight.getFirst().offset != received) {
      removeOldest();
    }
  }

  /** Adapts the limit to the time that an answer took. */
  public void adapt(long tookNanos) {
    fastestNanos = Math.min(fastestNanos, tookNanos);
    boolean isLate = tookNanos - fastestNanos >= LATE_NANOS || tookNanos >= SLOW_NANOS;
    if (isLate) {
      limit = Math.max(1, limit - 1);
      timelyAnswers = 0;
    } else if (++timelyAnswers >= limit) {
      // Faster growth would overshoot, because an answer shows the queue of a round trip ago.
      limit = Math.min(ceiling, limit + 1);
      timelyAnswers = 0;
    }
  }

  public void shrinkToOne() {
    limit = 1;
  }

  /** Forgets all chunks, because the receiver drops those that follow a lost one. */
  public void onLoss() {
    if (inFlight.size() > 1) {
      // The window may have overrun a buffer of the transport or of the receiver.
      ceiling /= 2;
    }
    clear();
  }

  /** Forgets all chunks, and gives their bytes back to the budget. */
  public void clear() {
    shrinkToOne();
    while (!inFlight.isEmpty()) {
      removeOldest();
    }
  }

  private void removeOldest() {
    Chunk oldest = inFlight.removeFirst();
    if (oldest.isReserved) {
      budget.giveBack(oldest.bytes);
    }
  }
}
