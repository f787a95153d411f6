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
 */
public final class EntryReader {
  private static final int MIN_READ_AHEAD_BYTES = 4 << 10;
  private static final int MAX_READ_AHEAD_BYTES = 64 << 10;

  private final LogFiles files;
  private final LongFunction<@Nullable SegmentName> segments;
  private final LogIndex index;

  /**
   * Creates a reader.
   *
   * @param segments returns the segment with a number, or null if the log no longer needs it
   */
  public EntryReader(LogFiles files, LongFunction<@Nullable SegmentName> segments, LogIndex index) {
    this.files = files;
    this.segments = segments;
    this.index = index;
  }

  /** Entries that were read for one call. */
  private static final class Result {
    private final List<LogEntry> entries = new ArrayList<>();
    private final long maxBytes;
    private long next;
    private long bytes;
    private boolean isFull;

    Result(long from, long maxBytes) {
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
   * The file that one call is reading. It stays open from run to run, because opening it costs more
   * than reading a short run.
   */
  private final class OpenSegment implements AutoCloseable {
    private @Nullable SegmentName name;
    private @Nullable OpenLogFile file;

    OpenLogFile moveTo(SegmentName segment) throws IOException {
      if (file == null || !segment.equals(name)) {
        close();
        file = files.open(segment.toString());
        name = segment;
      }
      return file;
    }

    @Override
    public void close() throws IOException {
      OpenLogFile last = file;
      file = null;
      if (last != null) {
        last.close();
      }
    }
  }

  /** See {@link io.quorate.spi.LogStorage#entries}. */
  public List<LogEntry> read(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    while (true) {
      Result result = new Result(from, maxBytes);
      Run run = index.run(group, from, through);
      try (OpenSegment open = new OpenSegment()) {
        for (Run next = run; next != null; next = next(group, run, result, through)) {
          run = next;
          read(group, run, result, open);
        }
        return result.entries;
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
    return result.isFull || result.next > through
        ? null
        : index.continueRun(group, run, result.next, through);
  }

  private void read(GroupId group, Run run, Result result, OpenSegment open) throws IOException {
    SegmentName segment = segments.apply(Position.segment(run.position()));
    if (segment == null) {
      throw new IOException("the segment is no longer in use");
    }
    OpenLogFile file = open.moveTo(segment);
    // The runs of a group that rarely writes are short, and far from each other.
    long readAhead = Math.min(MAX_READ_AHEAD_BYTES, MIN_READ_AHEAD_BYTES + 4L * run.bytes());
    RecordReader records = new RecordReader(file, segment.life(), (int) readAhead);
    long offset = Position.offset(run.position());
    while (result.next <= run.last() && !result.isFull) {
      StoredRecord record = records.read(offset);
      if (record == null) {
        throw new CorruptLogException(
            group, result.next, path(segment) + " is damaged at byte " + offset);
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
  }

  private String path(SegmentName segment) {
    return files.path(segment.toString());
  }
}
