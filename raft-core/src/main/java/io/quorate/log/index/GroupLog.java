// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.format.Position;
import io.quorate.log.format.StateFormat;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.HardStateFormat;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The durable log of a group, as far as it is in memory: its outline, and where its entries are.
 */
public final class GroupLog {
  /** Size that the cleaner counts for the records that surround the copied entries of a group. */
  private static final int FRAME_BYTES = 128;

  /** Least cost of reading a run, as a share of what the cleaner copies at once. */
  private static final int MAX_RUNS_IN_PIECE = 2_048;

  /** Least size of the part of a run that the cleaner copies at once. */
  private static final int MIN_PART_BYTES = 32 << 10;

  /** Least number of runs that a merge copies. Its copy has a few runs itself. */
  private static final int MIN_MERGED_RUNS = 8;

  /** Distance between the anchors of a release that stores no sizes of runs. */
  private static final int OLD_DISTANCE_BYTES = 32 << 10;

  /** The log of a group for which nothing was ever written. */
  public static final RecoveredLog EMPTY = RecoveredLog.bootstrap(ClusterConfiguration.EMPTY);

  private SparseIndex sparseIndex;
  private RecoveredLog log;

  /** Size of the stored form of {@link #log}, or 0 if it has changed since it was measured. */
  private int outlineBytes;

  /**
   * Places of an unfinished copy of the entries, which no reader uses yet; or null. The copy of a
   * {@link Tail} begins with the present places of the entries before it.
   */
  private @Nullable SparseIndex copy;

  /** Index of the last entry in the copy. */
  private long copiedThrough;

  /** Number of truncations and of other changes that removed the last entry. */
  private long cuts;

  /** The next block needs an anchor, because removed entries precede it on the disk. */
  private boolean anchorNeeded = true;

  /** Number of entries that were added since the group began, and their size on the disk. */
  private long addedEntries;

  private long addedBytes;

  /** A block of entries on the disk. */
  public record Block(long firstIndex, int entries, long position, long bytes) {}

  /**
   * Entries that follow each other on the disk.
   *
   * @param position place at which a reader must start; earlier entries may be there
   * @param last index of the last entry
   * @param bytes size of the blocks that contain the entries
   * @param log log to which the entries belong; a group that starts again has another one
   * @param cuts number that changes when the log loses its last entries
   */
  record Run(long position, long last, int bytes, GroupLog log, long cuts) {}

  /**
   * Entries that the cleaner copies at once.
   *
   * @param cost work for the copy in bytes, at least about the size of the entries
   * @param log see {@link Run}
   * @param cuts see {@link Run}
   */
  public record Stretch(long from, long through, long cost, GroupLog log, long cuts) {}

  /**
   * The last runs of a log.
   *
   * @param bytes size of their blocks
   */
  public record Tail(int runs, long bytes) {}

  /** Creates a log without entries. */
  GroupLog() {
    this(EMPTY, new SparseIndex());
  }

  private GroupLog(RecoveredLog log, SparseIndex sparseIndex) {
    this.log = log;
    this.sparseIndex = sparseIndex;
  }

  /** Reads the body of a {@code RecordType.STATE} record. */
  static GroupLog read(ByteBuffer body) {
    RecoveredLog log = StateFormat.readState(body);
    long addedEntries = body.getLong();
    long addedBytes = body.getLong();
    GroupLog read = new GroupLog(log, SparseIndex.read(body));
    read.addedEntries = addedEntries;
    read.addedBytes = addedBytes;
    if (read.sparseIndex.totalBytes() == 0) {
      read.estimateRuns();
    }
    return read;
  }

  /** Estimates the sizes that an older release has not stored. */
  private void estimateRuns() {
    long average = addedBytes / Math.max(1, addedEntries);
    for (int i = 0; i < sparseIndex.size(); i++) {
      // Only the last block of a run can end far behind its anchor.
      sparseIndex.addRunBytes(
          i, Math.min(entriesOfRun(i) * average, 3L * OLD_DISTANCE_BYTES + average));
    }
  }

  /** Returns the body of a {@code RecordType.STATE} record. */
  ByteBuffer state() {
    SparseIndex places = copy != null && copiedThrough == log.lastIndex() ? copy : sparseIndex;
    ByteBuffer body = ByteBuffer.allocate(StateFormat.size(log) + 16 + places.bytes());
    StateFormat.write(log, body);
    body.putLong(addedEntries).putLong(addedBytes);
    places.write(body);
    return body.flip();
  }

