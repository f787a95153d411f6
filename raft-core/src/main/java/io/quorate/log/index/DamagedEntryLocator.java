// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.format.RecordType;
import io.quorate.log.format.StoredRecord;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An entry that a message about damage names.
 *
 * @param index index of the entry, or 0 for another record of the group
 */
public record DamagedEntryLocator(GroupId group, long index) {
  /** Returns the first entry of a record, or null if the record belongs to no group. */
  public static @Nullable DamagedEntryLocator firstOf(StoredRecord record) {
    return of(record.type(), record.group().value(), record.body());
  }

  /**
   * Returns the first entry of a damaged record, or null if its header is damaged. Other damage can
   * lead to a wrong result; see {@link #isPlausible}.
   *
   * @param start beginning of the record
   * @param life life of the segment; see {@code SegmentName}
   */
  public static @Nullable DamagedEntryLocator firstOfDamaged(ByteBuffer start, long life) {
    return start.getLong(0) == life
        ? of(
            start.getInt(StoredRecord.TYPE_AT),
            start.getLong(StoredRecord.GROUP_AT),
            start.slice(StoredRecord.HEADER_BYTES, Long.BYTES))
        : null;
  }

  /** Returns whether a group has this entry, or could append it next. */
  public boolean isPlausible(LogIndex logs) {
    RecoveredLog log = logs.log(group);
    return log != null
        && (index == 0
            || (index > log.base().lastIncluded().index() && index <= log.lastIndex() + 1));
  }

  private static @Nullable DamagedEntryLocator of(int type, long group, ByteBuffer body) {
    if (group < 0) {
      return null;
    }
    if (type == RecordType.ENTRIES.code()) {
      return new DamagedEntryLocator(new GroupId(group), Math.max(0, body.getLong(0)));
    }
    return type == RecordType.STATE.code()
            || type == RecordType.CHANGE.code()
            || type == RecordType.REMOVAL.code()
            || type == RecordType.FACTS.code()
        ? new DamagedEntryLocator(new GroupId(group), 0)
        : null;
  }
}
