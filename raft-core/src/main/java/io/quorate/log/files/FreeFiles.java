// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import io.quorate.text.Descriptors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Files of segments that the log no longer needs. New segments use them again, because their blocks
 * are already allocated. A free file keeps its name until then.
 *
 * <p>The last free file is the spare file. Only a server whose disk is full uses it. So the server
 * can still write small batches after other programs have taken all the space.
 */
public final class FreeFiles {
  private static final int MAX_FILES = 5;

  /**
   * A free file.
   *
   * @param bytes space that the file takes
   */
  private record FreeFile(SegmentName name, long bytes) {}

  private final LogFiles files;
  private final long minBytes;
  private final long maxBytes;
  private final Deque<FreeFile> free = new ArrayDeque<>();

  /** Space of all files except the spare file. */
  private volatile long surplusBytes;

  /** Descriptors were lacking when the spare file was due. */
  private boolean isSpareOwed;

  /**
   * Creates an empty list.
   *
   * @param minBytes size of the smallest file that is used again
   * @param maxBytes size of the largest file that is used again
   */
  public FreeFiles(LogFiles files, long minBytes, long maxBytes) {
    this.files = files;
    this.minBytes = minBytes;
    this.maxBytes = maxBytes;
  }

  /** Adds the file of a segment, or deletes it if there are enough. */
  public void add(SegmentName segment) throws IOException {
    long bytes = free.size() < MAX_FILES ? size(segment) : 0;
    if (bytes >= minBytes && bytes <= maxBytes) {
      free.addLast(new FreeFile(segment, bytes));
      countSurplus();
    } else {
      files.delete(segment.toString());
    }
  }

  /** Creates the spare file if there is no free file, unless descriptors are lacking. */
  public void ensureSpare(SegmentName name) throws IOException {
    isSpareOwed = free.isEmpty() && !createSpare(name);
  }

  public boolean isSpareOwed() {
    return isSpareOwed;
  }

  /** Returns false if descriptors are lacking. */
  private boolean createSpare(SegmentName name) throws IOException {
    OpenLogFile created;
    try {
      created = files.create(name.toString());
    } catch (IOException e) {
      requireLack(e);
      files.delete(name.toString());
      return false;
    }
    try (OpenLogFile file = created) {
      ByteBuffer zeros = ByteBuffer.allocate((int) minBytes);
      file.write(zeros, 0);
      file.sync();
    }
    free.addLast(new FreeFile(name, minBytes));
    return true;
  }

  private static void requireLack(IOException failure) throws IOException {
    if (!Descriptors.isLack(failure)) {
      throw failure;
    }
  }

  /** Returns whether the spare file is a former segment that is much larger than necessary. */
  public boolean hasLargeSpare() {
    return !free.isEmpty() && free.getLast().bytes() > 2 * minBytes;
  }

  /** Replaces all files with a small spare file. Returns false if descriptors are lacking. */
  public boolean shrink(SegmentName spare) throws IOException {
    return createSpare(spare) && deleteAllButOne();
  }

  /** Forgets the files that somebody else has deleted. */
  public void keepOnly(Set<String> existing) {
    free.removeIf(file -> !existing.contains(file.name().toString()));
    countSurplus();
  }

  public boolean hasSpare() {
    return !free.isEmpty();
  }

  /** Deletes all files except the spare file. Returns whether there were any. */
  boolean deleteAllButOne() throws IOException {
    boolean any = free.size() > 1;
    while (free.size() > 1) {
      files.delete(free.removeFirst().name.toString());
    }
    countSurplus();
    return any;
  }

  private void countSurplus() {
    surplusBytes = free.stream()
        .limit(Math.max(0, free.size() - 1))
        .mapToLong(FreeFile::bytes)
        .sum();
  }

  /** Returns the space that {@link #deleteAllButOne} would free. Any thread may call this. */
  long surplusBytes() {
    return surplusBytes;
  }

  private long size(SegmentName segment) throws IOException {
    try (OpenLogFile file = files.open(segment.toString())) {
      return file.size();
    } catch (NoSuchFileException e) {
      return 0; // Somebody has deleted a segment that the log no longer needs.
    } catch (IOException e) {
      requireLack(e);
      return 0; // The deletion needs no descriptor.
    }
  }

  /**
   * Opens the file of a new segment, which may contain old records of another life.
   *
   * <p>The new name is durable when this method returns. Otherwise, a crash could bring the old
   * name back after the segment has acknowledged records, and the log would ignore the file.
   *
   * @param isDiskFull whether the segment may use the spare file
   * @return null if descriptors are lacking. The files then have their former names.
   */
  public @Nullable OpenLogFile open(SegmentName segment, boolean isDiskFull) throws IOException {
    FreeFile reused = free.size() > 1 || isDiskFull ? free.pollFirst() : null;
    if (reused != null) {
      countSurplus();
      files.rename(reused.name.toString(), segment.toString());
    }
    try {
      return withDurableName(
          reused == null ? files.create(segment.toString()) : files.open(segment.toString()));
    } catch (IOException e) {
      requireLack(e);
    }
    if (reused == null) {
      files.delete(segment.toString());
    } else {
      files.rename(segment.toString(), reused.name.toString());
      free.addFirst(reused);
      countSurplus();
    }
    return null;
  }

  private OpenLogFile withDurableName(OpenLogFile file) throws IOException {
    try {
      files.syncNames();
      return file;
    } catch (IOException e) {
      try (file) {
        throw e;
      }
    }
  }
}
