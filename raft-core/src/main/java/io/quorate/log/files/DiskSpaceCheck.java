// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import java.io.IOException;

/**
 * The decision whether the disk has room for further commands. The log needs new blocks only if its
 * newest file grows, so it asks the file system only then, and at the start of each segment. After
 * the disk has become full, it also asks at each call of {@link #isFull}.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
public final class DiskSpaceCheck {
  /** Number of segments for which a disk must have space, or it counts as full. */
  private static final int MIN_SEGMENTS = 2;

  /** Number of segments for which a full disk must have space, or it stays full. */
  private static final int ENOUGH_SEGMENTS = 3;

  /** Number of segments for which a disk must have space, or it will be full soon. */
  private static final int AMPLE_SEGMENTS = 4;

  private final LogFiles files;
  private final FreeFiles free;
  private final long segmentBytes;

  /**
   * Space for other files of the server, and for a state that enlarges the next segment. It rarely
   * changes, so the log seldom asks for it.
   */
  private volatile long reservedBytes;

  /** The part of {@link #reservedBytes} that is for other files. */
  private long otherFilesBytes;

  /** Space for the log at the last check. It is negative if the other files need more. */
  private long usableBytes;

  private boolean full;

  /** The log has freed segments since the disk became full. */
  private boolean isRelieved;

  public DiskSpaceCheck(LogFiles files, FreeFiles free, long segmentBytes) {
    this.files = files;
    this.free = free;
    this.segmentBytes = segmentBytes;
  }

  /** Checks how much space there is, and how much of it other files need. */
  public void check() throws IOException {
    long excess = Math.max(0, 2 * free.stateBytes() - segmentBytes);
    otherFilesBytes = Math.min(files.reservedBytes(), Long.MAX_VALUE - excess);
    reservedBytes = otherFilesBytes + excess;
    checkSpace();
  }

  /** Checks how much space there is. Deletes free files if that is too little. */
  public void checkSpace() throws IOException {
    long needed = neededBytes();
    usableBytes = files.usableBytes() - reservedBytes;
    if (usableBytes < needed && free.deleteAllBut(1)) {
      usableBytes = files.usableBytes() - reservedBytes;
    }
    full = usableBytes < needed;
    isRelieved &= full;
  }

  private long neededBytes() {
    if (!full) {
      return MIN_SEGMENTS * segmentBytes;
    }
    return isRelieved
        ? MIN_SEGMENTS * segmentBytes + segmentBytes / 8
        : ENOUGH_SEGMENTS * segmentBytes;
  }

  /**
   * Notes that the log has freed segments. If it had filled the disk itself, nobody else will make
   * room, and a small disk may never have space for three segments. So less is enough now.
   */
  public void onSegmentsFreed() {
    isRelieved = full;
  }

  /** Returns whether the disk was full at the last check. */
  public boolean wasFull() {
    return full;
  }

  /** Returns whether the disk is full. If it was full at the last check, checks again. */
  public boolean isFull() throws IOException {
    if (full) {
      check();
    }
    return full;
  }

  /**
   * Returns the space beyond what the next segments need. If it is negative, the disk would be full
   * if the next segment began. Any thread may call this method.
   */
  public long marginBytes() throws IOException {
    long usable = Math.min(files.usableBytes(), Long.MAX_VALUE / 2) + free.surplusBytes();
    return usable - reservedBytes - MIN_SEGMENTS * segmentBytes;
  }

  /**
   * Returns whether the files could grow by this number of bytes at the last check. A full log may
   * use the space of the other files, because it takes no new commands, and must write to free its
   * segments.
   */
  public boolean suffices(long bytes) {
    return bytes <= usableBytes + (full ? otherFilesBytes : 0);
  }

  /** Checks the space, and returns whether it suffices for this number of bytes. */
  public boolean hasSpaceFor(long bytes) throws IOException {
    checkSpace();
    return suffices(bytes);
  }

  /** Returns the space for new segments at the last check, including the free files. */
  public long availableBytes() {
    // The limit prevents an overflow on a disk that claims endless space.
    return Math.min(usableBytes, Long.MAX_VALUE / 2) + free.surplusBytes();
  }

  /** Returns whether the disk would soon be full if the log grew by this number of bytes. */
  public boolean isShortAfter(long bytes) {
    return availableBytes() < bytes + AMPLE_SEGMENTS * segmentBytes;
  }

  public long segmentBytes() {
    return segmentBytes;
  }
}
