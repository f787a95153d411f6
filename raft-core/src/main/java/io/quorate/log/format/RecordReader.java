// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

import io.quorate.log.files.OpenLogFile;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads the records of a segment and verifies their checksums. */
public final class RecordReader {
  private final OpenLogFile file;
  private final long life;
  private final long fileBytes;
  private final CRC32C crc = new CRC32C();

  /** Part of the file, which is read in advance. */
  private byte[] window;

  private long windowStart;
  private int windowBytes;

  /** Offset that remains in the window, if the window is large enough. */
  private long keptFrom = Long.MAX_VALUE;

  /** Offset up to which the reader may read in advance. */
  private long readAheadEnd = Long.MAX_VALUE;

  /**
   * Creates a reader.
   *
   * @param life life of the segment; see {@code SegmentName}
   * @param readAhead number of bytes to read at once
   */
  public RecordReader(OpenLogFile file, long life, int readAhead) throws IOException {
    this.file = file;
    this.life = life;
    this.fileBytes = file.size();
    this.window = new byte[(int) Math.min(readAhead, fileBytes)];
  }

  /** Tells the reader that records from this offset on will be read a second time. */
  public void keepFrom(long offset) {
    keptFrom = offset;
  }

  /** Tells the reader that the next records end at this offset. */
  public void readAheadTo(long offset) {
    readAheadEnd = offset;
  }

  /** Returns the record at this offset, or null if there is no whole record of this life. */
  public @Nullable StoredRecord read(long offset) throws IOException {
    ByteBuffer header = load(offset, StoredRecord.HEADER_BYTES);
    if (header == null || header.getLong(0) != life) {
      return null;
    }
    int bodyBytes = header.getInt(StoredRecord.SIZE_AT);
    long bytes = (long) StoredRecord.HEADER_BYTES + bodyBytes + StoredRecord.CRC_BYTES;
    ByteBuffer record = bodyBytes < 0 ? null : load(offset, bytes);
    if (record == null) {
      return null;
    }
    int crcAt = StoredRecord.HEADER_BYTES + bodyBytes;
    crc.reset();
    crc.update(record.duplicate().limit(crcAt));
    long group = record.getLong(StoredRecord.GROUP_AT);
    if ((int) crc.getValue() != record.getInt(crcAt) || group < 0) {
      return null;
    }
    return new StoredRecord(
        offset,
        StoredRecord.aligned(offset + bytes),
        record.getLong(StoredRecord.BATCH_AT),
        new GroupId(group),
        record.getInt(StoredRecord.TYPE_AT),
        record.slice(StoredRecord.HEADER_BYTES, bodyBytes));
  }

  /** Returns a part of the file, or null if the file ends before. */
  @Nullable
  ByteBuffer load(long offset, long bytes) throws IOException {
    if (offset < 0 || offset + bytes > fileBytes || bytes > Integer.MAX_VALUE - 8) {
      return null;
    }
    if (offset < windowStart || offset + bytes > windowStart + windowBytes) {
      if (bytes > window.length) {
        window = new byte[(int) bytes];
      }
      boolean canKeep = keptFrom <= offset && offset + bytes - keptFrom <= window.length;
      long start = canKeep ? keptFrom : offset;
      long end = Math.min(fileBytes, Math.max(readAheadEnd, offset + bytes));
      int wanted = (int) Math.min(window.length, end - start);
      ByteBuffer target = ByteBuffer.wrap(window, 0, wanted);
      windowBytes = 0;
      file.read(target, start);
      windowStart = start;
      windowBytes = target.position();
      if (start + windowBytes < offset + bytes) {
        return null;
      }
    }
    return ByteBuffer.wrap(window, (int) (offset - windowStart), (int) bytes).slice();
  }
}
