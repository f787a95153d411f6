// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.EntryBlock;
import io.quorate.log.format.Position;
import io.quorate.log.format.RecordReader;
import io.quorate.log.format.RecordType;
import io.quorate.log.format.StoredRecord;
import io.quorate.log.index.Extents.Extent;
import io.quorate.log.index.GroupLog.Run;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.CorruptLogException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries from the segments. Any thread may use it, also while the log changes. Each read
 * opens the files that it needs, so the number of open files does not grow with the log.
 *
 * <p>The {@link SparseIndex} says in which run an entry is, and the {@link Extents} which parts of
 * the run belong to the group.
 */
public final class EntryReader {
  private static final int MIN_READ_AHEAD_BYTES = 4 << 10;
  private static final int MAX_READ_AHEAD_BYTES = 64 << 10;

  /** Distance from an anchor that a read scans without extents. It covers a run of preview 4. */
  private static final int NEAR_BYTES = 64 << 10;

  /** In a small file, the near part is at most this fraction, because an index costs little. */
  private static final int NEAR_PARTS_IN_FILE = 16;

  /** Number of scanned bytes that cost the cleaner as much as one copied byte. */
  private static final int SCANNED_PER_COPIED_BYTE = 16;

  private enum Caller {
    GROUP,
    CLEANER
  }

  private final LogFiles files;
  private final LongFunction<@Nullable SegmentName> segments;
  private final LogIndex index;
  private final IndexFiles indexFiles;

  /**
   * Creates a reader.
   *
   * @param segments returns the segment with a number, or null if the log no longer needs it
   */
  public EntryReader(
      LogFiles files,
      LongFunction<@Nullable SegmentName> segments,
      LogIndex index,
      IndexFiles indexFiles) {
    this.files = files;
    this.segments = segments;
    this.index = index;
    this.indexFiles = indexFiles;
  }

  /**
   * Entries that were read for the cleaner.
   *
   * @param scanCost work for the scans of segments without extents, in bytes of a copy
   */
  public record Piece(List<LogEntry> entries, long scanCost) {}

  /** Entries that were read for one call. */
  private static final class Result {
    private final List<LogEntry> entries = new ArrayList<>();
    private final long maxBytes;
    private final boolean delaysWriter;
    private long next;
    private long bytes;
    private boolean isFull;
    private long scanCost;

    Result(long from, long maxBytes, Caller caller) {
      this.delaysWriter = caller == Caller.CLEANER;
      this.next = from;
      this.maxBytes = maxBytes;
    }

    /** Adds the entries of a block up to this index, as far as they are wanted. */
    void add(EntryBlock block, long through) {
      while (next <= through && !isFull && block.next()) {
        if (block.index() == next) {
          bytes += block.payloadBytes();
          isFull = bytes > maxBytes && !entries.isEmpty();
          if (!isFull) {
            entries.add(block.entry());
            next++;
          }
        }
      }
    }
  }

  /**
   * Reads entries for which the writer may wait. This builds no index file, and ends after the run
   * with which the cost of its scans reaches {@code maxBytes}.
   */
  public Piece readPiece(GroupId group, long from, long through, long maxBytes) throws IOException {
    Result result = read(group, from, through, maxBytes, Caller.CLEANER);
    return new Piece(result.entries, result.scanCost);
  }

  /** See {@link io.quorate.spi.LogStorage#entries}. */
  public List<LogEntry> read(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    return read(group, from, through, maxBytes, Caller.GROUP).entries;
  }

  private Result read(GroupId group, long from, long through, long maxBytes, Caller caller)
      throws IOException {
    while (true) {
      Result result = new Result(from, maxBytes, caller);
      Run run = index.run(group, from, through);
      try (OpenSegment open = new OpenSegment(files, index, indexFiles, group)) {
        for (Run next = run; next != null; next = next(group, run, result, through)) {
          run = next;
          read(group, run, result, open);
        }
        return result;
      } catch (IOException e) {
        // The log may have removed the entries, and a new segment may have overwritten the file.
        // Then nothing is damaged.
        if (index.run(group, result.next, through).position() == run.position()) {
          throw e;
        }
      }
    }
  }

