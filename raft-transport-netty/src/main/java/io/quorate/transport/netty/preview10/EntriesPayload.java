// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.preview10;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.transport.netty.codec.FrameEncoder;
import io.quorate.transport.netty.codec.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The log entries behind the header of an AppendEntries, or the commands behind that of a Propose.
 * {@code preview10.proto} describes the format.
 */
record EntriesPayload(List<LogEntry> entries) implements FrameEncoder.Payload {
  private static final int ENTRY_HEAD_BYTES = 21;

  /** Returns commands for the leader in the format of entries. Their place does not matter. */
  static EntriesPayload ofCommands(EntryKind kind, List<Bytes> commands) {
    return new EntriesPayload(
        commands.stream().map(command -> new LogEntry(1, 1, kind, command)).toList());
  }

  @Override
  public long size() {
    long size = 0;
    for (LogEntry entry : entries) {
      size += ENTRY_HEAD_BYTES + entry.payload().size();
    }
    return size;
  }

  @Override
  public void writeTo(ByteBuffer target) {
    for (LogEntry entry : entries) {
      target.putInt(entry.payload().size());
      target.put((byte) entry.kind().code());
      target.putLong(entry.term()).putLong(entry.time());
      entry.payload().writeTo(target);
    }
  }

  /**
   * Returns consecutive entries. Copies each payload into an array of its own, because entries and
   * their commands can live much longer than the others of the same message.
   *
   * @throws IllegalArgumentException if an entry is invalid, or if the core could not read its
   *     payload
   * @throws ProtocolException if the source does not contain exactly this number of entries
   */
  static List<LogEntry> read(ByteBuffer source, int count, long firstIndex)
      throws ProtocolException {
    if (count < 0 || count > source.remaining() / ENTRY_HEAD_BYTES) {
      throw new ProtocolException(count + " entries do not fit into " + source.remaining() + " B");
    }
    LogEntry[] entries = new LogEntry[count];
    for (int i = 0; i < count; i++) {
      if (source.remaining() < ENTRY_HEAD_BYTES) {
        throw new ProtocolException("the bytes end before entry " + (firstIndex + i));
      }
      int size = source.getInt();
      EntryKind kind = EntryKind.ofCode(source.get());
      long term = HeaderReader.count("term of an entry", source.getLong());
      long time = HeaderReader.count("time of an entry", source.getLong());
      if (size < 0 || size > source.remaining()) {
        throw new ProtocolException(
            "entry " + (firstIndex + i) + " claims a size of " + size + " B");
      }
      byte[] payloadBytes = new byte[size];
      source.get(payloadBytes);
      Bytes payload = Bytes.wrap(payloadBytes);
      requireReadable(kind, payload);
      entries[i] = new LogEntry(firstIndex + i, term, time, kind, payload);
    }
    if (source.hasRemaining()) {
      throw new ProtocolException(source.remaining() + " B follow the last entry");
    }
    return List.of(entries);
  }

  /** Checks the payloads that the core itself reads as soon as the entries are in the log. */
  private static void requireReadable(EntryKind kind, Bytes payload) {
    if (kind == EntryKind.CONFIGURATION) {
      ClusterConfiguration.fromBytes(payload);
    } else if (kind == EntryKind.OUTCOME) {
      CommandOutcome.fromBytes(payload);
    }
  }
}
