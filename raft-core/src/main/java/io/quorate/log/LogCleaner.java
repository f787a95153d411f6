// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.PieceRead.Failure;
import io.quorate.log.index.EntryReader;
import io.quorate.log.index.GroupLog.Stretch;
import io.quorate.log.index.GroupLog.Tail;
import io.quorate.log.index.LogIndex;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.spi.LogWrite;
import io.quorate.text.FileDescriptors;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Frees old segments that contain few live entries. The oldest entry of an idle, slow or stopped
 * group would keep all later segments, although the other groups have removed their entries from
 * them.
 *
 * <p>A cycle copies the logs that begin before a {@link CleaningCutoff} to the end of the log, and
 * then frees the segments before the cut. It copies in pieces between the writes of the groups, so
 * that no write waits for a whole log. A log changes over to its copy in the batch with the last
 * piece. A crash before that loses only the copy.
 *
 * <p>Another thread reads each piece, because scattered entries can take a seek each. The writer
 * waits for it only if space is short, so that the groups cannot fill the disk during the cycle.
 *
 * <p>If a full disk has no space for the copies, the cleaner frees the segments between the live
 * entries instead. If no cut is due but the index is too large, a cycle does a {@link MergePolicy}
 * in the same way.
 *
 * <p>With enough space, the writer does not wait for reads that fall behind, because all groups
 * would slow down to the rate of random reads. Records are decoded and not copied as they are,
 * because reads and fsyncs take most of the time, and small records would not be merged. A log is
 * copied up to its last entry, because positions must rise with indexes.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
final class LogCleaner {
  private static final SafeLogger LOG = SafeLogger.of(LogCleaner.class);

  /** Number of steps between two attempts to read entries that a copy could not read. */
  private static final int RETRY_STEPS = 10;

  private final LogIndex index;
  private final Segments segments;
  private final BatchWriter writer;
  private final EntryReader reader;
  private final Executor background;
  private final CleaningPace pace;
  private final long pieceBytes;

  /** Size of a piece while the groups write, because their next write waits for it. */
  private final long smallPieceBytes;

  private boolean hasWrittenSinceStep;

  /** The writes keep a slow cycle going, so the next step must not add to their delay. */
  private boolean hasCopiedSinceStep;

  /** Groups that the present cycle still has to copy, the oldest first. */
  private final Deque<GroupId> waiting = new ArrayDeque<>();

  /**
   * First segment that stays after the present cycle, or {@link CleaningCutoff#NONE} in a merge.
   */
  private long cut;

  /** The present cycle may take the space that a full disk has reserved for snapshots. */
  private boolean mayUseReserve;

  /** Size of the needed segments at the beginning of the present cycle. */
  private long bytesBefore;

  /** Number of bytes that the present cycle may copy before the next write. */
  private long credit;

  /** The next piece of the present cycle, if its read has begun. */
  private @Nullable PieceRead reading;

  /** Number of the newest segment when a write last looked for a cut. */
  private long checked;

  /** Number that the newest segment must reach before the next cycle, after a failed read. */
  private long retryAt;

  /** The entries of that read, or null. An idle or full log starts no segment, so it tries them. */
  private @Nullable Failure unread;

  /** The present attempt to read these entries, or null. */
  private @Nullable PieceRead retry;

  private int stepsSinceFailure;

  /** The last cycle has freed nothing, and so would the next one until the log changes. */
  private boolean isFutile;

  /** A group has written since the present cycle began, so the next one may free more. */
  private boolean hasChanged;

  LogCleaner(
      LogIndex index,
      Segments segments,
      BatchWriter writer,
      EntryReader reader,
      Executor background) {
    this.index = index;
    this.segments = segments;
    this.writer = writer;
    this.reader = reader;
    this.background = background;
    this.pace = new CleaningPace(segments.diskSpace());
    this.pieceBytes = segments.capacity() / 16;
    this.smallPieceBytes = Math.max(1, pieceBytes / 8);
    this.checked = segments.newest();
  }