  private @Nullable Run next(GroupId group, Run run, Result result, long through) {
    boolean hasScannedEnough = result.delaysWriter && result.scanCost >= result.maxBytes;
    return result.isFull || result.next > through || hasScannedEnough
        ? null
        : index.continueRun(group, run, result.next, through);
  }

  private void read(GroupId group, Run run, Result result, OpenSegment open) throws IOException {
    SegmentName segment = segments.apply(Position.segment(run.position()));
    if (segment == null) {
      throw new IOException("the segment is no longer in use");
    }
    // The runs of a group that rarely writes are short, and far from each other.
    long readAhead = Math.min(MAX_READ_AHEAD_BYTES, MIN_READ_AHEAD_BYTES + 4L * run.bytes());
    OpenLogFile file = open.moveTo(segment);
    RecordReader records = new RecordReader(file, segment.life(), (int) readAhead);
    RunReader reader = new RunReader(group, run, result, segment, records);
    long anchor = Position.offset(run.position());
    reader.readExtents(open);
    if (!reader.wantsMore()) {
      return;
    }
    // Without extents, or if they lead to no entry, only the records can tell what is there.
    long near =
        reader.read(anchor, anchor + Math.min(NEAR_BYTES, file.size() / NEAR_PARTS_IN_FILE));
    if (reader.wantsMore() && !result.delaysWriter) {
      open.rebuildIndex(segment);
      reader.readExtents(open);
    }
    long stoppedAt = reader.read(near, Long.MAX_VALUE);
    result.scanCost += Math.max(0, stoppedAt - anchor - NEAR_BYTES) / SCANNED_PER_COPIED_BYTE;
    if (reader.wantsMore()) {
      throw new CorruptLogException(
          group, result.next, path(segment) + " is damaged at byte " + stoppedAt);
    }
  }

  /** Adds the entries of one run to a result. */
  private final class RunReader {
    private final GroupId group;
    private final Run run;
    private final Result result;
    private final SegmentName segment;
    private final RecordReader records;

    RunReader(GroupId group, Run run, Result result, SegmentName segment, RecordReader records) {
      this.group = group;
      this.run = run;
      this.result = result;
      this.segment = segment;
      this.records = records;
    }

    boolean wantsMore() {
      return result.next <= run.last() && !result.isFull;
    }

    void readExtents(OpenSegment open) throws IOException {
      for (long before = 0; wantsMore() && result.next > before; ) {
        before = result.next;
        read(open.around(segment, Position.offset(run.position()), result.next));
      }
    }

    private void read(List<Extent> extents) throws IOException {
      for (Extent extent : extents) {
        if (wantsMore() && extent.lastIndex() >= result.next) {
          // Removed entries with the same indexes may lie before the anchor.
          read(Math.max(extent.start(), Position.offset(run.position())), extent.end());
          if (result.next <= extent.lastIndex()) {
            return;
          }
        }
      }
    }

    /** Reads records until one is not whole. Returns the offset at which it has stopped. */
    long read(long start, long end) throws IOException {
      records.readAheadTo(end);
      long offset = start;
      while (offset < end && wantsMore()) {
        StoredRecord record = records.read(offset);
        if (record == null) {
          break;
        }
        if (record.is(RecordType.ENTRIES) && record.group().equals(group)) {
          try {
            result.add(new EntryBlock(record.body()), run.last());
          } catch (UnknownFormatException e) {
            throw new CorruptLogException(group, result.next, path(segment), e);
          }
        }
        offset = record.end();
      }
      return offset;
    }
  }

  private String path(SegmentName segment) {
    return files.path(segment.toString());
  }
}
