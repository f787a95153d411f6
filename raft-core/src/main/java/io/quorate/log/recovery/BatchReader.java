// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.recovery;

import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.EntryBlock;
import io.quorate.log.format.RecordReader;
import io.quorate.log.format.RecordType;
import io.quorate.log.format.StoredRecord;
import io.quorate.log.index.DamagedEntryLocator;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads the batches of a segment one after the other. */
public final class BatchReader {
  private static final int READ_AHEAD_BYTES = 1 << 20;

  private final SegmentName segment;
  private final RecordReader records;
  private long offset;
  private long stoppedAt;
  private long next;
  private @Nullable DamagedEntryLocator lastEntry;

  public BatchReader(OpenLogFile file, SegmentName segment) throws IOException {
    this.segment = segment;
    this.records = new RecordReader(file, segment.life(), READ_AHEAD_BYTES);
    StoredRecord first = records.read(0);
    this.next = first == null ? 0 : first.batch();
  }

  RecordReader records() {
    return records;
  }

  /** Returns the number of the next batch, or 0 if the first record of the segment is not whole. */
  long next() {
    return next;
  }

  /** Returns the offset of the next batch. */
  public long offset() {
    return offset;
  }

  /** Moves behind the next batch. Returns false if this batch is not whole. */
  public boolean skip() throws IOException {
    stoppedAt = offset;
    records.keepFrom(offset);
    while (true) {
      StoredRecord record = records.read(stoppedAt);
      if (record == null || record.batch() != next) {
        return false;
      }
      stoppedAt = record.end();
      if (record.is(RecordType.ENTRIES)) {
        lastEntry = new DamagedEntryLocator(record.group(), EntryBlock.lastIndex(record.body()));
      } else if (record.is(RecordType.END)) {
        offset = stoppedAt;
        next++;
        return true;
      }
    }
  }

  /** Returns the place at which {@link #skip} has found no whole batch. */
  SegmentEnd end() {
    return new SegmentEnd(segment, offset, stoppedAt, lastEntry);
  }
}