  /** Does the share of the work that belongs to a durable batch of this size. */
  void afterWrite(List<LogWrite> batch, long bytes) throws IOException {
    if (reading != null) {
      for (LogWrite write : batch) {
        reading.onWritten(write, pieceBytes);
      }
    }
    isFutile = false;
    hasChanged = true;
    hasWrittenSinceStep = true;
    segments.deleteNextFile();
    if (waiting.isEmpty() && checked != segments.newest()) {
      checked = segments.newest();
      begin();
    }
    if (!waiting.isEmpty()) {
      pace.onWritten(bytes);
      long share = pace.factor() * bytes;
      long largest = largestPieceAfter(bytes);
      long maxBytes = Math.min(share, reading == null ? pieceBytes : largest);
      credit += share;
      while (credit > 0 && !waiting.isEmpty()) {
        beginPiece(Math.max(smallPieceBytes, Math.min(credit, maxBytes)));
        credit -= writePiece();
        if (reading != null) {
          break;
        }
        hasCopiedSinceStep = pace.isSlow();
      }
      credit = Math.min(credit, largest);
    }
  }

  /** A write that waits for no read finds at most one piece, which must keep up with its size. */
  private long largestPieceAfter(long writtenBytes) {
    return pace.isSpaceShort()
        ? pieceBytes
        : Math.max(pieceBytes, Math.min(2 * writtenBytes, 4 * pieceBytes));
  }

  /** Returns the cost of the copies that the present cycle has still to write. */
  private long remainingCost() {
    return waiting.stream()
        .filter(this::isDue)
        .mapToLong(group -> index.copyCost(group, pieceBytes))
        .sum();
  }

  /** Does one piece of the work without a write. Returns whether more is left. */
  boolean step() throws IOException {
    long maxBytes = hasWrittenSinceStep ? smallPieceBytes : pieceBytes;
    hasWrittenSinceStep = false;
    segments.openPostponed();
    segments.freeUnneeded();
    boolean hasDeleted = segments.deleteNextFile();
    retryFailedRead();
    if (waiting.isEmpty()) {
      begin();
    }
    if (waiting.isEmpty()) {
      segments.freeGapsIfFull();
      return hasDeleted;
    }
    if (!hasCopiedSinceStep) {
      writePiece(); // It was read since the last step, and the next one is read until the next.
      beginPiece(maxBytes);
      writePiece();
    }
    hasCopiedSinceStep = false;
    return true;
  }

  /** Returns whether to read the entries again. On a full disk, commands wait for the cycle. */
  private boolean isRetryDue() {
    return ++stepsSinceFailure % RETRY_STEPS == 0 || segments.diskSpace().wasFull();
  }

  private void retryFailedRead() {
    if (retry == null && unread != null && isRetryDue()) {
      retry = beginRead(Map.of(unread.group(), unread.entries()), unread.maxBytes());
    }
    if (retry != null && canFinish(retry)) {
      Failure again = retry.finish();
      if (again == null || again.areEntriesGone()) {
        unread = null;
        retryAt = 0;
        isFutile = false;
      }
      retry = null;
    }
  }

  private PieceRead beginRead(Map<GroupId, Stretch> wanted, long maxBytes) {
    PieceRead read = new PieceRead(reader, wanted, maxBytes);
    if (!pace.isSpaceShort()) {
      background.execute(read);
    }
    return read;
  }

  private boolean canFinish(PieceRead read) {
    return read.hasEnded() || pace.isSpaceShort();
  }

  private void begin() throws IOException {
    if (isFutile
        || segments.newest() < retryAt
        || !segments.isInPlace()
        || segments.lacksDescriptors()) {
      return;
    }
    Map<Long, Long> live = index.liveBytesByFirstSegment();
    Map<Long, Long> busy = index.busyBytesByFirstSegment(segments.newest() - 1);
    cut = CleaningCutoff.choose(segments.neededFiles(), live, busy, segments.diskSpace());
    if (cut != CleaningCutoff.NONE) {
      waiting.addAll(index.groupsBefore(cut));
    } else if (!beginMerge()) {
      return;
    }
    mayUseReserve =
        CleaningCutoff.mayUseReserve(cut, segments.neededFiles(), live, segments.diskSpace());
    bytesBefore = segments.neededBytes();
    credit = 0;
    hasChanged = false;
    pace.onCycleBegun(remainingCost());
    hasCopiedSinceStep = false;
    if (cut > segments.newest() && waiting.isEmpty()) {
      segments.rollToFree();
    } else if (cut > segments.newest()) {
      segments.roll();
    }
    // A cycle that has found no space for its segment is not futile, because space may come.
    if (waiting.isEmpty() && cut <= segments.newest()) {
      end();
    }
  }

