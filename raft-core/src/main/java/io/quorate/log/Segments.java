// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.AcknowledgedMark;
import io.quorate.log.files.DiskSpaceCheck;
import io.quorate.log.files.FreeFiles;
import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.RecordType;
import io.quorate.log.format.RecordWriter;
import io.quorate.log.format.SegmentAppender;
import io.quorate.log.format.SegmentHeader;
import io.quorate.log.index.IndexFiles;
import io.quorate.log.index.LogIndex;
import io.quorate.log.recovery.MissingFiles;
import io.quorate.log.recovery.OpenedLog;
import io.quorate.log.recovery.SegmentEnd;
import io.quorate.log.recovery.SegmentList;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The segments of the log. The {@link BatchWriter} writes to the end of the newest segment. When it
 * is full, the log continues in a new segment, which begins with the state of each group. So the
 * log needs an old segment only as long as a group has entries in it.
 *
 * <p>Only one thread writes. Any thread may call {@link #find}.
 */
final class Segments implements AutoCloseable {
  private static final int MAX_BUFFER_BYTES = 1 << 20;

  /**
   * Number of unneeded segments from which the log starts a new segment to free their files. If the
   * disk is full, one is enough.
   */
  private static final int MAX_UNNEEDED = 4;

  /**
   * Number of files that one write recycles or deletes while space is ample. A cycle of the cleaner
   * can free hundreds, and all groups wait for each deletion.
   */
  private static final int MAX_FREED_AT_ONCE = 6;

  /** Usual size of a vote, a new base and the other changes of a write besides its entries. */
  static final long MAX_CHANGE_BYTES = 1_024;

  private final LogFiles files;
  private final AcknowledgedMark mark;
  private final LogIndex index;
  private final long segmentBytes;
  private final FreeFiles free;
  private final FreeFiles rescue;
  private final DiskSpaceCheck diskSpace;
  private final RandomGenerator random;
  private final ByteBuffer buffer;
  private final SegmentList inUse;
  private final MissingFiles missing;
  private final SpareFile spare;
  private final IndexFiles indexFiles;
  private long newest;
  private long nextBatch;
  private SegmentAppender appender;

  /** The last batch of the newest segment is that of an earlier process. */
  private boolean isResumed;

  /** Size that the newest segment must reach before the next one begins. */
  private long minimumBytes;

  /**
   * The next segment, if its file could not be opened for lack of descriptors. It keeps its name,
   * because a power failure may bring back the file of an earlier attempt.
   */
  private @Nullable SegmentName postponed;

  /**
   * Continues a log after it was read.
   *
   * @param opened result of reading the log
   * @param random source of the lives of new segments; see {@link SegmentName}
   */
  Segments(
      LogFiles files,
      AcknowledgedMark mark,
      OpenedLog opened,
      SegmentSize size,
      RandomGenerator random)
      throws IOException {
    this.files = files;
    this.mark = mark;
    this.index = opened.index();
    this.segmentBytes = size.bytes();
    this.free = new FreeFiles(files, segmentBytes / 16, segmentBytes / 4 * 5);
    this.rescue = new FreeFiles(files, segmentBytes / 16, segmentBytes / 4 * 5);
    this.diskSpace = new DiskSpaceCheck(files, free, segmentBytes);
    this.random = random;
    this.buffer = ByteBuffer.allocateDirect((int) Math.min(MAX_BUFFER_BYTES, segmentBytes));
    this.newest = opened.newest();
    this.nextBatch = opened.nextBatch();
    this.inUse = new SegmentList(files, opened);
    this.missing = new MissingFiles(files, mark, inUse, List.of(free, rescue));
    this.spare = new SpareFile(
        free,
        rescue,
        inUse,
        diskSpace,
        missing,
        () -> SegmentHeader.maxBytes(inUse.all().size()) + opened.index().stateBytes(),
        random);
    spare.measureState();
    spare.adopt(opened.unneeded());
    diskSpace.check();
    this.indexFiles = new IndexFiles(
        files, opened.older(), size.hasIndexFile(), CleaningCutoff.spareBytes(segmentBytes));
    indexFiles.deleteOrphans();
    SegmentEnd end = opened.end();
    FreeFiles source = canRescue() && !free.hasSpare() ? rescue : free;
    SegmentAppender first = end == null ? start(source, fromFirstEntry()) : resume(end);
    if (first == null) {
      // FileDescriptors.isLack recognises the failure by this text.
      throw new FileSystemException(files.path(""), null, "Too many open files");
    }
    this.appender = first;
    spare.ensure();
    spare.ensureRescue();
  }

  private SegmentAppender resume(SegmentEnd end) throws IOException {
    isResumed = true;
    missing.onOpened(end.segment());
    OpenLogFile file = files.open(end.segment().toString());
    return new SegmentAppender(
        file, new RecordWriter(buffer, file, end.segment().life()), end.offset(), segmentBytes);
  }

  /**
   * Starts a new segment with the state of each group, and frees the segments that are not kept.
   * Returns null if descriptors are lacking.
   */
  private @Nullable SegmentAppender start(FreeFiles source, LongPredicate isKept)
      throws IOException {
    SegmentName name =
        postponed != null ? postponed : new SegmentName(newest + 1, random.nextLong() | 1);
    OpenLogFile file = source.open(name, diskSpace.wasFull());
    postponed = file == null ? name : null;
    if (file == null) {
      return null;
    }
    newest++;
    try {
      missing.onOpened(name);
      SegmentAppender started =
          new SegmentAppender(file, new RecordWriter(buffer, file, name.life()), 0, segmentBytes);
      RecordWriter writer = started.begin(nextBatch);
      SegmentHeader header = inUse.headerOf(newest, isKept);
      header.write(writer);
      for (GroupId group : index.groups()) {
        writer.write(RecordType.STATE, group, index.state(group));
        if (!index.facts(group).isEmpty()) {
          writer.write(RecordType.FACTS, group, index.facts(group).asByteBuffer());
        }
      }
      commitIn(started);
      minimumBytes = 2 * started.end();
      // The new segment says which segments the log needs. Only now the others can go, because a
      // crash may undo the removal of some of their files.
      SegmentName completed = inUse.last();
      release(inUse.add(name, header));
      if (completed != null && inUse.find(completed.number()) != null) {
        indexFiles.onCompleted(completed, index);
      }
      return started;
    } catch (IOException e) {
      try (file) {
        throw e;
      }
    }
  }

  private void release(List<SegmentName> freed) throws IOException {
    int atOnce = diskSpace.isShortAfter(0) ? freed.size() : MAX_FREED_AT_ONCE;
    for (int i = 0; i < freed.size(); i++) {
      indexFiles.onFreed(freed.get(i));
      if (i < atOnce) {
        free.add(freed.get(i));
      } else {
        free.deleteLater(freed.get(i));
      }
      diskSpace.onSegmentsFreed();
    }
  }

  /** Deletes the file of one freed segment. Returns false if none waits for that. */
  boolean deleteNextFile() throws IOException {
    return isInPlace() && free.deleteNext();
  }

  private void commitIn(SegmentAppender target) throws IOException {
    target.commit();
    inUse.setFileBytes(newest, target.allocated());
    mark.advance(nextBatch);
    nextBatch++;
    isResumed = false;
  }

  /**
   * Starts a batch with about this size and this number of writes. It goes into the spare file if
   * other programs have taken the space. If that is used up, even the rescue file is better than a
   * failed write.
   */
  RecordWriter begin(long bytes, int writes) throws IOException {
    if (!makeRoom(bytes, writes)) {
      if (free.hasSpare()) {
        roll();
      } else if (canRescue()) {
        rollToFree();
      }
    }
    return beginInNewest();
  }

  /**
   * Returns whether the newest file can take such a batch, after starting a new segment if need be.
   * The rest of a full disk may be gone a moment after the check, so the file takes it at once.
   */
  boolean makeRoom(long bytes, int writes) throws IOException {
    if (appender.end() + bytes > segmentBytes
        && appender.end() >= minimumBytes
        && hasSpaceToRoll()) {
      roll();
    }
    long growth = appender.growth(bytes + writes * MAX_CHANGE_BYTES);
    return growth == 0
        || (diskSpace.hasSpaceFor(growth) && (!diskSpace.wasFull() || appender.tryToGrow(growth)));
  }

  /**
   * Starts a batch in the newest segment. A power failure may have left the tail of a record there,
   * which recovery cannot tell from unused space. If the next batch had the same number and were
   * torn too, that tail could complete one of its records. So an empty batch uses up the number.
   */
  RecordWriter beginInNewest() throws IOException {
    if (isResumed) {
      appender.begin(nextBatch);
      commitIn(appender);
    }
    return appender.begin(nextBatch);
  }

  /** Makes the batch durable that has begun. Returns the offset behind it. */
  long commit() throws IOException {
    commitIn(appender);
    return appender.end();
  }

  /** Moves the extents of the newest segment to its index file if they take too much memory. */
  void limitExtents() {
    if (index.hasDueExtents() && isInPlace()) {
      indexFiles.storePart(Objects.requireNonNull(inUse.last()), index);
    }
  }

  /** Starts a new segment if the log no longer needs several old ones, or any on a full disk. */
  void freeUnneeded() throws IOException {
    if (diskSpace.wasFull() || missing.isAny() || unneeded() >= MAX_UNNEEDED) {
      freeAllUnneeded();
    }
  }

  /**
   * Starts a new segment if that frees any old one, or replaces one that somebody has deleted. A
   * full disk also gets back the space of the free files.
   */
  void freeAllUnneeded() throws IOException {
    if (unneeded() > 0 || missing.contains(newest)) {
      rollToFree();
    }
    spare.shrinkIfFull();
    spare.ensureRescue();
  }

  /** Frees the segments without entries between the others, if the disk is full. */
  void freeGapsIfFull() throws IOException {
    if (!diskSpace.isFull()) {
      return;
    }
    Set<Long> needed = index.segmentsWithEntries();
    boolean isAnyFree = inUse.all().stream()
        .anyMatch(segment -> segment.number() < newest && !needed.contains(segment.number()));
    if (isAnyFree) {
      rollToFree(needed::contains);
    }
  }

  private boolean isEmpty() {
    return index.firstSegment(Long.MAX_VALUE) > newest;
  }

  private int unneeded() {
    return inUse.countBefore(index.firstSegment(newest));
  }

  private boolean hasSpaceToRoll() {
    return !diskSpace.wasFull() || free.hasSpare() || diskSpace.suffices(free.spareBytes());
  }

  private boolean canRescue() {
    return diskSpace.wasFull() && rescue.hasSpare();
  }

  /** Continues in a new segment. */
  void roll() throws IOException {
    LongPredicate isKept = usuallyKept();
    if (prepareRoll() && spare.provideForSegment()) {
      continueIn(start(free, isKept));
    }
  }

  /** Continues in a new segment that frees others, and so may use the rescue file. */
  void rollToFree() throws IOException {
    rollToFree(usuallyKept());
  }

  private void rollToFree(LongPredicate isKept) throws IOException {
    if (!prepareRoll()) {
      return;
    }
    // A very large state has no spare file, and the space for one may come only with this segment.
    boolean fitsState =
        isEmpty() && CleaningCutoff.spareBytes(segmentBytes) <= diskSpace.availableBytes();
    if (canRescue()) {
      continueIn(start(rescue, isKept));
    } else if ((hasSpaceToRoll() || fitsState) && spare.provideForSegment()) {
      continueIn(start(free, isKept));
    }
  }

  private LongPredicate usuallyKept() {
    // A gap needs a newer format. So the first one waits until the disk is full.
    boolean allowsGaps = inUse.hasGaps() && diskSpace.isShortAfter(0);
    return allowsGaps ? index.segmentsWithEntries()::contains : fromFirstEntry();
  }

  private LongPredicate fromFirstEntry() {
    long first = index.firstSegment(Long.MAX_VALUE);
    return number -> number >= first;
  }

  /** Looks at the files and the space. Returns whether a new segment may begin. */
  private boolean prepareRoll() throws IOException {
    missing.find();
    if (!isInPlace()) {
      // The directory is gone or belongs to another log. The open file still takes the writes.
      return false;
    }
    spare.measureState();
    diskSpace.check();
    return true;
  }

  private void continueIn(@Nullable SegmentAppender next) throws IOException {
    if (next != null) {
      SegmentAppender full = appender;
      appender = next;
      full.close();
      spare.ensure();
    }
  }

  /**
   * Returns whether the next segment waits for descriptors. The open file takes the writes
   * meanwhile, such as votes and the commands in flight.
   */
  boolean lacksDescriptors() {
    return postponed != null;
  }

  /** Opens the files that have lacked descriptors. */
  void openPostponed() throws IOException {
    if (lacksDescriptors() && hasSpaceToRoll()) {
      roll();
    } else if (lacksDescriptors() && isEmpty()) {
      rollToFree();
    } else {
      spare.ensureIfOwed();
    }
  }

  /** Returns the files of the log that somebody has deleted or moved. */
  MissingFiles missing() {
    return missing;
  }

  /** Returns whether the directory was still that of this log at the last check. */
  boolean isInPlace() {
    return missing.isInPlace();
  }

  /** Returns whether there is room for further commands. */
  boolean hasRoom() throws IOException {
    return !diskSpace.isFull() && !lacksDescriptors();
  }

  /** Returns the segment with this number, or null if the log no longer needs it. */
  @Nullable
  SegmentName find(long number) {
    return inUse.find(number);
  }

  /** Returns the number of the newest segment. */
  long newest() {
    return newest;
  }

  /**
   * Returns the sizes of the files from the first live entry on, by the numbers of the segments.
   */
  Map<Long, Long> neededFiles() {
    return inUse.fileBytesFrom(index.firstSegment(newest));
  }

  /** Returns the size of all {@link #neededFiles}. */
  long neededBytes() {
    return neededFiles().values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the size from which a segment is full. */
  long capacity() {
    return segmentBytes;
  }

  IndexFiles indexFiles() {
    return indexFiles;
  }

  SpareFile spare() {
    return spare;
  }

  DiskSpaceCheck diskSpace() {
    return diskSpace;
  }

  @Override
  public void close() throws IOException {
    indexFiles.close();
    appender.close();
  }
}
