// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.GroupId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a batch from RocksDB's write-ahead log, to find the entry that is damaged.
 *
 * <pre>
 *   sequence of the first operation (8)  count (4)  operations        little endian
 *   put      5  column family  key  value       a varint with the length precedes each
 *   delete   4  column family  key
 *   range   14  column family  key  key
 * </pre>
 */
final class BatchReader {
  private static final int HEADER_BYTES = 12;
  private static final int DELETE = 4;
  private static final int PUT = 5;
  private static final int DELETE_RANGE = 14;

  /** An entry of a group. Index 0 stands for the group's other records. */
  record Place(GroupId group, long index) {}

  private BatchReader() {}

  /** Returns whether a record is long enough for a batch. */
  static boolean isBatch(byte[] record) {
    return record.length >= HEADER_BYTES;
  }

  static long firstSequence(byte[] batch) {
    return littleEndian(batch).getLong();
  }

  static int count(byte[] batch) {
    return littleEndian(batch).getInt(Long.BYTES);
  }

  /** Returns the last entry or other record that a batch stores, if there is one. */
  static Optional<Place> lastPut(byte[] batch) {
    Walk walk = new Walk(batch);
    walk.toEnd();
    return Optional.ofNullable(walk.place);
  }

  /**
   * Returns the first entry of a damaged batch that does not match its checksum. If all readable
   * entries match, the damage is between them. The method then returns the first entry of the
   * batch.
   */
  static Optional<Place> brokenPut(byte[] batch) {
    Walk walk = new Walk(batch);
    Place first = null;
    while (walk.next()) {
      if (walk.broken) {
        return Optional.ofNullable(walk.place);
      }
      first = first == null ? walk.place : first;
    }
    return Optional.ofNullable(first);
  }

  private static ByteBuffer littleEndian(byte[] batch) {
    return ByteBuffer.wrap(batch).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Reads the operations of a batch one by one. Stops at the first invalid one. */
  private static final class Walk {
    private final EntryFormat format = new EntryFormat();
    private final ByteBuffer rest;

    /** Entry that the last put operation stores. */
    private @Nullable Place place;

    /** The value of this entry does not match its checksum. */
    private boolean broken;

    Walk(byte[] batch) {
      rest = littleEndian(batch);
      rest.position(Math.min(HEADER_BYTES, batch.length));
    }

    void toEnd() {
      while (next()) {}
    }

    boolean next() {
      try {
        return rest.hasRemaining() && readOperation();
      } catch (BufferUnderflowException | IllegalArgumentException _) {
        return false;
      }
    }

    private boolean readOperation() {
      int operation = rest.get();
      readVarint(); // the column family, which the length of the key also shows
      byte[] key = readBytes();
      switch (operation) {
        case PUT -> readPut(key);
        case DELETE_RANGE -> readBytes();
        case DELETE -> {}
        default -> {
          return false;
        }
      }
      return true;
    }

    private void readPut(byte[] key) {
      if (key.length == MetaFormat.KEY_BYTES) {
        readBytes();
        place = new Place(new GroupId(ByteBuffer.wrap(key).getLong()), 0);
        broken = false;
      } else if (key.length == EntryFormat.KEY_BYTES) {
        long group = EntryFormat.groupOf(key);
        long index = EntryFormat.indexOf(key);
        place = new Place(new GroupId(group), index);
        broken = true; // remains true if the end of the value is missing
        broken = !format.isIntact(group, index, readBytes());
      } else {
        throw new IllegalArgumentException("unknown key");
      }
    }

    private byte[] readBytes() {
      int length = readVarint();
      if (length < 0 || length > rest.remaining()) {
        throw new BufferUnderflowException();
      }
      byte[] bytes = new byte[length];
      rest.get(bytes);
      return bytes;
    }

    private int readVarint() {
      int value = 0;
      for (int shift = 0; shift < Integer.SIZE; shift += 7) {
        byte part = rest.get();
        value |= (part & 0x7f) << shift;
        if (part >= 0) {
          return value;
        }
      }
      throw new IllegalArgumentException("invalid number");
    }
  }
}
