// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.Preallocation;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Appends batches to a segment: one write and one sync for each of them.
 *
 * <p>A sync is much faster if the file system need not allocate blocks for the written bytes. A
 * file that was used before has these blocks. In a new file, a small batch that needs a new block
 * takes zeros with it, so that the following batches find their blocks.
 *
 * <p>The blocks of a used file may have left the page cache, and the system would read a block
 * before it changes a part of it. So a batch that enters such a block fills it up with zeros.
 */
public final class SegmentAppender implements AutoCloseable {
  private static final int ZEROS_AHEAD = 256 << 10;
  private static final int BLOCK_BYTES = 4 << 10;

  /** Largest batch that takes zeros with it. Larger ones need new blocks each time anyway. */
  private static final int SMALL_BATCH_BYTES = 64 << 10;

  private final OpenLogFile file;
  private final RecordWriter writer;
  private final long capacity;

  /** Size that the file had when it was opened. */
  private final long oldBytes;

  private long end;
  private long allocated;

  /**
   * Creates an appender.
   *
   * @param writer writer for this file
   * @param end offset of the next batch
   * @param capacity size that the file should not exceed
   */
  public SegmentAppender(OpenLogFile file, RecordWriter writer, long end, long capacity)
      throws IOException {
    this.file = file;
    this.writer = writer;
    this.capacity = capacity;
    this.end = end;
    this.oldBytes = file.size();
    this.allocated = oldBytes;
  }

  /** Returns the offset of the next batch. */
  public long end() {
    return end;
  }

  /** Returns the size of the file. */
  public long allocated() {
    return allocated;
  }

  /**
   * Returns the number of bytes by which the file has to grow for a batch of this size, or 0 if the
   * batch fits into the blocks that the file has.
   */
  public long growth(long batchBytes) {
    long next = end + batchBytes;
    return next <= allocated ? 0 : next - allocated + zerosAfter(next);
  }

  /**
   * Lets the file grow by zeros, between two batches. Returns false if that fails. Unlike a failed
   * batch, that leaves nothing in doubt.
   */
  public boolean tryToGrow(long bytes) {
    if (!Preallocation.tryToWrite(file, allocated, allocated + bytes)) {
      return false;
    }
    allocated += bytes;
    return true;
  }

  private int zerosAfter(long next) {
    // The zeros of a small segment must not take the space that a full disk has in reserve.
    long ahead = Math.min(ZEROS_AHEAD, Math.max(BLOCK_BYTES, capacity / 16));
    return (int) Math.max(0, Math.min(ahead, capacity - next));
  }

  /** Starts a batch. The caller writes its records and then calls {@link #commit}. */
  public RecordWriter begin(long batch) {
    writer.begin(end, batch);
    return writer;
  }

  /** Ends the batch and makes it durable. */
  public void commit() throws IOException {
    writer.write(RecordType.END, GroupId.FIRST, ByteBuffer.allocate(0));
    long next = writer.offset();
    if (next > allocated && next - end <= SMALL_BATCH_BYTES) {
      writer.putZeros(zerosAfter(next));
    } else if (endOfBlock(next) > endOfBlock(end) && endOfBlock(next) <= oldBytes) {
      writer.putZeros((int) (endOfBlock(next) - next));
    }
    allocated = Math.max(allocated, writer.offset());
    writer.flush();
    file.sync();
    end = next;
  }

  private static long endOfBlock(long offset) {
    return offset + Math.floorMod(-offset, BLOCK_BYTES);
  }

  /** Writes and syncs a part of the file again, without changing it. */
  public static void rewrite(OpenLogFile file, long from, long to) throws IOException {
    ByteBuffer part = ByteBuffer.allocate((int) Math.min(1 << 20, to - from));
    for (long offset = from; offset < to; offset += part.limit()) {
      part.clear().limit((int) Math.min(part.capacity(), to - offset));
      file.read(part, offset);
      file.write(part.flip(), offset);
    }
    file.sync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
