// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.CorruptLogException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The binary format of a log entry in the database.
 *
 * <pre>
 *   key    group (8)  index (8)                       big endian, so that keys sort as numbers
 *   value  format (1)  kind (1)  term (8)  time (8)  crc (4)  payload
 * </pre>
 *
 * <p>The checksum is a CRC32C of the key and the value. So it also finds a block that belongs to
 * another entry, and an old block that was not overwritten.
 *
 * <p>Format 1, of preview 1, has no time; see {@link LogConversion}. A later format must keep the
 * checksum in its place, or raise the format in the {@link Identity}. Otherwise this release would
 * take its entries for damaged.
 *
 * <p>Only one thread at a time may use an object of this class.
 */
final class EntryFormat {
  static final int KEY_BYTES = 16;
  static final int HEADER_BYTES = 22;

  private static final byte FORMAT = 2;
  private static final int CRC_AT = 18;
  private static final byte OLD_FORMAT = 1;
  private static final int OLD_CRC_AT = 10;

  private final CRC32C crc = new CRC32C();
  private final ByteBuffer prefix = ByteBuffer.allocate(KEY_BYTES + CRC_AT);

  static byte[] key(long group, long index) {
    return ByteBuffer.allocate(KEY_BYTES).putLong(group).putLong(index).array();
  }

  static long groupOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong();
  }

  static long indexOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong(Long.BYTES);
  }

  static int valueBytes(LogEntry entry) {
    return HEADER_BYTES + entry.payload().size();
  }

  /** Writes the value of an entry into a buffer, which must have enough space. */
  void write(GroupId group, LogEntry entry, ByteBuffer target) {
    prefix.clear();
    prefix.putLong(group.value()).putLong(entry.index());
    prefix.put(FORMAT).put((byte) entry.kind().code()).putLong(entry.term()).putLong(entry.time());
    crc.reset();
    crc.update(prefix.array());
    entry.payload().update(crc);
    target.put(prefix.array(), KEY_BYTES, CRC_AT).putInt((int) crc.getValue());
    entry.payload().writeTo(target);
  }

  /**
   * Returns the entry that a value contains. The entry uses the array of the value, without a copy.
   *
   * @throws CorruptLogException if the value is damaged or belongs to another group or index
   */
  LogEntry read(GroupId group, long index, byte[] value) throws CorruptLogException {
    if (!isIntact(group.value(), index, value)) {
      throw new CorruptLogException(group, index, "the stored entry does not match its checksum");
    }
    ByteBuffer header = ByteBuffer.wrap(value);
    int format = Byte.toUnsignedInt(header.get());
    try {
      if (format != FORMAT && format != OLD_FORMAT) {
        throw UnknownFormatException.of("it", format, FORMAT);
      }
      EntryKind kind = EntryKind.ofCode(header.get());
      long term = header.getLong();
      long time = isOld(value) ? 0 : header.getLong();
      int payloadAt = header.position() + Integer.BYTES;
      Bytes payload = Bytes.wrap(value, payloadAt, value.length - payloadAt);
      if (kind == EntryKind.CONFIGURATION && isOld(value)) {
        payload = ClusterConfiguration.fromBytes(payload).toBytes();
      }
      return new LogEntry(index, term, time, kind, payload);
    } catch (IllegalArgumentException e) {
      throw new CorruptLogException(group, index, "the entry", e);
    }
  }

  /** Returns whether a value has the format of preview 1. */
  static boolean isOld(byte[] value) {
    return value.length > 0 && value[0] == OLD_FORMAT;
  }

  /** Returns whether a value matches its checksum. */
  boolean isIntact(long group, long index, byte[] value) {
    int crcAt = isOld(value) ? OLD_CRC_AT : CRC_AT;
    int payloadAt = crcAt + Integer.BYTES;
    if (value.length < payloadAt) {
      return false;
    }
    prefix.clear();
    prefix.putLong(group).putLong(index).put(value, 0, crcAt);
    crc.reset();
    crc.update(prefix.array(), 0, prefix.position());
    crc.update(value, payloadAt, value.length - payloadAt);
    return (int) crc.getValue() == ByteBuffer.wrap(value).getInt(crcAt);
  }
}