  /** Returns whether a merge has begun. It frees no file, so it must not make the space short. */
  private boolean beginMerge() {
    Map<GroupId, Tail> tails = MergePolicy.choose(index, segments.capacity());
    long plannedCost = 0;
    for (Map.Entry<GroupId, Tail> each : tails.entrySet()) {
      Tail tail = each.getValue();
      if (!segments.diskSpace().isShortAfter(2 * (plannedCost + tail.bytes()))) {
        index.beginCopy(each.getKey(), tail);
        waiting.add(each.getKey());
        plannedCost += tail.bytes();
      }
    }
    return !waiting.isEmpty();
  }

  /** Returns whether the present cycle has still to copy entries of a waiting group. */
  private boolean isDue(GroupId group) {
    return cut == CleaningCutoff.NONE ? index.isCopying(group) : index.beginsBefore(group, cut);
  }

  private boolean canGoOn() throws IOException {
    long spareBytes = CleaningCutoff.spareBytes(segments.capacity());
    return cut <= segments.newest()
        && segments.diskSpace().hasSpaceFor(spareBytes)
        && (mayUseReserve || spareBytes <= segments.diskSpace().availableBytes())
        && (cut != CleaningCutoff.NONE || !segments.diskSpace().isShortAfter(0));
  }

  /** Begins to read the next entries of the cycle, unless a read has begun already. */
  private void beginPiece(long maxBytes) {
    if (reading != null || waiting.isEmpty()) {
      return;
    }
    Map<GroupId, Stretch> wanted = new LinkedHashMap<>();
    long cost = 0;
    for (GroupId group : waiting) {
      if (cost >= maxBytes) {
        break;
      }
      if (isDue(group)) {
        Stretch next = index.nextToCopy(group, maxBytes - cost, pieceBytes);
        wanted.put(group, next);
        cost += next.cost();
      }
    }
    reading = beginRead(wanted, maxBytes);
  }

  /** Returns whether entries are still those to copy, although their group has written since. */
  private boolean isValid(GroupId group, Stretch entries) {
    return isDue(group) && index.isNextToCopy(group, entries);
  }

  /** Writes the next piece in one batch if it has been read. Returns the cost of that in bytes. */
  private long writePiece() throws IOException {
    PieceRead read = reading;
    if (read == null || !canFinish(read)) {
      return 0;
    }
    reading = null;
    Failure failure = read.finish();
    if (!canGoOn()) {
      end();
      return 0;
    }
    if (failure != null && isValid(failure.group(), failure.entries())) {
      if (!FileDescriptors.isLack(failure.cause())) {
        unread = failure;
        giveUp(failure.group(), failure.cause());
      }
      return failure.maxBytes(); // Without descriptors, the cycle goes on with a later piece.
    }
    Map<GroupId, List<LogEntry>> piece = read.entries(this::isValid);
    if (!piece.isEmpty() && !writer.copy(piece)) {
      end();
      return 0;
    }
    while (!waiting.isEmpty() && !isDue(waiting.getFirst())) {
      index.dropCopy(waiting.removeFirst());
    }
    if (waiting.isEmpty()) {
      end();
    }
    return read.cost();
  }

  /**
   * Ends the cycle after a failed read. A damaged entry of one group must not stop the writes of
   * all groups. The more this cycle has copied in vain, the later the next one begins.
   */
  private void giveUp(GroupId group, Exception failure) throws IOException {
    LOG.warn("{}", "the log cannot move the entries of " + group + ": " + failure.getMessage());
    long wasted = Math.max(0, segments.neededBytes() - bytesBefore);
    end();
    stepsSinceFailure = 0;
    retryAt = segments.newest() + 1 + 2 * wasted / segments.capacity();
  }

  private void end() throws IOException {
    boolean hasMerged = cut == CleaningCutoff.NONE && waiting.isEmpty();
    waiting.forEach(index::dropCopy);
    waiting.clear();
    segments.freeAllUnneeded();
    isFutile = !hasChanged
        && !hasMerged
        && !segments.lacksDescriptors()
        && segments.neededBytes() >= bytesBefore;
  }
}