  /** Returns the size of {@link #state}. */
  long stateBytes() {
    if (outlineBytes == 0) {
      outlineBytes = StateFormat.size(log);
    }
    return outlineBytes + 16L + sparseIndex.bytes();
  }

  RecoveredLog log() {
    return log;
  }

  /**
   * Records a durable write.
   *
   * @param after log after the write
   * @param blocks places of the new entries
   */
  void apply(LogWrite write, RecoveredLog after, List<Block> blocks) {
    if (write.base() != null || write.truncateFrom() > 0) {
      removeEntries(LogOutline.after(
          log, new LogWrite(write.group(), null, write.base(), write.truncateFrom(), List.of())));
    }
    if (HardStateFormat.size(after.hardState()) != HardStateFormat.size(log.hardState())
        || write.base() != null
        || write.truncateFrom() > 0
        || after.termStarts().size() != log.termStarts().size()
        || after.controlEntries().size() != log.controlEntries().size()) {
      outlineBytes = 0;
    }
    log = after;
    for (Block block : blocks) {
      addedEntries += block.entries();
      addedBytes += block.bytes();
    }
    sparseIndex.add(blocks, anchorNeeded);
    anchorNeeded &= blocks.isEmpty();
  }

  private void removeEntries(RecoveredLog kept) {
    boolean isEmpty = kept.termStarts().isEmpty();
    long base = kept.base().lastIncluded().index();
    if (isEmpty || kept.lastIndex() < log.lastIndex()) {
      cuts++;
      anchorNeeded = true;
    }
    sparseIndex.removeFrom(isEmpty ? 0 : kept.lastIndex() + 1);
    sparseIndex.removeBefore(base + 1);
    // The copy stays unfinished, so that only a batch of the cleaner changes over to it.
    copiedThrough = Math.min(copiedThrough, kept.lastIndex() - 1);
    if (isEmpty || copiedThrough <= base) {
      copy = null;
    } else if (copy != null) {
      copy.removeFrom(copiedThrough + 1);
      copy.removeBefore(base + 1);
    }
  }

  /** Returns where to read entries. The log must contain them. */
  Run run(long from, long through) {
    int anchor = sparseIndex.floor(from);
    long last = Math.min(through, lastOfRun(anchor));
    return new Run(sparseIndex.position(anchor), last, sparseIndex.runBytes(anchor), this, cuts);
  }

  private long lastOfRun(int anchor) {
    return anchor + 1 < sparseIndex.size() ? sparseIndex.index(anchor + 1) - 1 : log.lastIndex();
  }

  private long entriesOfRun(int anchor) {
    return lastOfRun(anchor) - sparseIndex.index(anchor) + 1;
  }

  /** Returns whether the log still has the entries after a run, from this index on. */
  boolean hasSince(Run run, long from) {
    return this == run.log()
        && cuts == run.cuts()
        && from > log.base().lastIncluded().index();
  }

  /** Returns the first segment that contains entries of this log, or this one if there are none. */
  long firstSegment(long otherwise) {
    return sparseIndex.isEmpty() ? otherwise : Position.segment(sparseIndex.position(0));
  }

  /** Returns whether the log has entries in this segment or a later one. */
  boolean reaches(long segment) {
    return !sparseIndex.isEmpty()
        && Position.segment(sparseIndex.position(sparseIndex.size() - 1)) >= segment;
  }

  /** Returns about how many bytes a copy of the entries needs. The log must have entries. */
  long liveBytes() {
    long removed = log.base().lastIncluded().index() + 1 - sparseIndex.index(0);
    return FRAME_BYTES
        + sparseIndex.totalBytes()
        - sparseIndex.runBytes(0) * removed / entriesOfRun(0);
  }

