// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

import io.quorate.model.GroupId;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A whole record in a segment.
 *
 * <pre>
 *   life (8)  batch (8)  group (8)  size of the body (4)  type (4)  body  crc (4)  zeros
 * </pre>
 *
 * <p>The checksum is a CRC32C of all bytes before it. Zeros fill the record up to a multiple of 8
 * bytes, so that the next record is easy to find after a damaged one.
 *
 * @param start offset of the record in its file
 * @param end offset of the next record
 * @param batch number of the batch that contains the record. Batches are numbered through all
 *     segments.
 * @param group group to which the record belongs; meaningless for {@link RecordType#SEGMENT} and
 *     {@link RecordType#END}
 * @param type code of the {@link RecordType}
 * @param body content, valid until the next record is read
 */
public record StoredRecord(
    long start, long end, long batch, GroupId group, int type, ByteBuffer body) {
  public static final int HEADER_BYTES = 32;
  static final int BATCH_AT = 8;
  public static final int GROUP_AT = 16;
  public static final int SIZE_AT = 24;
  public static final int TYPE_AT = 28;
  public static final int CRC_BYTES = 4;
  public static final int ALIGNMENT = 8;

  static long aligned(long offset) {
    return offset + ALIGNMENT - 1 & -ALIGNMENT;
  }

  /** Returns the size of a record whose body has this size. */
  public static long bytesFor(long bodyBytes) {
    return aligned(HEADER_BYTES + bodyBytes + CRC_BYTES);
  }

  public boolean is(RecordType other) {
    return type == other.code();
  }

  /** Returns the last eight bytes of a batch: the checksum of its last record, and the padding. */
  public static long lastBytesOf(long life, long batch) {
    ByteBuffer end = ByteBuffer.allocate(HEADER_BYTES)
        .putLong(0, life)
        .putLong(BATCH_AT, batch)
        .putLong(GROUP_AT, GroupId.FIRST.value())
        .putInt(TYPE_AT, RecordType.END.code());
    CRC32C crc = new CRC32C();
    crc.update(end);
    return crc.getValue() << Integer.SIZE;
  }
}
