// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.model.LogEntry;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An idempotency key with its first command. Entries are equal if their keys are. An entry does not
 * change after the outcome of its command is known, so another thread can write it to a snapshot.
 *
 * <pre>
 *   hash (16)  hash of the command (8)  time (8)  size of the result, or -1 (4)  result
 * </pre>
 *
 * <p>A client can send many keys with one hash code. A map needs their order for its trees.
 */
final class KeyTableEntry implements Comparable<KeyTableEntry> {
  /** Size of the stored form without the result. */
  static final int HEADER_BYTES = 4 * Long.BYTES + Integer.BYTES;

  /** Takes the place of an entry that has ended, so that its result can be collected. */
  static final KeyTableEntry ENDED = new KeyTableEntry(0, 0, 0, 0);

  private final long high;
  private final long low;
  private final long fingerprint;
  private final long time;
  private byte @Nullable [] result;

  private KeyTableEntry(long high, long low, long fingerprint, long time) {
    this.high = high;
    this.low = low;
    this.fingerprint = fingerprint;
    this.time = time;
  }

  static KeyTableEntry of(LogEntry command) {
    Bytes payload = command.payload();
    int start = KeyedCommand.startIn(command);
    return new KeyTableEntry(
        payload.getLong(start + KeyedCommand.KEY_AT),
        payload.getLong(start + KeyedCommand.KEY_AT + Long.BYTES),
        payload.getLong(start + KeyedCommand.FINGERPRINT_AT),
        command.time());
  }

  long time() {
    return time;
  }

  boolean hasSameCommand(KeyTableEntry other) {
    return fingerprint == other.fingerprint;
  }

  @Nullable
  Bytes result() {
    return result == null ? null : Bytes.wrap(result);
  }

  int resultBytes() {
    return result == null ? 0 : result.length;
  }

  void keep(Bytes outcome) {
    result = outcome.toByteArray();
  }

  void writeTo(ByteBuffer target) {
    target.putLong(high).putLong(low).putLong(fingerprint).putLong(time);
    if (result == null) {
      target.putInt(-1);
    } else {
      target.putInt(result.length).put(result);
    }
  }

  /** Returns the entry that {@link #writeTo} wrote, or null if its result has an invalid size. */
  static @Nullable KeyTableEntry readFrom(ByteBuffer source) {
    KeyTableEntry keyEntry =
        new KeyTableEntry(source.getLong(), source.getLong(), source.getLong(), source.getLong());
    int size = source.getInt();
    if (size < -1 || size > Math.min(source.remaining(), KeyTable.MAX_RESULT_BYTES)) {
      return null;
    }
    if (size >= 0) {
      keyEntry.result = new byte[size];
      source.get(keyEntry.result);
    }
    return keyEntry;
  }

  @Override
  public int compareTo(KeyTableEntry other) {
    return high != other.high ? Long.compare(high, other.high) : Long.compare(low, other.low);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof KeyTableEntry keyEntry && high == keyEntry.high && low == keyEntry.low;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(high ^ low);
  }
}
