// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.pace;

import io.quorate.model.Bytes;
import io.quorate.runtime.backpressure.ChunkWindow;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Writes the chunks of a received snapshot, and tells how long their answers should wait. It never
 * sleeps, because all groups share its thread.
 *
 * <p>The sender keeps its log until the transfer ends, and gives up a slow one (S10). So the pauses
 * are only as long as the writes, and all time between two chunks counts as a pause.
 */
public final class PacedChunks {
  /**
   * Long enough to shrink the window of the sender, which would otherwise fill the pause with
   * chunks, and far below the second after which a sender repeats a chunk or asks about it.
   */
  private static final long MAX_DELAY_NANOS = ChunkWindow.LATE_NANOS;

  private static final int PIECE_BYTES = 64 << 10;

  private final OutputStream target;
  private final BackgroundPace pace;
  private final long logBytesAtBegin;
  private long written;
  private int inStep;

  /** Time of writing that no pause has made up for. It is negative on a slow link. */
  private long owedNanos;

  private long lastWriteEnd;

  PacedChunks(OutputStream target, BackgroundPace pace) {
    this.target = target;
    this.pace = pace;
    this.logBytesAtBegin = pace.logBytes();
    this.lastWriteEnd = pace.workers().nanoTime();
  }

  /** Writes a chunk. Returns the time for which its answer should wait, in nanoseconds. */
  public long write(Bytes chunk) throws IOException {
    long begin = pace.workers().nanoTime();
    owedNanos = Math.max(-MAX_DELAY_NANOS, owedNanos - (begin - lastWriteEnd));
    written += chunk.size();
    boolean yields = pace.mayPause(written, logBytesAtBegin);
    // A copy of the whole chunk would be a humongous object in a small heap.
    byte[] piece = new byte[Math.min(chunk.size(), PIECE_BYTES)];
    for (ByteBuffer rest = chunk.asByteBuffer(); rest.hasRemaining(); ) {
      int some =
          Math.min(Math.min(rest.remaining(), piece.length), PacedOutput.STEP_BYTES - inStep);
      rest.get(piece, 0, some);
      target.write(piece, 0, some);
      inStep = (inStep + some) % PacedOutput.STEP_BYTES;
      if (inStep == 0 && yields) {
        target.flush();
      }
    }
    lastWriteEnd = pace.workers().nanoTime();
    owedNanos = yields ? Math.min(MAX_DELAY_NANOS, owedNanos + lastWriteEnd - begin) : 0;
    return Math.max(0, owedNanos);
  }
}
