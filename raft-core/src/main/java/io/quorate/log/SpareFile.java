// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.DiskSpaceCheck;
import io.quorate.log.files.FreeFiles;
import io.quorate.log.files.SegmentName;
import io.quorate.log.recovery.MissingFiles;
import java.io.IOException;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** The decision when the spare file among the {@link FreeFiles} is created, grows and shrinks. */
final class SpareFile {
  /** Number of times that the log measures its state while it fills a segment. */
  private static final int MEASUREMENTS = 128;

  private final FreeFiles free;
  private final DiskSpaceCheck room;
  private final MissingFiles missing;
  private final LongSupplier stateBytes;
  private final RandomGenerator random;

  /** Number of bytes that the groups have written since the state was measured. */
  private long unmeasuredBytes;

  /**
   * Creates the decision.
   *
   * @param stateBytes returns the size of the state with which the next segment would begin
   */
  SpareFile(
      FreeFiles free,
      DiskSpaceCheck room,
      MissingFiles missing,
      LongSupplier stateBytes,
      RandomGenerator random) {
    this.free = free;
    this.room = room;
    this.missing = missing;
    this.stateBytes = stateBytes;
    this.random = random;
  }

  /** Provides a spare file that is large enough, so that the log can continue on a full disk. */
  void ensure() throws IOException {
    if ((!room.wasFull() || isDueOnFullDisk()) && room.suffices(free.missingSpareBytes())) {
      free.ensureSpare(spareName());
    }
  }

  /** The spare file for a very large state would keep a small disk full for ever. */
  private boolean isDueOnFullDisk() {
    return !free.hasSpare() && free.spareBytes() <= room.segmentBytes() / 8;
  }

  /**
   * Returns whether the next segment can begin. On a full disk it needs a file that has its blocks
   * already, so this creates one if there is space.
   */
  boolean provideForSegment() throws IOException {
    if (room.wasFull()) {
      ensure();
    }
    return !room.wasFull() || !isDueOnFullDisk();
  }

  void measureState() {
    unmeasuredBytes = 0;
    free.onStateMeasured(stateBytes.getAsLong());
  }

  /** Lets the spare file follow the state, which grows with new groups and control entries. */
  void afterWrite(long writtenBytes) throws IOException {
    unmeasuredBytes += writtenBytes;
    if (unmeasuredBytes >= room.segmentBytes() / MEASUREMENTS) {
      measureState();
      if (free.missingSpareBytes() > 0 && !room.wasFull() && missing.isInPlace()) {
        room.check();
        ensure();
      }
    }
  }

  /** Provides the spare file if that failed when it was due. */
  void ensureIfOwed() throws IOException {
    if (free.isSpareOwed() && missing.isInPlace() && room.hasSpaceFor(2 * free.spareBytes())) {
      ensure();
    }
  }

  /** Gives a full disk the space back that the spare file takes without need. */
  void shrinkIfFull() throws IOException {
    if (room.wasFull()
        && free.hasLargeSpare()
        && room.hasSpaceFor(free.bytesToShrink())
        && missing.isInPlace()
        && free.shrink(spareName())) {
      room.onSegmentsFreed();
    }
  }

  private SegmentName spareName() {
    // No segment has this number, so the next process knows that the file is free.
    return new SegmentName(0, random.nextLong() | 1);
  }
}
