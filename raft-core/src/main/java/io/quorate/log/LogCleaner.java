// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.format.EntryBlock;
import io.quorate.log.index.EntryReader;
import io.quorate.log.index.EntryReader.Piece;
import io.quorate.log.index.GroupLog.Stretch;
import io.quorate.log.index.GroupLog.Tail;
import io.quorate.log.index.LogIndex;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.text.FileDescriptors;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * <p>If a full disk has no space for the copies, the cleaner frees the segments between the live
 * entries instead. If no cut is due but the index is too large, a cycle does a {@link MergePolicy}
 * in the same way.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
final class LogCleaner {
  private static final SafeLogger LOG = SafeLogger.of(LogCleaner.class);

  /** Factor for the cost of copying a log that its group will probably compact soon. */
  private static final int BUSY_WEIGHT = 4;

  /** Number of steps between two attempts to read entries that a copy could not read. */
  private static final int RETRY_STEPS = 10;

  /**
   * Number of separate places that the copies may read between two writes. Each can take a seek on
   * the disk. Without a limit, a slow copy would enlarge the next write, and so the next copy.
   */
  private static final int MAX_SEEKS = 4096;

  private record Unread(GroupId group, Stretch entries, long maxBytes) {}

  private final LogIndex index;
  private final Segments segments;
  private final BatchWriter writer;
  private final EntryReader reader;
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

  /** Size of the needed segments at the beginning of the present cycle. */
  private long bytesBefore;

  /** Number of bytes that the present cycle may copy before the next write. */
  private long credit;

  private long seeksLeft;

  /** Number of the newest segment when a write last looked for a cut. */
  private long checked;

  /** Number that the newest segment must reach before the next cycle, after a failed read. */
  private long retryAt;

  /** The entries of that read, or null. An idle or full log starts no segment, so it tries them. */
  private @Nullable Unread unread;

  private int stepsSinceFailure;

  /** The last cycle has freed nothing, and so would the next one until the log changes. */
  private boolean isFutile;

  /** A group has written since the present cycle began, so the next one may free more. */
  private boolean hasChanged;

  LogCleaner(LogIndex index, Segments segments, BatchWriter writer, EntryReader reader) {
    this.index = index;
    this.segments = segments;
    this.writer = writer;
    this.reader = reader;
    this.pace = new CleaningPace(index, segments);
    this.pieceBytes = segments.capacity() / 16;
    this.smallPieceBytes = Math.max(1, pieceBytes / 8);
    this.checked = segments.newest();
  }

  /** Does the share of the work that belongs to a write of this size. */
  void afterWrite(long bytes) throws IOException {
    isFutile = false;
    hasChanged = true;
    hasWrittenSinceStep = true;
    segments.deleteNextFile();
    pace.sampleLiveBytes();
    if (waiting.isEmpty() && checked != segments.newest()) {
      checked = segments.newest();
      begin();
    }
    if (!waiting.isEmpty()) {
      pace.onWritten(bytes, this::remainingCost);
      credit += pace.factor() * bytes;
      renewSeeks();
      while (credit > 0 && seeksLeft > 0 && !waiting.isEmpty()) {
        credit -= copyPiece(Math.max(smallPieceBytes, Math.min(credit, pieceBytes)));
        hasCopiedSinceStep = pace.isSlow() || seeksLeft <= 0;
      }
      credit = Math.min(credit, pieceBytes);
    }
  }

  /** Limits the next copies, unless the writes could fill the disk before the cycle has ended. */
  private void renewSeeks() {
    seeksLeft = pace.isSpaceShort() ? Integer.MAX_VALUE : MAX_SEEKS;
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
    if (unread != null && isRetryDue() && !failsAgain(unread)) {
      unread = null;
      retryAt = 0;
      isFutile = false;
    }
    if (waiting.isEmpty()) {
      begin();
    }
    if (waiting.isEmpty()) {
      segments.freeGapsIfFull();
      return hasDeleted;
    }
    if (!hasCopiedSinceStep) {
      renewSeeks();
      copyPiece(maxBytes);
    }
    hasCopiedSinceStep = false;
    return true;
  }

