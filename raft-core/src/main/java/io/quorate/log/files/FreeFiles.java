// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import io.quorate.text.FileDescriptors;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Files of segments that the log no longer needs. New segments use them again, because their blocks
 * are already allocated. A free file keeps its name until then.
 *
 * <p>The last free file is the spare file. Only a server whose disk is full uses it. So the server
 * can still write small batches after other programs have taken all the space. A segment begins
 * with the state of all groups, so the spare file grows with that state.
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

  /** Files that wait for {@link #deleteNext}. */
  private final Deque<FreeFile> doomed = new ArrayDeque<>();

  /** Space of all files except the spare file. */
  private volatile long surplusBytes;

  /** Size of the state with which the next segment would begin. */
  private long stateBytes;

  /** Descriptors or space were lacking when the spare file was due. */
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

  /** Notes the size of the state with which the next segment would begin. */
  public void onStateMeasured(long bytes) {
    stateBytes = bytes;
  }

  long stateBytes() {
    return stateBytes;
  }

  /** Returns the size that the spare file needs: for the state, and as much for votes after it. */
  public long spareBytes() {
    return Math.max(minBytes, 2 * stateBytes);
  }

  /** Adds the file of a segment, or deletes it if there are enough. */
  public void add(SegmentName segment) throws IOException {
    long bytes = free.size() < MAX_FILES ? size(segment) : 0;
    if (bytes < minBytes || bytes > Math.max(maxBytes, 2 * spareBytes())) {
      files.delete(segment.toString());
    } else if (bytes < Math.min(spareBytes(), bytesOfSpare())) {
      free.addFirst(new FreeFile(segment, bytes));
    } else {
      free.addLast(new FreeFile(segment, bytes));
    }
    countSurplus();
  }

  /**
   * Adds the file of a segment that is deleted later, unless space gets short. If the process ends
   * before that, the next one deletes it, because the newest segment does not name it.
   */
  public void deleteLater(SegmentName segment) throws IOException {
    doomed.add(new FreeFile(segment, size(segment)));
    countSurplus();
  }

  /** Deletes one of the files of {@link #deleteLater}. Returns false if there is none. */
  public boolean deleteNext() throws IOException {
    if (doomed.isEmpty()) {
      return false;
    }
    files.delete(doomed.removeFirst().name.toString());
    countSurplus();
    return true;
  }

  private long bytesOfSpare() {
    return free.isEmpty() ? 0 : free.getLast().bytes();
  }

  /** Returns the number of bytes that {@link #ensureSpare} would write. */
  public long missingSpareBytes() {
    return bytesOfSpare() >= spareBytes() ? 0 : newSpareBytes() - bytesOfSpare();
  }

  /** Returns the size of a new spare file, which lets the state grow by a quarter. */
  private long newSpareBytes() {
    return Math.max(minBytes, stateBytes * 5 / 2);
  }

  /** Creates or enlarges the spare file if that is necessary and possible. */
  public void ensureSpare(SegmentName name) throws IOException {
    isSpareOwed = missingSpareBytes() > 0 && !(free.isEmpty() ? createSpare(name) : growSpare());
  }

  public boolean isSpareOwed() {
    return isSpareOwed;
  }

  /** Returns false if descriptors or space are lacking. */
  private boolean createSpare(SegmentName name) throws IOException {
    OpenLogFile created;
    try {
      created = files.create(name.toString());
    } catch (IOException e) {
      requireLack(e);
      files.delete(name.toString());
      return false;
    }
    if (!fillWithZeros(created, 0)) {
      files.delete(name.toString());
      return false;
    }
    free.addLast(new FreeFile(name, newSpareBytes()));
    return true;
  }

  /** Returns false if descriptors or space are lacking, or if somebody has deleted the file. */
  private boolean growSpare() throws IOException {
    FreeFile spare = free.getLast();
    OpenLogFile opened;
    try {
      opened = files.open(spare.name.toString());
    } catch (NoSuchFileException _) {
      free.removeLast();
      countSurplus();
      return false;
    } catch (IOException e) {
      requireLack(e);
      return false;
    }
    if (!fillWithZeros(opened, spare.bytes)) {
      return false;
    }
    free.removeLast();
    free.addLast(new FreeFile(spare.name, newSpareBytes()));
    return true;
  }

  /** Gives a file the size of a new spare file, and closes it. Returns false without space. */
  private boolean fillWithZeros(OpenLogFile file, long from) throws IOException {
    try (file) {
      if (!Preallocation.tryToWrite(file, from, newSpareBytes())) {
        return false;
      }
      file.sync();
      return true;
    }
  }

  private static void requireLack(IOException failure) throws IOException {
    if (!FileDescriptors.isLack(failure)) {
      throw failure;
    }
  }

  /**
   * Returns whether the spare file is larger than necessary, as a former segment is, or the file
   * for a state that has shrunk.
   */
  public boolean hasLargeSpare() {
    return bytesOfSpare() > bytesToShrink();
  }

  /** Returns the space that {@link #shrink} needs, with a margin. */
  public long bytesToShrink() {
    return newSpareBytes() + minBytes;
  }

  /** Replaces all files with a small spare file. Returns false if it cannot be created. */
  public boolean shrink(SegmentName spare) throws IOException {
    return createSpare(spare) && deleteAllBut(1);
  }

  /** Forgets the files that somebody else has deleted. */
  public void keepOnly(Set<String> existing) {
    doomed.removeIf(file -> !existing.contains(file.name().toString()));
    free.removeIf(file -> !existing.contains(file.name().toString()));
    countSurplus();
  }

  /** Returns whether there is a spare file in which a segment can begin. */
  public boolean hasSpare() {
    return bytesOfSpare() > stateBytes;
  }

  /** Deletes all files except so many of the last ones. Returns whether there were any. */
  public boolean deleteAllBut(int kept) throws IOException {
    boolean any = free.size() > kept;
    while (deleteNext()) {
      any = true;
    }
    while (free.size() > kept) {
      files.delete(free.removeFirst().name.toString());
    }
    countSurplus();
    return any;
  }

  private void countSurplus() {
    surplusBytes = Stream.concat(doomed.stream(), free.stream().limit(Math.max(0, free.size() - 1)))
        .mapToLong(FreeFile::bytes)
        .sum();
  }

  /** Returns the space of all files except the spare file. Any thread may call this. */
  long surplusBytes() {
    return surplusBytes;
  }

  private long size(SegmentName segment) throws IOException {
    try (OpenLogFile file = files.open(segment.toString())) {
      return file.size();
    } catch (NoSuchFileException _) {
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
