// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.model.LogEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of applied commands, with their results. A key ends only by the time of the
 * entries: a full table refuses new keys, and does not push out old ones. The results have no
 * influence on the decisions, because servers may keep different ones.
 *
 * <pre>
 *   {@link KeyLimits}  number of keys (4)  {@link KeyTableEntry}s, the oldest first
 * </pre>
 */
final class KeyTable {
  /**
   * Size of the largest result that is kept. {@link KeyTableEntry#readFrom} refuses a larger one in
   * a snapshot.
   */
  static final int MAX_RESULT_BYTES = 64 << 10;

  /** Room for results, for each key that the table may have. One result may use that of others. */
  private static final int RESULT_BYTES_PER_KEY = 256;

  private static final SessionDecision APPLY = new SessionDecision.Apply();

  private final Map<KeyTableEntry, KeyTableEntry> byKey = new LinkedHashMap<>();

  /** The same entries from {@link #first} on, oldest first. A capture copies only this array. */
  private final List<KeyTableEntry> byAge = new ArrayList<>();

  private int first;
  private KeyLimits limits;
  private long resultBytes;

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
    while (first < byAge.size() && time - byAge.get(first).time() >= limits.keepMillis()) {
      KeyTableEntry keyEntry = byAge.set(first++, KeyTableEntry.ENDED);
      byKey.remove(keyEntry);
      resultBytes -= keyEntry.resultBytes();
    }
    if (first > byKey.size() / 4) {
      byAge.subList(0, first).clear();
      first = 0;
    }
  }

  /** Decides whether the state machine applies a command. If so, its key is in use from now on. */
  SessionDecision decide(LogEntry entry) {
    KeyTableEntry keyEntry = KeyTableEntry.of(entry);
    KeyTableEntry earlier = byKey.get(keyEntry);
    if (earlier != null) {
      return earlier.hasSameCommand(keyEntry)
          ? new SessionDecision.Repeat(earlier.result())
          : SessionDecision.KeyRefused.REUSED;
    }
    if (byKey.size() >= limits.maxKeys()) {
      return SessionDecision.KeyRefused.NO_ROOM;
    }
    add(keyEntry);
    return APPLY;
  }

  private void add(KeyTableEntry keyEntry) {
    byKey.put(keyEntry, keyEntry);
    byAge.add(keyEntry);
    resultBytes += keyEntry.resultBytes();
  }

  /** Keeps the result of the command that was allowed last, if there is room for it. */
  void keep(LogEntry applied, Bytes result) {
    long room = Math.max(MAX_RESULT_BYTES, (long) RESULT_BYTES_PER_KEY * limits.maxKeys());
    if (result.size() <= Math.min(MAX_RESULT_BYTES, room - resultBytes)) {
      byAge.get(newest(applied)).keep(result);
      resultBytes += result.size();
    }
  }

  /** Frees the key of the command that was allowed last, which has had no effect and no result. */
  void free(LogEntry command) {
    byKey.remove(byAge.remove(newest(command)));
  }

  /** Returns the position of the newest key, which must belong to this command. */
  private int newest(LogEntry command) {
    int last = byAge.size() - 1;
    if (last < first || !byAge.get(last).equals(KeyTableEntry.of(command))) {
      throw new IllegalArgumentException(command + " does not have the newest key");
    }
    return last;
  }

  /** Returns the room for further keys, or null if there is plenty. */
  @Nullable
  KeyTableCapacity capacity() {
    int nearlyAll =
        (int) Math.max(1, (long) limits.maxKeys() * KeyTableCapacity.NEARLY_FULL_PERCENT / 100);
    return byKey.size() < nearlyAll
        ? null
        : new KeyTableCapacity(
            limits, hasAtLeastUntil(nearlyAll), hasAtLeastUntil(limits.maxKeys()));
  }

  /** Returns the time from which on fewer keys than this are left, or 0 if there are fewer now. */
  private long hasAtLeastUntil(int keys) {
    return keys < 1 || byKey.size() < keys
        ? 0
        : byAge.get(byAge.size() - keys).time() + limits.keepMillis();
  }

  /** Captures the keys, to follow these bytes. */
  SessionTableSnapshot capture(byte[] sessions) {
    return capture(sessions, byAge.size());
  }

  /** Captures the keys without that of the command that was allowed last. */
  SessionTableSnapshot captureBefore(byte[] sessions, LogEntry command) {
    return capture(sessions, newest(command));
  }

  private SessionTableSnapshot capture(byte[] sessions, int end) {
    ByteBuffer head = ByteBuffer.allocate(sessions.length + KeyLimits.BYTES + Integer.BYTES);
    limits.toBytes().writeTo(head.put(sessions));
    head.putInt(end - first);
    return new SessionTableSnapshot(head.array(), byAge.subList(first, end).toArray(), resultBytes);
  }

  /** Returns the table that a capture has written. Refuses any other bytes. */
  static KeyTable readFrom(ByteBuffer source) {
    KeyLimits limits = KeyLimits.readFrom(source);
    int count = source.getInt();
    if (limits == null || count < 0) {
      throw new IllegalArgumentException("invalid idempotency keys: " + count + " with " + limits);
    }
    KeyTable table = new KeyTable(limits);
    for (int i = 0; i < count; i++) {
      KeyTableEntry keyEntry = KeyTableEntry.readFrom(source);
      if (keyEntry == null || table.byKey.containsKey(keyEntry)) {
        throw new IllegalArgumentException("invalid idempotency key number " + i);
      }
      table.add(keyEntry);
    }
    return table;
  }
}
