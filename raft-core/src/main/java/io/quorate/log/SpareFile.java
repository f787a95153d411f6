// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.DiskSpaceCheck;
import io.quorate.log.files.FreeFiles;
import io.quorate.log.files.SegmentName;
import io.quorate.log.recovery.MissingFiles;
import io.quorate.log.recovery.SegmentList;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The decision when the spare file among the {@link FreeFiles} is created, grows and shrinks.
 *
 * <p>The write that finds no space uses that file up, before any group has compacted its log. But
 * only a new segment frees old ones. So a second file, the <i>rescue file</i>, waits for that
 * segment.
 *
 * <p>A start demands every file that the newest segment names. If a write or a start has had to use
 * the rescue file, the log can free segments only once the disk has room for another. Copies always
 * need 32 MiB besides their own size.
 */
final class SpareFile {
  /** Number of times that the log measures its state while it fills a segment. */
  private static final int MEASUREMENTS = 128;

  /** Size of the segments from which they are worth a rescue file, as a multiple of its size. */
  private static final int RESCUE_FACTOR = 4;

  /** No segment has this number, so the next process knows that such a file is free. */
  private static final long SPARE_NUMBER = 0;

  private final FreeFiles free;
  private final FreeFiles rescue;
  private final SegmentList inUse;
  private final DiskSpaceCheck diskSpace;
  private final MissingFiles missing;
  private final LongSupplier stateBytes;
  private final RandomGenerator random;

  /** Number of bytes that the groups have written since the state was measured. */
  private long unmeasuredBytes;

  /**
   * Creates the decision.
   *
   * @param rescue list that holds only the rescue file
   * @param stateBytes returns the size of the state with which the next segment would begin
   */
  SpareFile(
      FreeFiles free,
      FreeFiles rescue,
      SegmentList inUse,
      DiskSpaceCheck diskSpace,
      MissingFiles missing,
      LongSupplier stateBytes,
      RandomGenerator random) {
    this.free = free;
    this.rescue = rescue;
    this.inUse = inUse;
    this.diskSpace = diskSpace;
    this.missing = missing;
    this.stateBytes = stateBytes;
    this.random = random;
  }

  /** Takes over the free files of the previous process. */
  void adopt(List<SegmentName> unneeded) throws IOException {
    boolean needsRescue = isRescueWorthwhile();
    for (SegmentName file : unneeded) {
      if (needsRescue && file.number() == SPARE_NUMBER) {
        rescue.add(file);
        needsRescue = false;
      } else {
        free.add(file);
      }
    }
  }

  private boolean isRescueWorthwhile() {
    return inUse.totalBytes() >= RESCUE_FACTOR * rescue.spareBytes();
  }

  /** Creates or enlarges the rescue file if that is necessary and leaves space for other writes. */
  void ensureRescue() throws IOException {
    long bytes = rescue.missingSpareBytes();
    if (bytes > 0
        && isRescueWorthwhile()
        && missing.isInPlace()
        && diskSpace.hasSpaceFor(2 * bytes)
        && (isStateSmall() || !diskSpace.isShortAfter(bytes))) {
      rescue.ensureSpare(spareName());
    }
  }

  /** Provides a spare file that is large enough, so that the log can continue on a full disk. */
  void ensure() throws IOException {
    if ((!diskSpace.wasFull() || isDueOnFullDisk())
        && diskSpace.suffices(free.missingSpareBytes())) {
      free.ensureSpare(spareName());
    }
  }

  private boolean isDueOnFullDisk() {
    return !free.hasSpare() && isStateSmall();
  }

  /** A file for a very large state would keep a small disk full for ever. */
  private boolean isStateSmall() {
    return free.spareBytes() <= diskSpace.segmentBytes() / 8;
  }

  /**
   * Returns whether the next segment can begin. On a full disk it needs a file that has its blocks
   * already, so this creates one if there is space.
   */
  boolean provideForSegment() throws IOException {
    if (diskSpace.wasFull()) {
      ensure();
    }
    return !diskSpace.wasFull() || !isDueOnFullDisk();
  }

  void measureState() {
    unmeasuredBytes = 0;
    long bytes = stateBytes.getAsLong();
    free.onStateMeasured(bytes);
    rescue.onStateMeasured(bytes);
  }

  /** Lets both files follow the state, which grows with new groups and control entries. */
  void afterWrite(long writtenBytes) throws IOException {
    unmeasuredBytes += writtenBytes;
    if (unmeasuredBytes >= diskSpace.segmentBytes() / MEASUREMENTS) {
      measureState();
      if (free.missingSpareBytes() > 0 && !diskSpace.wasFull() && missing.isInPlace()) {
        diskSpace.check();
        ensure();
      }
      ensureRescue();
    }
  }

  /** Provides the spare file if that failed when it was due. */
  void ensureIfOwed() throws IOException {
    if (free.isSpareOwed() && missing.isInPlace() && diskSpace.hasSpaceFor(2 * free.spareBytes())) {
      ensure();
    }
  }

  /** Gives a full disk the space back that both files take without need. */
  void shrinkIfFull() throws IOException {
    shrinkIfFull(free);
    shrinkIfFull(rescue);
    // An outgrown file may fit again after a compaction, so it stays unless a segment has space.
    boolean isUseless = !rescue.hasSpare()
        && !isStateSmall()
        && diskSpace.availableBytes() >= diskSpace.segmentBytes();
    if (diskSpace.wasFull() && isUseless && missing.isInPlace() && rescue.deleteAllBut(0)) {
      diskSpace.onSegmentsFreed();
    }
  }

  private void shrinkIfFull(FreeFiles list) throws IOException {
    if (diskSpace.wasFull()
        && list.hasLargeSpare()
        && diskSpace.hasSpaceFor(list.bytesToShrink())
        && missing.isInPlace()
        && list.shrink(spareName())) {
      diskSpace.onSegmentsFreed();
    }
  }

  private SegmentName spareName() {
    return new SegmentName(SPARE_NUMBER, random.nextLong() | 1);
  }
}