  /** Returns whether to read the entries again. On a full disk, commands wait for the cycle. */
  private boolean isRetryDue() {
    return ++stepsSinceFailure % RETRY_STEPS == 0 || segments.room().wasFull();
  }

  private boolean failsAgain(Unread failed) {
    Stretch entries = failed.entries;
    try {
      reader.readPiece(
          failed.group, entries.from(), entries.through(), failed.maxBytes, Integer.MAX_VALUE);
      return false;
    } catch (IllegalArgumentException e) {
      return false; // The log no longer has these entries.
    } catch (IOException e) {
      return true;
    }
  }

  private void begin() throws IOException {
    if (isFutile
        || segments.newest() < retryAt
        || !segments.isInPlace()
        || segments.lacksDescriptors()) {
      return;
    }
    Map<Long, Long> needed = segments.neededFiles();
    cut = CleaningCutoff.choose(needed, costsByFirstSegment(), segments.room());
    if (cut != CleaningCutoff.NONE) {
      waiting.addAll(index.groupsBefore(cut));
    } else if (!beginMerge()) {
      return;
    }
    bytesBefore = segments.neededBytes();
    credit = 0;
    hasChanged = false;
    pace.onCycleBegun(remainingCost());
    hasCopiedSinceStep = false;
    if (cut > segments.newest()) {
      segments.roll();
    }
    if (waiting.isEmpty()) {
      end();
    }
  }

  /**
   * Returns the costs for a {@link CleaningCutoff}. The logs of busy groups count more if they can
   * wait.
   */
  private Map<Long, Long> costsByFirstSegment() {
    Map<Long, Long> costs = index.liveBytesByFirstSegment(0);
    if (pace.canWait(index.copyCostOfAll(pieceBytes))) {
      index
          .liveBytesByFirstSegment(segments.newest() - 1)
          .forEach((first, bytes) -> costs.merge(first, (BUSY_WEIGHT - 1) * bytes, Long::sum));
    }
    return costs;
  }

  /** Returns whether a merge has begun. It frees no file, so it must not make the space short. */
  private boolean beginMerge() {
    Map<GroupId, Tail> tails = MergePolicy.choose(index, segments.capacity());
    long plannedCost = 0;
    for (Map.Entry<GroupId, Tail> each : tails.entrySet()) {
      Tail tail = each.getValue();
      if (!segments.room().isShortAfter(2 * (plannedCost + tail.bytes()))) {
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
    return cut <= segments.newest()
        && segments.room().hasSpaceFor(CleaningCutoff.spareBytes(segments.capacity()))
        && (cut != CleaningCutoff.NONE || !segments.room().isShortAfter(0));
  }

  /** Copies the next entries in one batch. Returns the cost of that in bytes. */
  private long copyPiece(long maxBytes) throws IOException {
    if (!canGoOn()) {
      end();
      return 0;
    }
    Map<GroupId, List<LogEntry>> piece = new LinkedHashMap<>();
    long cost = 0;
    for (GroupId group : waiting) {
      if (cost >= maxBytes || seeksLeft <= 0) {
        break;
      }
      if (isDue(group)) {
        Stretch next = index.nextToCopy(group, maxBytes - cost, pieceBytes);
        // The cost is an estimate, because the entries of a run can have different sizes.
        long readBytes = Math.max(next.cost(), maxBytes);
        try {
          Piece read =
              reader.readPiece(group, next.from(), next.through(), readBytes, (int) seeksLeft);
          piece.put(group, read.entries());
          seeksLeft -= read.seeks();
          long planned = seeksLeft > 0 ? next.cost() : 0;
          cost += Math.max(planned, EntryBlock.estimatedBytes(read.entries())) + read.scanCost();
        } catch (IOException e) {
          if (FileDescriptors.isLack(e)) {
            return maxBytes; // The cycle goes on with a later piece.
          }
          unread = new Unread(group, next, readBytes);
          giveUp(group, e);
          return 0;
        }
      }
    }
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
    return cost;
  }

  /**
   * Ends the cycle after a failed read. A damaged entry of one group must not stop the writes of
   * all groups. The more this cycle has copied in vain, the later the next one begins.
   */
  private void giveUp(GroupId group, IOException failure) throws IOException {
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
