// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.HardStateFormat;
import io.quorate.spi.LogWrite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The bodies of {@link RecordType#CHANGE} and {@link RecordType#STATE} records.
 *
 * <pre>
 *   change         flags (1)  [hard state]  [base]  [index from which entries are removed (8)]
 *   state          hard state  base  last index (8)  list of term starts  list of control entries
 *                  number of added entries (8)  their size (8)  list of {@code SparseIndex}
 *   term start     index (8)  term (8)
 *   control entry  index (8)  term (8)  time (8)  kind (1)  payload
 *   base           index (8)  term (8)  index of the configuration (8)  time (8)
 *                  list of left-out indexes (8)  configuration
 *   payload, configuration: size (4)  bytes          list: number of elements (4)  elements
 * </pre>
 */
public final class StateFormat {
  private static final int HARD_STATE = 1;
  private static final int BASE = 2;
  private static final int TRUNCATION = 4;

  private StateFormat() {}

  /** Returns the changes of a write, except the new entries. */
  public static ByteBuffer change(LogWrite write) {
    HardState hardState = write.hardState();
    SnapshotMetadata base = write.base();
    ByteBuffer body = ByteBuffer.allocate(1
        + (hardState == null ? 0 : HardStateFormat.size(hardState))
        + (base == null ? 0 : size(base))
        + Long.BYTES);
    body.put((byte) ((hardState == null ? 0 : HARD_STATE)
        | (base == null ? 0 : BASE)
        | (write.truncateFrom() == 0 ? 0 : TRUNCATION)));
    if (hardState != null) {
      HardStateFormat.write(hardState, body);
    }
    if (base != null) {
      write(base, body);
    }
    if (write.truncateFrom() != 0) {
      body.putLong(write.truncateFrom());
    }
    return body.flip();
  }

  public static LogWrite readChange(GroupId group, ByteBuffer body) {
    int flags = Byte.toUnsignedInt(body.get());
    if ((flags & ~(HARD_STATE | BASE | TRUNCATION)) != 0) {
      throw UnknownFormatException.ofNewer("a change with the flags " + flags);
    }
    HardState hardState = (flags & HARD_STATE) == 0 ? null : HardStateFormat.read(body);
    SnapshotMetadata base = (flags & BASE) == 0 ? null : readBase(body);
    long truncateFrom = (flags & TRUNCATION) == 0 ? 0 : body.getLong();
    return new LogWrite(group, hardState, base, truncateFrom, List.of());
  }

  /** Returns the size of {@link #write(RecoveredLog, ByteBuffer)}. */
  public static int size(RecoveredLog log) {
    int controlBytes = 0;
    for (LogEntry entry : log.controlEntries()) {
      controlBytes += 29 + entry.payload().size();
    }
    return HardStateFormat.size(log.hardState())
        + size(log.base())
        + 16
        + 16 * log.termStarts().size()
        + controlBytes;
  }

  /** Writes the part of a state that {@link #readState} reads. */
  public static void write(RecoveredLog log, ByteBuffer body) {
    HardStateFormat.write(log.hardState(), body);
    write(log.base(), body);
    body.putLong(log.lastIndex()).putInt(log.termStarts().size());
    log.termStarts().forEach(start -> body.putLong(start.index()).putLong(start.term()));
    body.putInt(log.controlEntries().size());
    for (LogEntry entry : log.controlEntries()) {
      body.putLong(entry.index()).putLong(entry.term()).putLong(entry.time());
      body.put((byte) entry.kind().code());
      write(entry.payload(), body);
    }
  }

  public static RecoveredLog readState(ByteBuffer body) {
    HardState hardState = HardStateFormat.read(body);
    SnapshotMetadata base = readBase(body);
    long lastIndex = body.getLong();
    List<EntryId> termStarts = new ArrayList<>();
    for (int left = body.getInt(); left > 0; left--) {
      termStarts.add(new EntryId(body.getLong(), body.getLong()));
    }
    List<LogEntry> controlEntries = new ArrayList<>();
    for (int left = body.getInt(); left > 0; left--) {
      controlEntries.add(new LogEntry(
          body.getLong(),
          body.getLong(),
          body.getLong(),
          EntryKind.ofCode(body.get()),
          readBytes(body)));
    }
    return new RecoveredLog(hardState, base, lastIndex, termStarts, controlEntries);
  }

  private static int size(SnapshotMetadata base) {
    return 40
        + Long.BYTES * base.leftOut().size()
        + base.configuration().toBytes().size();
  }

  private static void write(SnapshotMetadata base, ByteBuffer body) {
    EntryId last = base.lastIncluded();
    body.putLong(last.index()).putLong(last.term()).putLong(base.configurationIndex());
    body.putLong(base.time()).putInt(base.leftOut().size());
    base.leftOut().forEach(body::putLong);
    write(base.configuration().toBytes(), body);
  }

  private static SnapshotMetadata readBase(ByteBuffer body) {
    EntryId last = new EntryId(body.getLong(), body.getLong());
    long configurationIndex = body.getLong();
    long time = body.getLong();
    List<Long> leftOut = new ArrayList<>();
    for (int left = body.getInt(); left > 0; left--) {
      leftOut.add(body.getLong());
    }
    ClusterConfiguration configuration = ClusterConfiguration.fromBytes(readBytes(body));
    return new SnapshotMetadata(last, configuration, configurationIndex, leftOut, time);
  }

  private static void write(Bytes bytes, ByteBuffer body) {
    body.putInt(bytes.size());
    bytes.writeTo(body);
  }

  private static Bytes readBytes(ByteBuffer body) {
    byte[] bytes = new byte[body.getInt()];
    body.get(bytes);
    return Bytes.wrap(bytes);
  }
}