  /**
   * Returns the next entries that the copy lacks, for about this cost. The log must have some.
   *
   * @param pieceBytes cost of the largest piece that the cleaner copies
   */
  Stretch nextToCopy(long budget, long pieceBytes) {
    long from = firstUncopied();
    // Each piece is followed by all anchors and control entries, which must not be most of it.
    long limit = Math.max(budget, Math.max(4L * sparseIndex.bytes(), StateFormat.size(log)));
    long leastCost = Math.max(limit, pieceBytes) / MAX_RUNS_IN_PIECE;
    long cost = 0;
    long through = from - 1;
    while (through < log.lastIndex() && cost < limit) {
      int anchor = sparseIndex.floor(through + 1);
      double entryBytes = Math.max(1.0, sparseIndex.runBytes(anchor)) / entriesOfRun(anchor);
      long wanted = (long) Math.ceil(Math.max(limit - cost, MIN_PART_BYTES) / entryBytes);
      long entries = Math.min(wanted, lastOfRun(anchor) - through);
      cost += Math.max((long) Math.ceil(entries * entryBytes), leastCost);
      through += entries;
    }
    return new Stretch(from, through, FRAME_BYTES + cost, this, cuts);
  }

  private long firstUncopied() {
    return (copy == null ? log.base().lastIncluded().index() : copiedThrough) + 1;
  }

  /**
   * Returns whether an earlier stretch still continues the copy. After a truncation or a removal of
   * the group, its indexes may belong to other entries, which the copy would replace with old ones.
   */
  boolean isNextToCopy(Stretch stretch) {
    return this == stretch.log() && cuts == stretch.cuts() && stretch.from() == firstUncopied();
  }

  /** Returns about the cost of the stretches that the copy lacks; see {@link #nextToCopy}. */
  long copyCost(long pieceBytes) {
    long cost = FRAME_BYTES;
    int first = copy == null ? 0 : sparseIndex.floor(copiedThrough + 1);
    for (int anchor = first; anchor < sparseIndex.size(); anchor++) {
      cost += Math.max(sparseIndex.runBytes(anchor), pieceBytes / MAX_RUNS_IN_PIECE);
    }
    return cost;
  }

  int positions() {
    return sparseIndex.size();
  }

  /**
   * Returns the end of the log whose copy gains most, or null if none is worth its cost. Dense runs
   * gain nothing, or a long log of preview 4 would be copied whole.
   *
   * @param worthBytes number of bytes that may be copied to save a run
   */
  @Nullable
  Tail scatteredTail(long worthBytes) {
    Tail best = null;
    long bestGain = 0;
    long bytes = 0;
    long worth = 0;
    for (int runs = 1; runs <= sparseIndex.size(); runs++) {
      bytes += sparseIndex.runBytes(sparseIndex.size() - runs);
      worth += sparseIndex.isDense(sparseIndex.size() - runs) ? 0 : worthBytes;
      if (worth - bytes > bestGain) {
        bestGain = worth - bytes;
        best = new Tail(runs, bytes);
      }
    }
    // A tail that is too short waits. Filling it up would copy merged runs again and again.
    return best != null && best.runs() >= MIN_MERGED_RUNS ? best : null;
  }

  /** Begins a copy that leaves the entries before the tail where they are. */
  void beginCopy(Tail tail) {
    int kept = sparseIndex.size() - tail.runs();
    copy = sparseIndex.first(kept);
    copiedThrough =
        Math.max(sparseIndex.index(kept) - 1, log.base().lastIncluded().index());
  }

  /** Returns whether a copy has begun, and has been neither completed nor overtaken by the base. */
  boolean isCopying() {
    return copy != null;
  }

  /** Adds blocks to the copy. If they complete it, {@link #state} names the copy from now on. */
  void addToCopy(List<Block> blocks) {
    if (copy == null) {
      copy = new SparseIndex();
    }
    copy.add(blocks, true);
    Block last = blocks.getLast();
    copiedThrough = last.firstIndex() + last.entries() - 1;
  }

  /** Notes that the last blocks of the copy are durable. Readers use it if it is complete. */
  void onCopyDurable() {
    anchorNeeded = true;
    if (copy != null && copiedThrough == log.lastIndex()) {
      sparseIndex = copy;
      copy = null;
    }
  }

  void dropCopy() {
    copy = null;
  }

  /** Adds the segments that contain the entries or their copy to a set. */
  void addSegmentsTo(Set<Long> segments) {
    sparseIndex.addSegmentsTo(segments);
    if (copy != null) {
      copy.addSegmentsTo(segments);
    }
  }

  /** Returns the index of an entry in this segment, or 0 if the log has none there. */
  long indexIn(long segment) {
    for (int i = 0; i < sparseIndex.size(); i++) {
      if (Position.segment(sparseIndex.position(i)) == segment) {
        return Math.max(sparseIndex.index(i), log.base().lastIncluded().index() + 1);
      }
    }
    return 0;
  }
}
