// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.text.FileDescriptors;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The index files of the segments; see {@link ExtentFile}. They are a cache. Nobody syncs them,
 * their errors never stop the log, and a read that needs one builds it from the segment. The
 * cleaner never does, because the writer might wait for the scan.
 *
 * <p>Any thread may call the methods.
 */
public final class IndexFiles implements AutoCloseable {
  private static final SafeLogger LOG = SafeLogger.limited(IndexFiles.class);

  /** Number of segments whose extents stay in memory if their files cannot be written. */
  private static final int MAX_UNWRITTEN = 2;

  private final LogFiles files;
  private final boolean isEnabled;
  private final long minFreeBytes;
  private final Set<SegmentName> inUse = ConcurrentHashMap.newKeySet();
  private final Set<SegmentName> present = ConcurrentHashMap.newKeySet();
  private final Map<SegmentName, SegmentExtents> unwritten = new ConcurrentSkipListMap<>();

  /** Segments that this process has scanned. A second scan would give the same file. */
  private final Set<SegmentName> scanned = ConcurrentHashMap.newKeySet();

  /** Held during a scan, so that only one needs memory. */
  private final Object scanning = new Object();

  private boolean isClosed;

  /**
   * Finds the files in a directory, without changing it.
   *
   * @param older segments in use that get no further writes
   * @param isEnabled whether a segment without a file should get one
   * @param minFreeBytes free space that the disk must exceed before a file is written
   */
  public IndexFiles(
      LogFiles files, Collection<SegmentName> older, boolean isEnabled, long minFreeBytes)
      throws IOException {
    this.files = files;
    this.isEnabled = isEnabled;
    this.minFreeBytes = minFreeBytes;
    inUse.addAll(older);
    present.addAll(SegmentName.ofIndexFiles(files.names()));
  }

  /** Finds the files in a directory that must never be changed. */
  public static IndexFiles readOnly(LogFiles files, Collection<SegmentName> older)
      throws IOException {
    return new IndexFiles(files, older, true, Long.MAX_VALUE);
  }

  /** Deletes the files of other segments, which a crash or an older release has left. */
  public void deleteOrphans() {
    present.stream().filter(segment -> !inUse.contains(segment)).sorted().forEach(this::delete);
  }

  /** Writes the file of a segment that gets no further writes, and those that had to wait. */
  public synchronized void onCompleted(SegmentName segment, LogIndex index) {
    inUse.add(segment);
    List.copyOf(unwritten.entrySet()).forEach(each -> store(each.getKey(), each.getValue()));
    SegmentExtents extents = index.extentsOf(segment.number());
    if (extents != null && isEnabled) {
      store(segment, extents);
      index.releaseExtents();
    }
  }

  /**
   * Moves the extents of the newest segment from memory to its file. All their blocks must be
   * durable. A start deletes this file, because the recovery reads that segment anyway.
   */
  public synchronized void storePart(SegmentName newest, LogIndex index) {
    SegmentExtents extents = index.extentsOf(newest.number());
    if (extents != null && isEnabled) {
      append(newest, extents);
    }
  }

  /** Deletes the file of a segment that the log no longer needs. */
  public synchronized void onFreed(SegmentName segment) {
    inUse.remove(segment);
    scanned.remove(segment);
    unwritten.remove(segment);
    if (present.contains(segment)) {
      delete(segment);
    }
  }

  /** Returns the extents of a segment whose file could not be written, or null. */
  @Nullable
  SegmentExtents unwritten(SegmentName segment) {
    return unwritten.get(segment);
  }

  /** Opens the file of a segment, or returns null if there is none. */
  @Nullable
  OpenLogFile open(SegmentName segment) throws IOException {
    return present.contains(segment) ? files.open(segment.indexFile()) : null;
  }

  /**
   * Replaces a missing or damaged file, unless this process has done so before or has no place for
   * the result.
   *
   * @param file the open segment
   */
  void rebuild(SegmentName segment, OpenLogFile file, IndexBudget budget) {
    synchronized (scanning) {
      if (isEnabled
          && inUse.contains(segment)
          && (unwritten.size() < MAX_UNWRITTEN || hasSpace())
          && scanned.add(segment)) {
        try {
          forgetUnwritten(segment);
          store(segment, SegmentExtents.scan(file, segment, soFar -> {
            if (soFar.isDue(budget)) {
              appendIfInUse(segment, soFar);
            }
          }));
        } catch (IOException e) {
          warn(segment, e);
        }
      }
    }
  }

  /** Drops extents that would continue the file which a scan replaces. */
  private synchronized void forgetUnwritten(SegmentName segment) {
    unwritten.remove(segment);
  }

  private synchronized void appendIfInUse(SegmentName segment, SegmentExtents extents) {
    if (!isClosed && inUse.contains(segment)) {
      append(segment, extents);
    }
  }

  private synchronized void store(SegmentName segment, SegmentExtents extents) {
    if (isClosed || !inUse.contains(segment)) {
      scanned.remove(segment);
    } else if (append(segment, extents)) {
      unwritten.remove(segment);
    } else if (unwritten.size() < MAX_UNWRITTEN) {
      unwritten.put(segment, extents);
    }
  }

  private boolean hasSpace() {
    try {
      return files.usableBytes() > minFreeBytes;
    } catch (IOException _) {
      return false; // A write of the log will say whether the disk still works.
    }
  }

  /** Returns whether the extents are in the file. Otherwise they stay in memory. */
  private boolean append(SegmentName segment, SegmentExtents extents) {
    extents.onAttempt();
    if (!hasSpace()) {
      return false;
    }
    long offset = extents.fileBytes();
    String name = segment.indexFile();
    try (OpenLogFile file = offset == 0 ? files.create(name) : files.open(name)) {
      ByteBuffer part = extents.nextPart(segment.life());
      int bytes = part.remaining();
      file.write(part, offset);
      present.add(segment);
      extents.onStored(bytes);
      return true;
    } catch (IOException e) {
      if (FileDescriptors.isLack(e)) {
        scanned.remove(segment); // A later read may try again.
      } else {
        warn(segment, e);
      }
      if (offset == 0) {
        delete(segment);
      }
      return false;
    }
  }

  private void delete(SegmentName segment) {
    present.remove(segment);
    try {
      files.delete(segment.indexFile());
    } catch (IOException e) {
      warn(segment, e);
    }
  }

  private void warn(SegmentName segment, IOException failure) {
    LOG.warn(
        "the log cannot update its index file {}, which may slow reads down: {}",
        files.path(segment.indexFile()),
        failure.toString());
  }

  /** Ends the writing, so that a late read changes no directory that another log has opened. */
  @Override
  public synchronized void close() {
    isClosed = true;
  }
}
