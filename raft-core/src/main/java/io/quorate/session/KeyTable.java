// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.model.LogEntry;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of applied commands, with their results. A key ends only by the time of the
 * entries: a full table refuses new keys, and does not push out old ones. The results have no
 * influence on the decisions, because servers may keep different ones.
 *
 * <pre>
 *   table  {@link KeyLimits}  number of keys (4)  keys, the oldest first
 *   key    hash (16)  hash of the command (8)  time (8)  size of the result, or -1 (4)  result
 * </pre>
 */
final class KeyTable {
  /** Room for results, for each key that the table may have. One result may use that of others. */
  private static final int RESULT_BYTES_PER_KEY = 256;

  private static final int MAX_RESULT_BYTES = 64 << 10;
  private static final int WRITTEN_BYTES_PER_KEY = 4 * Long.BYTES + Integer.BYTES;
  private static final Verdict APPLY = new Verdict.Apply();

  /** A client can send many keys with one hash code. The map needs their order for its trees. */
  private record Key(long high, long low) implements Comparable<Key> {
    static Key of(LogEntry entry) {
      int at = KeyedCommand.startIn(entry) + KeyedCommand.KEY_AT;
      return new Key(entry.payload().getLong(at), entry.payload().getLong(at + Long.BYTES));
    }

    @Override
    public int compareTo(Key other) {
      return high != other.high ? Long.compare(high, other.high) : Long.compare(low, other.low);
    }
  }

  private static final class Use {
    final long fingerprint;
    final long time;
    byte @Nullable [] result;

    Use(long fingerprint, long time) {
      this.fingerprint = fingerprint;
      this.time = time;
    }

    int resultBytes() {
      return result == null ? 0 : result.length;
    }
  }

  private final Map<Key, Use> uses = new LinkedHashMap<>();
  private KeyLimits limits;
  private long resultBytes;

  /** No key is older than this time. */
  private long oldest;

  KeyTable(KeyLimits limits) {
    this.limits = limits;
  }

  KeyLimits limits() {
    return limits;
  }

  void setLimits(KeyLimits limits) {
    this.limits = limits;
  }

  /** Forgets the keys that have ended at the time of an entry. */
  void expire(long time) {
    if (time - oldest < limits.keepMillis()) {
      return;
    }
    for (Iterator<Use> all = uses.values().iterator(); all.hasNext(); ) {
      Use use = all.next();
      if (time - use.time < limits.keepMillis()) {
        oldest = use.time;
        return;
      }
      resultBytes -= use.resultBytes();
      all.remove();
    }
    oldest = time;
  }

  /** Decides whether the state machine applies a command. If so, its key is in use from now on. */
  Verdict decide(LogEntry entry) {
    Key key = Key.of(entry);
    long fingerprint =
        entry.payload().getLong(KeyedCommand.startIn(entry) + KeyedCommand.FINGERPRINT_AT);
    Use first = uses.get(key);
    if (first != null) {
      return first.fingerprint == fingerprint
          ? new Verdict.Repeat(first.result == null ? null : Bytes.wrap(first.result))
          : new Verdict.KeyRefused(KeyedCommand.REUSED);
    }
    if (uses.size() >= limits.maxKeys()) {
      return new Verdict.KeyRefused(KeyedCommand.NO_ROOM);
    }
    uses.put(key, new Use(fingerprint, entry.time()));
    return APPLY;
  }

  /** Keeps the result of an applied command, if there is room for it. */
  void keep(LogEntry applied, Bytes result) {
    Use use = uses.get(Key.of(applied));
    long room = Math.max(MAX_RESULT_BYTES, (long) RESULT_BYTES_PER_KEY * limits.maxKeys());
    if (use != null && result.size() <= Math.min(MAX_RESULT_BYTES, room - resultBytes)) {
      use.result = result.toByteArray();
      resultBytes += result.size();
    }
  }

  /** Frees the key of a command that was allowed, but has had no effect and has no result. */
  void free(LogEntry command) {
    uses.remove(Key.of(command));
  }

  /** Returns the number of bytes that {@link #writeTo} writes. */
  long bytes() {
    return KeyLimits.BYTES
        + Integer.BYTES
        + (long) WRITTEN_BYTES_PER_KEY * uses.size()
        + resultBytes;
  }

  void writeTo(ByteBuffer target) {
    limits.toBytes().writeTo(target);
    target.putInt(uses.size());
    uses.forEach((key, use) -> {
      target.putLong(key.high).putLong(key.low).putLong(use.fingerprint).putLong(use.time);
      if (use.result == null) {
        target.putInt(-1);
      } else {
        target.putInt(use.result.length).put(use.result);
      }
    });
  }

  /** Returns the table that {@link #writeTo} wrote. Refuses any other bytes. */
  static KeyTable readFrom(ByteBuffer source) {
    KeyLimits limits = KeyLimits.readFrom(source);
    int count = source.getInt();
    if (limits == null || count < 0) {
      throw new IllegalArgumentException("invalid idempotency keys: " + count + " with " + limits);
    }
    KeyTable table = new KeyTable(limits);
    for (int i = 0; i < count; i++) {
      Key key = new Key(source.getLong(), source.getLong());
      Use use = new Use(source.getLong(), source.getLong());
      int size = source.getInt();
      if (size < -1 || size > source.remaining() || table.uses.put(key, use) != null) {
        throw new IllegalArgumentException("invalid idempotency key number " + i);
      }
      if (size >= 0) {
        use.result = new byte[size];
        source.get(use.result);
        table.resultBytes += size;
      }
    }
    return table;
  }
}
