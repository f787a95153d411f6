// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.recovery;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.EntryBlock;
import io.quorate.log.format.Position;
import io.quorate.log.format.RecordReader;
import io.quorate.log.format.RecordType;
import io.quorate.log.format.SegmentHeader;
import io.quorate.log.format.StateFormat;
import io.quorate.log.format.StoredRecord;
import io.quorate.log.index.DamagedEntryLocator;
import io.quorate.log.index.GroupLog;
import io.quorate.log.index.GroupLog.Block;
import io.quorate.log.index.LogIndex;
import io.quorate.log.recovery.SegmentEnd.Rest;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the newest segment when the log is opened, and finds the end of the log. The segment begins
 * with the state of each group, so the older segments are not necessary. {@link SegmentVerifier}
 * reads them later.
 *
 * <p>A crash can leave an incomplete batch at the end. The log ends before it, and notes that,
 * because a last batch that was acknowledged and then damaged can look the same. But a batch that
 * is not whole was acknowledged, and the log is damaged, if one of these conditions holds:
 *
 * <ul>
 *   <li>A record of a later batch follows, in the same segment or in a later one.
 *   <li>The number of the batch is not above the {@code AcknowledgedMark}.
 * </ul>
 *
 * <p>Some remains of a torn write cannot be recognised, so a restarted log first uses up their
 * number with an empty, synced batch. Always starting a new segment would cost a file for each
 * restart.
 */
public final class LogReplay {
  private final LogFiles files;
  private final LogIndex index = new LogIndex();
  private final List<SegmentEnd> ends = new ArrayList<>();
  private SegmentHeader header = new SegmentHeader(0, List.of(), Map.of());
  private long nextBatch = 1;

  /** Offset of the last whole batch in its segment. */
  private long lastBatchAt;

  private LogReplay(LogFiles files) {
    this.files = files;
  }

  /**
   * The log after it was read.
   *
   * @param index logs of all groups
   * @param header header of the newest segment, which names the others that the log needs
   * @param nextBatch number of the next batch
   * @param ends end of the newest segment, if there is one, and ends of the segments after it,
   *     which contain no whole batch
   * @param lastBatchAt offset of the last whole batch
   * @param canContinue whether the next batch can follow the last one in the same segment
   * @param torn last segment that contains the remains of a batch, or null
   */
  public record Result(
      LogIndex index,
      SegmentHeader header,
      long nextBatch,
      List<SegmentEnd> ends,
      long lastBatchAt,
      boolean canContinue,
      @Nullable SegmentName torn) {
    /** Returns the segments that the log needs, in order. */
    public List<SegmentName> inUse() {
      List<SegmentName> needed = new ArrayList<>(header.earlier());
      ends.stream().filter(end -> end.offset() > 0).map(SegmentEnd::segment).forEach(needed::add);
      return needed;
    }
  }

  /**
   * Reads the end of the log.
   *
   * @param segments newest segment that begins with a whole batch, and all segments after it
   * @param acknowledged number of the newest batch that is known to be acknowledged
   * @throws CorruptLogException if acknowledged data of a known group is damaged or missing
   * @throws IOException if the damaged group is unknown, or if the files cannot be read
   */
  static Result run(LogFiles files, List<SegmentName> segments, long acknowledged)
      throws IOException {
    LogReplay replay = new LogReplay(files);
    for (SegmentName segment : segments) {
      replay.read(segment);
    }
    return replay.finish(acknowledged);
  }

  /**
   * Reads the end of a damaged log up to the first batch that is not whole. Ignores everything
   * after it, even if it was acknowledged.
   *
   * @param segment newest segment that begins with a whole batch
   */
  static Result runUntilDamage(LogFiles files, SegmentName segment) throws IOException {
    LogReplay replay = new LogReplay(files);
    replay.read(segment);
    return new Result(
        replay.index,
        replay.header,
        replay.nextBatch,
        replay.ends,
        replay.lastBatchAt,
        false,
        null);
  }

  private void read(SegmentName segment) throws IOException {
    try (OpenLogFile file = files.open(segment.toString())) {
      BatchReader batches = new BatchReader(file, segment);
      for (long offset = 0; batches.skip(); offset = batches.offset()) {
        apply(batches.records(), segment, offset, batches.offset());
        lastBatchAt = offset;
        nextBatch = batches.next();
      }
      ends.add(batches.end());
    }
  }

  private void apply(RecordReader records, SegmentName segment, long from, long to)
      throws IOException {
    for (long offset = from; offset < to; ) {
      StoredRecord record = records.read(offset);
      if (record == null) {
        throw new IOException(files.path(segment.toString()) + " changes while it is read");
      }
      try {
        if (offset == 0) {
          header = SegmentHeader.read(record, segment, files.path(segment.toString()));
        }
        apply(record, Position.of(segment.number(), offset));
      } catch (IllegalArgumentException | BufferUnderflowException e) {
        throw new CorruptLogException(
            record.group(),
            0,
            "the record at byte " + offset + " of " + files.path(segment.toString()),
            e);
      }
      offset = record.end();
    }
  }

  private void apply(StoredRecord record, long position) {
    GroupId group = record.group();
    switch (RecordType.ofCode(record.type())) {
      case STATE -> index.restore(group, record.body());
      case CHANGE -> {
        LogWrite write = StateFormat.readChange(group, record.body());
        index.apply(write, LogOutline.after(index.log(group), write), List.of());
      }
      case ENTRIES -> {
        RecoveredLog log = index.log(group);
        EntryBlock entries = new EntryBlock(record.body());
        long first = entries.index() + 1;
        RecoveredLog after = entries.appendTo(group, log != null ? log : GroupLog.EMPTY);
        int count = (int) (after.lastIndex() - first + 1);
        index.apply(
            new LogWrite(group, null, null, 0, List.of()),
            after,
            List.of(new Block(first, count, position, record.end() - record.start())));
      }
      case FACTS -> index.replaceFacts(group, Bytes.copyOf(record.body()));
      case REMOVAL -> index.remove(group);
      case SEGMENT, END -> {}
    }
  }

  private Result finish(long acknowledged) throws IOException {
    SegmentName torn = null;
    for (SegmentEnd end : ends) {
      Rest rest = end.rest(files, nextBatch);
      if (rest.later() != null) {
        throw end.damage(
            files, index, "intact writes follow", DamagedEntryLocator.firstOf(rest.later()));
      }
      torn = rest.isUnused() ? torn : end.segment();
    }
    if (acknowledged >= nextBatch) {
      throw missingEnd();
    }
    boolean canContinue = torn == null && ends.size() == 1 && ends.get(0).offset() > 0;
    return new Result(index, header, nextBatch, ends, lastBatchAt, canContinue, torn);
  }

  /** Returns an exception for the first end that is not simply the end of a file. */
  private IOException missingEnd() throws IOException {
    String proof = "this write was acknowledged";
    for (SegmentEnd end : ends) {
      if (!end.rest(files, nextBatch).isUnused()) {
        return end.damage(files, index, proof, null);
      }
    }
    return ends.isEmpty()
        ? new IOException("all segments of the log " + files.path("")
            + " are missing, although it has acknowledged writes. Put them back if they were moved")
        : ends.get(0).damage(files, index, proof, null);
  }
}
