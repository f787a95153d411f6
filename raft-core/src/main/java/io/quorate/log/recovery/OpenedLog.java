// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.recovery;

import io.quorate.log.files.AcknowledgedMark;
import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.SegmentAppender;
import io.quorate.log.index.DamagedEntryLocator;
import io.quorate.log.index.LogIndex;
import io.quorate.spi.CorruptLogException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A log that was read and can be continued.
 *
 * @param index logs of all groups
 * @param inUse segments that the log needs
 * @param gaps see {@code SegmentHeader.gaps}
 * @param unneeded segments whose files are free
 * @param newest largest number of a segment so far
 * @param nextBatch number of the next batch
 * @param end place of the next batch, or null if the next batch needs a new segment
 */
public record OpenedLog(
    LogIndex index,
    List<SegmentName> inUse,
    Map<Long, Long> gaps,
    List<SegmentName> unneeded,
    long newest,
    long nextBatch,
    @Nullable SegmentEnd end) {
  /** Returns the segments in use without the newest one. */
  public List<SegmentName> older() {
    return inUse.subList(0, Math.max(0, inUse.size() - 1));
  }

  /**
   * Reads the log and removes what a crash has left unfinished.
   *
   * @throws CorruptLogException if acknowledged data of a known group is damaged or missing
   * @throws IOException if the damaged group is unknown, or if the files cannot be used
   */
  public static OpenedLog open(LogFiles files, AcknowledgedMark mark) throws IOException {
    List<SegmentName> all = SegmentName.among(files.names());
    LogReplay.Result replay = read(files, all, mark.batch());
    if (replay.torn() != null) {
      // The next steps erase the evidence.
      mark.noteTornWrite(files, replay.torn().life() + replay.nextBatch());
    }
    if (mark.batch() < replay.nextBatch() - 1) {
      secureLastBatch(files, replay);
      mark.advance(replay.nextBatch() - 1);
    }
    List<SegmentName> inUse = replay.inUse();
    List<SegmentName> unneeded = new ArrayList<>(all);
    for (SegmentEnd end : replay.ends()) {
      if (end.offset() == 0) {
        files.delete(end.segment().toString());
        unneeded.remove(end.segment());
      }
    }
    unneeded.removeAll(inUse);
    return new OpenedLog(
        replay.index(),
        inUse,
        replay.header().gaps(),
        unneeded,
        all.isEmpty() ? 0 : all.getLast().number(),
        replay.nextBatch(),
        replay.canContinue() ? replay.ends().get(0) : null);
  }

  /**
   * Reads the log without changing it.
   *
   * @param all all segments in the directory
   * @param acknowledged number in the {@link AcknowledgedMark}
   * @throws CorruptLogException if acknowledged data of a known group is damaged or missing
   * @throws IOException if the damaged group is unknown, or if the files cannot be used
   */
  public static LogReplay.Result read(LogFiles files, List<SegmentName> all, long acknowledged)
      throws IOException {
    LogReplay.Result replay =
        LogReplay.run(files, all.subList(newestWhole(files, all), all.size()), acknowledged);
    requireFiles(files, all, replay);
    return replay;
  }

  /** Reads the part of a damaged log that is before the damage, without changing anything. */
  public static LogReplay.Result readUntilDamage(LogFiles files) throws IOException {
    List<SegmentName> all = SegmentName.among(files.names());
    if (all.isEmpty()) {
      throw new IOException(files.path("") + " contains no log");
    }
    return LogReplay.runUntilDamage(files, all.get(newestWhole(files, all)));
  }

  /** Returns the position of the newest segment that begins with a whole batch, 0 if none does. */
  private static int newestWhole(LogFiles files, List<SegmentName> segments) throws IOException {
    for (int i = segments.size() - 1; i > 0; i--) {
      try (OpenLogFile file = files.open(segments.get(i).toString())) {
        if (new BatchReader(file, segments.get(i)).skip()) {
          return i;
        }
      }
    }
    return 0;
  }

  private static void requireFiles(
      LogFiles files, List<SegmentName> existing, LogReplay.Result replay) throws IOException {
    for (SegmentName segment : replay.header().earlier()) {
      if (!existing.contains(segment)) {
        String what = files.path(segment.toString()) + " is missing";
        DamagedEntryLocator lost = replay.index().entryIn(segment.number());
        throw lost == null
            ? new IOException(what)
            : new CorruptLogException(lost.group(), lost.index(), what);
      }
    }
  }

  /**
   * Writes the last batch again, because the previous process may have failed before the batch was
   * durable. After a failed sync, the system can still return data that the disk has lost, and a
   * second sync would not write it.
   */
  private static void secureLastBatch(LogFiles files, LogReplay.Result replay) throws IOException {
    SegmentEnd end = replay.ends().get(0);
    try (OpenLogFile file = files.open(end.segment().toString())) {
      SegmentAppender.rewrite(file, replay.lastBatchAt(), end.offset());
    }
  }
}
