// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.AcknowledgedMark;
import io.quorate.log.files.ChannelFile;
import io.quorate.log.files.DirectoryFiles;
import io.quorate.log.files.LogFiles;
import io.quorate.log.index.EntryReader;
import io.quorate.log.index.IndexBudget;
import io.quorate.log.index.LogIndex;
import io.quorate.log.recovery.OpenedLog;
import io.quorate.log.recovery.SegmentVerifier;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.Internal;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogOutline.Step;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.disk.TornWrite;
import io.quorate.text.FileDescriptors;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A write-ahead log in a directory, without native code. All groups of a server share one stream of
 * batches, which is divided into segment files of 64 MiB.
 *
 * <h2>Lifecycle</h2>
 *
 * {@link #open} reads and verifies the newest file. If a crash interrupted the last batch, it
 * removes the incomplete batch. It refuses a directory that is in use, contains other files, or was
 * written by a newer version. It also refuses a log if acknowledged data in the newest file is
 * damaged, or if a file is missing. The message contains the file and the place in the file.
 *
 * <p>After that, a thread verifies the older files. It reads slowly, so that it does not delay
 * writes. If it finds damage, it stops the storage; see {@link #onDamage}.
 *
 * <h2>Threads</h2>
 *
 * The rules of {@link LogStorage} apply. In addition, any thread may call {@link #close}, which
 * waits for a running write. If the write does not end within a minute, {@code close} throws an
 * exception, and the directory stays locked. Another call tries again. The thread that verifies
 * older files ends when it has read them, or when the storage closes. Another thread reads the
 * entries that the log moves, and ends likewise. An interrupt does not make a read or a write fail.
 *
 * <h2>Durability</h2>
 *
 * Each batch is one write and one fsync of one file (group commit). A batch above 1 MiB needs more
 * than one write, and the first batch after {@link #open} may need a second fsync.
 *
 * <h2>Failure</h2>
 *
 * The first error of a write stops the storage, and so does damage in an older file. All later
 * calls throw an exception with this error as the cause. A lack of file descriptors is no such
 * error. The log then stays in its open file, and has no room until {@link #reclaimSpace} or a
 * write has opened the next one.
 *
 * <h2>Disk space</h2>
 *
 * The files take up to about ten times the entries that busy groups have not removed, four times
 * those of idle groups, and a few segments more. The log moves the entries of groups that rarely
 * write, so that they keep no old files. It moves them earlier and faster if space is short.
 *
 * <p>Each older segment has an index file of up to a few percent of its size. The log builds a
 * missing or damaged index file again when a read needs it.
 *
 * <p>The disk counts as full when it has space for less than 128 MiB, besides what other files of
 * the server need. It has room again from 192 MiB on, or from 136 MiB on if the log has freed files
 * itself. If other programs take all the space, a spare file is left for small writes. It has at
 * least 4 MiB, and twice the size of the state with which a segment begins. A second such file lets
 * the log free its old segments.
 */
public final class SegmentLog implements LogStorage {
  private static final int SEGMENT_BYTES = 64 << 20;

  /** Time for which {@link #close} waits for a running write. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(1);

  private final LogFiles files;
  private final AcknowledgedMark mark;
  private final LogIndex index;
  private final Segments segments;
  private final BatchWriter writer;
  private final EntryReader reader;
  private final LogCleaner cleaner;
  private final Executor cleanerReads;
  private final SegmentVerifier verifier;

  /** Held during each write, and to close the files. */
  private final ReentrantLock writing = new ReentrantLock();

  private boolean released;
  private volatile boolean closed;
  private volatile @Nullable IOException failure;

  private SegmentLog(
      LogFiles files,
      AcknowledgedMark mark,
      OpenedLog opened,
      SegmentSize size,
      RandomGenerator random,
      Executor cleanerReads)
      throws IOException {
    FileDescriptors.prepare();
    this.files = files;
    this.mark = mark;
    this.index = opened.index();
    index.setBudget(IndexBudget.unlimited(size.bytes()));
    this.segments = new Segments(files, mark, opened, size, random);
    this.writer = new BatchWriter(index, segments);
    this.reader = new EntryReader(files, segments::find, index, segments.indexFiles());
    this.cleanerReads = cleanerReads;
    this.cleaner = new LogCleaner(index, segments, writer, reader, cleanerReads);
    this.verifier =
        new SegmentVerifier(files, index, segments::find, opened.inUse(), opened.gaps());
  }

  /**
   * Opens the log in a directory.
   *
   * @param directory directory for this log only; created if it does not exist
   * @throws CorruptLogException if acknowledged data of a known group is damaged or missing
   * @throws IOException if the damaged group is unknown, or if the directory cannot be used for
   *     another reason
   */
  public static SegmentLog open(Path directory) throws IOException {
    return open(directory, () -> 0);
  }

  /**
   * Opens the log in a directory on a disk that also contains other files of the server.
   *
   * @param directory directory for this log only; created if it does not exist
   * @param reservedBytes returns the space that the other files still need, for example for the
   *     next snapshot. If the disk has no more space than that, {@link #hasRoom} returns false.
   * @throws CorruptLogException if acknowledged data of a known group is damaged or missing
   * @throws IOException if the damaged group is unknown, or if the directory cannot be used for
   *     another reason
   */
  public static SegmentLog open(Path directory, LongSupplier reservedBytes) throws IOException {
    SegmentLog log = FileErrors.explaining(
        directory,
        () -> openUnverified(
            DirectoryFiles.open(directory, reservedBytes),
            SegmentSize.of(SEGMENT_BYTES),
            new SecureRandom(),
            new CleanerThread()));
    try {
      log.verifier.start();
      return log;
    } catch (RuntimeException | Error e) {
      try (log) {
        throw e;
      }
    }
  }

  /**
   * Opens a log in these files, and verifies all of them in the calling thread. Only tests call
   * this method.
   *
   * @param segmentBytes size from which a segment is full
   * @param random source of the numbers that distinguish the uses of a file
   * @hidden
   */
  @Internal
  // Users cannot call this method, because they cannot use LogFiles.
  @SuppressWarnings("exports")
  public static SegmentLog open(LogFiles files, long segmentBytes, RandomGenerator random)
      throws IOException {
    SegmentLog log = openUnverified(files, SegmentSize.of(segmentBytes), random);
    log.verify();
    return log;
  }

  /**
   * Opens a log in these files, and closes them if that fails. Verifies older files only when
   * {@link #verify} is called.
   */
  static SegmentLog open(LogFiles files, long segmentBytes) throws IOException {
    return openUnverified(files, SegmentSize.of(segmentBytes), new SecureRandom());
  }

  static SegmentLog openUnverified(LogFiles files, SegmentSize size, RandomGenerator random)
      throws IOException {
    return openUnverified(files, size, random, Runnable::run);
  }

  static SegmentLog openUnverified(
      LogFiles files, SegmentSize size, RandomGenerator random, Executor cleanerReads)
      throws IOException {
    try {
      AcknowledgedMark mark = AcknowledgedMark.open(files);
      try {
        return new SegmentLog(files, mark, OpenedLog.open(files, mark), size, random, cleanerReads);
      } catch (IOException | RuntimeException | Error e) {
        try (mark) {
          throw e;
        }
      }
    } catch (IOException | RuntimeException | Error e) {
      try (files) {
        throw e;
      }
    }
  }

  /**
   * Limits the memory of the index, from the next write on. Only the library calls this method.
   *
   * @hidden
   */
  @Internal
  public void limitIndex(long bytes) {
    index.setBudget(new IndexBudget(bytes, segments.capacity()));
  }

  /** Verifies the files that {@link #open} has not read, in the calling thread. */
  void verify() {
    verifier.run(0);
  }

  @Override
  public void onDamage(Consumer<IOException> listener) {
    verifier.onDamage(listener);
  }

  @Override
  public Optional<RecoveredLog> recover(GroupId group) throws IOException {
    requireUsable();
    return Optional.ofNullable(index.log(group));
  }

  @Override
  public Set<GroupId> groups() {
    return Set.copyOf(index.groups());
  }

  @Override
  public void remove(GroupId group) throws IOException {
    writing.lock();
    try {
      requireUsable();
      if (index.log(group) != null) {
        change(() -> {
          writer.remove(group);
          cleaner.afterWrite(List.of(), 0);
        });
      }
    } finally {
      writing.unlock();
    }
  }

  @Override
  public void write(List<LogWrite> batch) throws IOException {
    writeWithFacts(batch, Map.of());
  }

  @Override
  public Bytes facts(GroupId group) throws IOException {
    requireUsable();
    return index.facts(group);
  }

  @Override
  public void writeWithFacts(List<LogWrite> batch, Map<GroupId, Bytes> facts) throws IOException {
    writing.lock();
    try {
      requireUsable();
      LogOutline.requireWrites(batch, facts);
      Map<GroupId, Bytes> changed = facts.isEmpty() ? facts : changedAmong(facts);
      List<Step> steps = new ArrayList<>(LogOutline.steps(batch, index::log));
      steps.removeIf(SegmentLog::isEmpty);
      if (!steps.isEmpty() || !changed.isEmpty()) {
        change(() -> cleaner.afterWrite(batch, writer.append(steps, changed)));
      }
    } finally {
      writing.unlock();
    }
  }

  /** Returns the facts that differ from the stored ones, in the order of their groups. */
  private Map<GroupId, Bytes> changedAmong(Map<GroupId, Bytes> facts) {
    Map<GroupId, Bytes> changed = new TreeMap<>(facts);
    changed.entrySet().removeIf(each -> each.getValue().equals(index.facts(each.getKey())));
    return changed;
  }

  /** Changes the files. After an error, the log refuses all further calls. */
  private void change(ChannelFile.Operation operation) throws IOException {
    try {
      operation.run();
    } catch (IOException e) {
      failure = e;
      throw e;
    } catch (RuntimeException | Error e) {
      failure = new IOException("a write failed unexpectedly", e);
      throw e;
    }
  }

  private static boolean isEmpty(Step step) {
    LogWrite write = step.write();
    return step.before() != null
        && write.hardState() == null
        && write.base() == null
        && write.truncateFrom() == 0
        && write.entries().isEmpty();
  }

  @Override
  public boolean hasRoom() {
    try {
      return segments.hasRoom();
    } catch (IOException _) {
      return false; // The disk was full, and the next call asks again.
    }
  }

  @Override
  public boolean reclaimSpace() throws IOException {
    writing.lock();
    try {
      requireUsable();
      boolean[] hasMore = new boolean[1];
      change(() -> hasMore[0] = cleaner.step());
      return hasMore[0];
    } finally {
      writing.unlock();
    }
  }

  @Override
  public Optional<String> missingFile() {
    writing.lock();
    try {
      return segments.missing().find();
    } finally {
      writing.unlock();
    }
  }

  @Override
  public Optional<Instant> tornWriteAt() {
    return Optional.ofNullable(mark.tornWrite()).map(TornWrite::at);
  }

  @Override
  public long missingBytes() {
    return Math.max(0, -marginBytes());
  }

  @Override
  public long spareBytes() {
    return Math.max(0, marginBytes());
  }

  private long marginBytes() {
    try {
      return segments.diskSpace().marginBytes();
    } catch (IOException _) {
      return 0; // Nobody knows. A write will say whether the disk still works.
    }
  }

  @Override
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    requireUsable();
    return reader.read(group, from, through, maxBytes);
  }

  private void requireUsable() throws IOException {
    if (closed) {
      throw new IllegalStateException("the log " + files.path("") + " is closed");
    }
    IOException earlier = failure != null ? failure : verifier.damage();
    if (earlier instanceof CorruptLogException corrupt) {
      throw new CorruptLogException(corrupt);
    }
    if (earlier != null) {
      throw new IOException(
          "the log " + files.path("") + " stopped: " + earlier.getMessage(), earlier);
    }
  }

  @Override
  public void close() throws IOException {
    close(CLOSE_TIMEOUT);
  }

  /**
   * Closes the log.
   *
   * @throws IOException if closing fails, or if a write is still running after this time
   */
  void close(Duration timeout) throws IOException {
    closed = true;
    ChannelFile.uninterrupted(() -> {
      if (!tryLock(timeout)) {
        throw new IOException(
            "the log " + files.path("") + " stays open and locked, because a write has not ended");
      }
      try {
        release();
      } finally {
        writing.unlock();
      }
    });
  }

  private boolean tryLock(Duration timeout) throws IOException {
    try {
      verifier.stop(timeout);
      if (cleanerReads instanceof CleanerThread thread) {
        thread.stop(timeout);
      }
      return writing.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the thread was interrupted while it closed the log");
    }
  }

  private void release() throws IOException {
    if (released) {
      return;
    }
    released = true;
    try (files;
        mark;
        segments) {
      // Each write was synced, so nothing else is left to do.
    }
  }
}
