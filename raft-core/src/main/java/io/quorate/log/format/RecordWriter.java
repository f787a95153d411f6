// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

import io.quorate.log.files.OpenLogFile;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Writes records into a file. It collects them in a buffer, so that nearly every batch needs only
 * one write. A larger batch needs more writes, but not more memory.
 *
 * <p>The records count only after {@link #flush} and a sync of the file.
 */
public final class RecordWriter {
  private static final ByteBuffer ZEROS = ByteBuffer.allocate(64 << 10).asReadOnlyBuffer();

  private final ByteBuffer buffer;
  private final CRC32C crc = new CRC32C();
  private final OpenLogFile file;
  private final long life;

  /** Offset in the file at which the buffer begins. */
  private long bufferStart;

  /** Position in the buffer up to which the checksum of the current record is calculated. */
  private int checked;

  private long batch;

  /**
   * Creates a writer.
   *
   * @param buffer buffer for batches, which only one writer may use
   * @param life life of the segment; see {@code SegmentName}
   */
  public RecordWriter(ByteBuffer buffer, OpenLogFile file, long life) {
    this.buffer = buffer;
    this.file = file;
    this.life = life;
  }

  /** Starts a batch at this offset of the file. */
  void begin(long offset, long batchNumber) {
    buffer.clear();
    checked = 0;
    bufferStart = offset;
    batch = batchNumber;
  }

  /** Returns the offset in the file at which the next byte will be. */
  public long offset() {
    return bufferStart + buffer.position();
  }

  public void write(RecordType type, GroupId group, ByteBuffer body) throws IOException {
    beginRecord(type, group, body.remaining());
    put(body);
    endRecord();
  }

  /** Starts a record whose body has this size. */
  void beginRecord(RecordType type, GroupId group, int bodyBytes) throws IOException {
    ByteBuffer target = room(StoredRecord.HEADER_BYTES);
    crc.reset();
    checked = target.position();
    target.putLong(life).putLong(batch).putLong(group.value()).putInt(bodyBytes);
    target.putInt(type.code());
  }

  /** Returns the buffer with room for a few bytes of the body. */
  ByteBuffer room(int bytes) throws IOException {
    if (buffer.remaining() < bytes) {
      flush();
    }
    return buffer;
  }

  void put(Bytes bytes) throws IOException {
    if (bytes.size() <= buffer.remaining()) {
      bytes.writeTo(buffer);
    } else {
      put(bytes.asByteBuffer());
    }
  }

  private void put(ByteBuffer bytes) throws IOException {
    int end = bytes.limit();
    while (bytes.position() < end) {
      int room = room(1).remaining();
      bytes.limit(Math.min(end, bytes.position() + room));
      buffer.put(bytes);
      bytes.limit(end);
    }
  }

  void endRecord() throws IOException {
    updateChecksum();
    room(StoredRecord.CRC_BYTES).putInt((int) crc.getValue());
    putZeros((int) (StoredRecord.aligned(offset()) - offset()));
  }

  void putZeros(int bytes) throws IOException {
    for (int left = bytes; left > 0; ) {
      int part = Math.min(left, ZEROS.capacity());
      put(ZEROS.duplicate().limit(part));
      left -= part;
    }
  }

  private void updateChecksum() {
    int position = buffer.position();
    buffer.limit(position).position(checked);
    crc.update(buffer);
    buffer.limit(buffer.capacity());
    checked = position;
  }

  /** Writes the content of the buffer to the file. */
  void flush() throws IOException {
    updateChecksum();
    buffer.flip();
    int bytes = buffer.remaining();
    file.write(buffer, bufferStart);
    bufferStart += bytes;
    buffer.clear();
    checked = 0;
  }
}
