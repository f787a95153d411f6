// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The body of an {@link RecordType#ENTRIES} record: consecutive entries of one term, which are read
 * one after the other. Either all of them are of a control kind or none, because preview 10 looks
 * only at the first entry when it starts.
 *
 * <pre>
 *   index of the first entry (8)  number of entries (4)  term (8)  entries
 *   entry: size of the payload (4)  kind (1)  version (4)  time (8)  payload
 * </pre>
 *
 * <p>The version is reserved for the version of the state machine. It is always 0 today.
 */
public final class EntryBlock {
  /** Size from which a block gets no further entry. A reader always reads whole blocks. */
  private static final int FULL_BYTES = 32 << 10;

  private static final int HEADER_BYTES = 20;
  private static final int ENTRY_HEADER_BYTES = 17;

  private final ByteBuffer body;
  private final long end;
  private final long term;
  private long index;
  private int payloadBytes;
  private long time;
  private EntryKind kind = EntryKind.NO_OP;

  /** Starts to read a block. */
  public EntryBlock(ByteBuffer body) {
    this.body = body;
    this.index = body.getLong() - 1;
    this.end = index + body.getInt();
    this.term = body.getLong();
  }

  /**
   * Writes the first of these entries.
   *
   * @return number of written entries, at least one
   */
  public static int write(RecordWriter writer, GroupId group, List<LogEntry> entries)
      throws IOException {
    LogEntry first = entries.get(0);
    int count = 0;
    long bytes = HEADER_BYTES;
    while (count < entries.size() && bytes < FULL_BYTES && fits(entries.get(count), first)) {
      long next = bytes + ENTRY_HEADER_BYTES + entries.get(count).payload().size();
      if (count > 0 && next > 2 * FULL_BYTES) {
        break; // A large entry gets its own block.
      }
      bytes = next;
      count++;
    }
    writer.beginRecord(RecordType.ENTRIES, group, Math.toIntExact(bytes));
    writer.room(HEADER_BYTES).putLong(first.index()).putInt(count).putLong(first.term());
    for (int i = 0; i < count; i++) {
      LogEntry entry = entries.get(i);
      writer
          .room(ENTRY_HEADER_BYTES)
          .putInt(entry.payload().size())
          .put((byte) entry.kind().code())
          .putInt(0)
          .putLong(entry.time());
      writer.put(entry.payload());
    }
    writer.endRecord();
    return count;
  }

  private static boolean fits(LogEntry entry, LogEntry first) {
    return entry.term() == first.term()
        && entry.kind().isControl() == first.kind().isControl();
  }

  /** Returns about how many bytes these entries need in the log. */
  public static long estimatedBytes(List<LogEntry> entries) {
    long bytes = 0;
    for (LogEntry entry : entries) {
      bytes += ENTRY_HEADER_BYTES + entry.payload().size();
    }
    return bytes + bytes / 512;
  }

  /** Moves to the next entry. Returns false if there is none. */
  public boolean next() {
    if (index == end) {
      return false;
    }
    body.position(body.position() + payloadBytes);
    index++;
    payloadBytes = body.getInt();
    kind = EntryKind.ofCode(body.get());
    body.getInt();
    time = body.getLong();
    return true;
  }

  public long index() {
    return index;
  }

  public int payloadBytes() {
    return payloadBytes;
  }

  /** Returns the current entry with a copy of its payload. */
  public LogEntry entry() {
    return new LogEntry(
        index, term, time, kind, Bytes.copyOf(body.slice(body.position(), payloadBytes)));
  }

  /**
   * Returns a log with all entries of this block at its end. Copies only the first entry of a term
   * and those that may be control entries, because a log can have millions of others.
   *
   * @throws IllegalArgumentException if the block does not fit the log
   */
  public RecoveredLog appendTo(GroupId group, RecoveredLog log) {
    if (index != log.lastIndex()) {
      throw new IllegalArgumentException(
          "entry " + (index + 1) + " cannot follow index " + log.lastIndex());
    }
    List<EntryId> starts = log.termStarts();
    boolean beginsTerm = starts.isEmpty() || starts.getLast().term() != term;
    RecoveredLog result = log;
    List<LogEntry> row = new ArrayList<>();
    while (next()) {
      if (beginsTerm || kind.isControl() || kind == EntryKind.EXTENSION) {
        row.add(entry());
        beginsTerm = false;
      } else if (!row.isEmpty()) {
        result = with(row, group, result);
        row = new ArrayList<>();
      }
    }
    return endingAt(end, row.isEmpty() ? result : with(row, group, result));
  }

  private static RecoveredLog with(List<LogEntry> row, GroupId group, RecoveredLog log) {
    return LogOutline.after(
        endingAt(row.getFirst().index() - 1, log), new LogWrite(group, null, null, 0, row));
  }

  private static RecoveredLog endingAt(long last, RecoveredLog log) {
    return new RecoveredLog(
        log.hardState(), log.base(), last, log.termStarts(), log.controlEntries());
  }

  /** Returns the index of the last entry in the body of a block. */
  public static long lastIndex(ByteBuffer body) {
    return body.getLong(0) + body.getInt(Long.BYTES) - 1;
  }
}
