// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.recovery;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.RecordReader;
import io.quorate.log.format.StoredRecord;
import io.quorate.log.index.DamagedEntryLocator;
import io.quorate.log.index.LogIndex;
import io.quorate.spi.CorruptLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The place in a segment after which no whole batch follows. The rest of the file can be unused, or
 * a crash has interrupted a batch there, or acknowledged data is damaged.
 *
 * @param segment segment that ends here
 * @param offset offset after the last whole batch
 * @param brokenAt offset of the first record that is not whole
 * @param last last entry before the end, or null if there is none
 */
public record SegmentEnd(
    SegmentName segment,
    long offset,
    long brokenAt,
    @Nullable DamagedEntryLocator last) {
  private static final int SCAN_BYTES = 1 << 20;

  /**
   * The rest of a segment.
   *
   * @param isUnused whether the rest contains no part of a batch
   * @param later record of a later batch, or null. The log writes a batch only after the previous
   *     one is durable. So this record proves that acknowledged data is damaged.
   */
  record Rest(boolean isUnused, @Nullable StoredRecord later) {}

  /**
   * Reads the rest of the segment.
   *
   * @param next number of the first batch that is not whole
   */
  Rest rest(LogFiles files, long next) throws IOException {
    try (OpenLogFile file = files.open(segment.toString())) {
      RecordReader records = new RecordReader(file, segment.life(), SCAN_BYTES);
      ByteBuffer part = ByteBuffer.allocate((int) Math.min(SCAN_BYTES, file.size() - offset));
      // A torn write can leave its last bytes without the beginning of any record. They could
      // complete a part of the next batch, which has the same number, if that is torn too.
      long lastBytes = StoredRecord.lastBytesOf(segment.life(), next);
      boolean isUnused = true;
      int scanned = 1;
      for (long at = offset; scanned > 0; at += scanned) {
        file.read(part.clear(), at);
        scanned = 0;
        while (scanned + Long.BYTES <= part.position()) {
          isUnused &= part.getLong(scanned) != lastBytes;
          if (part.getLong(scanned) == segment.life()) {
            isUnused = false;
            StoredRecord record = records.read(at + scanned);
            if (record != null && record.batch() > next) {
              return new Rest(false, record);
            }
          }
          scanned += StoredRecord.ALIGNMENT;
        }
      }
      return new Rest(isUnused, null);
    }
  }

  /**
   * Returns an exception that says what is damaged here.
   *
   * @param logs logs up to this place
   * @param proof reason why the damaged data must have been acknowledged
   * @param next an entry after the damage, or null if there is none
   */
  IOException damage(
      LogFiles files, LogIndex logs, String proof, @Nullable DamagedEntryLocator next)
      throws IOException {
    String file = files.path(segment.toString());
    DamagedEntryLocator damaged = damagedEntry(files);
    if (damaged != null && damaged.isPlausible(logs)) {
      return exception(
          damaged,
          file + " is damaged at byte " + brokenAt + ", in the record that begins with this entry; "
              + proof);
    }
    String where = file + " is damaged or ends too early at byte " + brokenAt;
    if (last != null) {
      return exception(last, where + ", after this entry; " + proof);
    }
    return next == null
        ? new IOException(where + "; " + proof)
        : exception(next, where + ", before this entry; " + proof);
  }

  private @Nullable DamagedEntryLocator damagedEntry(LogFiles files) throws IOException {
    try (OpenLogFile file = files.open(segment.toString())) {
      ByteBuffer start = ByteBuffer.allocate(StoredRecord.HEADER_BYTES + Long.BYTES);
      file.read(start, brokenAt);
      return start.hasRemaining()
          ? null
          : DamagedEntryLocator.firstOfDamaged(start, segment.life());
    }
  }

  private static CorruptLogException exception(DamagedEntryLocator locator, String what) {
    return new CorruptLogException(locator.group(), locator.index(), what);
  }
}
