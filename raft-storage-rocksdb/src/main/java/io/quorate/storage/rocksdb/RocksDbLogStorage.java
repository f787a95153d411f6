// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftException;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogOutline.Step;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.storage.rocksdb.LogScan.Found;
import io.quorate.storage.rocksdb.LogStates.Range;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Stores logs with RocksDB in a directory. All groups of a server share one database.
 *
 * <h2>Lifecycle</h2>
 *
 * {@link #open} reads and verifies all stored data. If a crash interrupted the last batch, it
 * removes the incomplete batch. It refuses a directory that is in use, contains other files,
 * belongs to another server, or was written by a newer version. It also refuses a log if
 * acknowledged data is damaged or missing. The message contains the reason and the place.
 *
 * <p>{@code open} converts a log of an older format after it has verified all of it. After a crash,
 * the next call continues the conversion. The release that wrote the log refuses it from then on.
 *
 * <h2>Threads</h2>
 *
 * The rules of {@link LogStorage} apply. In addition, any thread may call {@link #close}, which
 * waits for running calls. If a call does not end within a minute, {@code close} throws an
 * exception, and the storage closes after that call. A background thread frees the disk space of
 * removed entries.
 *
 * <h2>Durability</h2>
 *
 * Each batch is one write and one fsync of RocksDB's write-ahead log.
 *
 * <h2>Failure</h2>
 *
 * The first write error stops the storage, even if it occurs in the background thread. All later
 * calls throw an exception with this error as the cause.
 */
public final class RocksDbLogStorage implements LogStorage {
  private static final SafeLogger LOG = SafeLogger.of(RocksDbLogStorage.class);

  /** Time for which {@link #close} waits for running calls. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(1);

  private final DataDirectory directory;
  private final RocksDbOptions options;
  private final Database database;
  private final LogBatch batch;
  private final PrefixPurge purge;
  private final MissingFiles missingFiles;

  private final LogStates logs = new LogStates();

  // Every call into native code holds the read lock, because such a call on a closed database would
  // crash the process.
  private final ReadWriteLock openness = new ReentrantReadWriteLock();
  private boolean closed;

  private volatile @Nullable IOException failure;

  private RocksDbLogStorage(
      DataDirectory directory,
      RocksDbOptions options,
      Database database,
      Map<GroupId, Found> stored) {
    this.directory = directory;
    this.options = options;
    this.database = database;
    this.batch = new LogBatch(database);
    this.missingFiles = new MissingFiles(directory, database);
    this.purge = new PrefixPurge(database, logs::baseIndex, this::fail);
    stored.forEach((group, found) -> logs.publish(group, found.log()));
    stored.forEach((group, found) -> logs.publishFacts(group, found.facts()));
    stored.forEach((group, found) -> purge.begin(group, found.purgedThrough()));
  }

  /** Opens the log in a directory with the default options. Does not check the owner. */
  public static RocksDbLogStorage open(Path directory) throws IOException {
    return open(directory, null, RocksDbOptions.defaults());
  }

  /** Opens the log of a server with the default options. */
  public static RocksDbLogStorage open(Path directory, LogOwner owner) throws IOException {
    return open(directory, owner, RocksDbOptions.defaults());
  }

  /**
   * Opens the log in a directory.
   *
   * @param directory directory for this log only; created if it does not exist
   * @param owner server that the log must belong to. If the log has no owner yet, this server
   *     becomes its permanent owner. If null, the owner is not checked.
   * @param options use of memory and disk
   * @throws CorruptLogException if acknowledged data of a known group is damaged or missing
   * @throws IOException if the damaged group is unknown, or if the directory cannot be used for
   *     another reason
   */
  public static RocksDbLogStorage open(
      Path directory, @Nullable LogOwner owner, RocksDbOptions options) throws IOException {
    return open(directory, owner, options, LogConversion.Steps.DEFAULT);
  }

  static RocksDbLogStorage open(
      Path directory, @Nullable LogOwner owner, RocksDbOptions options, LogConversion.Steps steps)
      throws IOException {
    DataDirectory ours = DataDirectory.open(directory, owner);
    try {
      return open(ours, options, steps);
    } catch (IOException | RuntimeException | Error e) {
      try (ours) {
        throw e;
      }
    }
  }

  private static RocksDbLogStorage open(
      DataDirectory directory, RocksDbOptions options, LogConversion.Steps steps)
      throws IOException {
    ManifestInspection.inspect(directory.database());
    long logged = WalInspection.inspect(directory);
    NativeLibrary.load(directory.path());
    Database database = Database.open(directory.database(), options, directory.isNew());
    try {
      requireComplete(directory, database, logged);
      if (directory.isNew()) {
        directory.databaseCreated();
      }
      Map<GroupId, Found> found = LogScan.scan(database);
      if (found.values().stream().anyMatch(Found::needsConversion)) {
        LogConversion.run(directory, database, found, steps);
        found = LogScan.scan(database);
      }
      return new RocksDbLogStorage(directory, options, database, found);
    } catch (IOException | RuntimeException | Error e) {
      try (database) {
        throw e;
      }
    }
  }

  /**
   * Checks that the database contains all acknowledged operations, and all operations of its
   * write-ahead log.
   */
  private static void requireComplete(DataDirectory directory, Database database, long logged)
      throws IOException {
    long found = database.latestSequence();
    if (directory.isNew() && found > 0) {
      throw new IOException(directory.path()
          + " contains a database, but the file with its newest acknowledged operation is missing");
    }
    long promised = Math.max(directory.acknowledged(), logged);
    if (found < promised) {
      throw new IOException(
          directory.path() + " has lost acknowledged writes: the database ends at operation "
              + found + ", but operation " + promised + " was acknowledged");
    }
  }

  @Override
  public Optional<RecoveredLog> recover(GroupId group) throws IOException {
    openness.readLock().lock();
    try {
      requireUsable();
      return Optional.ofNullable(logs.durable(group));
    } finally {
      openness.readLock().unlock();
    }
  }

  @Override
  public Set<GroupId> groups() {
    return logs.groups();
  }

  @Override
  public void remove(GroupId group) throws IOException {
    openness.readLock().lock();
    try {
      requireUsable();
      RecoveredLog log = logs.durable(group);
      if (log != null) {
        batch.clear();
        batch.remove(group, log.lastIndex());
        logs.hide(group);
        purge.exclusively(() -> {
          write();
          logs.remove(group);
          purge.forget(group);
        });
        database.deleteLogFiles(group, log.lastIndex());
      }
    } catch (RocksDBException e) {
      throw fail(database.failure("cannot be written", e));
    } catch (IOException e) {
      throw fail(e);
    } finally {
      openness.readLock().unlock();
    }
  }

  @Override
  public void write(List<LogWrite> writes) throws IOException {
    writeWithFacts(writes, Map.of());
  }

  @Override
  public Bytes facts(GroupId group) throws IOException {
    openness.readLock().lock();
    try {
      requireUsable();
      return logs.facts(group);
    } finally {
      openness.readLock().unlock();
    }
  }

  @Override
  public void writeWithFacts(List<LogWrite> writes, Map<GroupId, Bytes> facts) throws IOException {
    openness.readLock().lock();
    try {
      requireUsable();
      LogOutline.requireWrites(writes, facts);
      List<Step> steps = LogOutline.steps(writes, logs::durable);
      batch.clear();
      for (Step step : steps) {
        batch.add(step, purge.through(step.write().group()));
      }
      for (Map.Entry<GroupId, Bytes> each : facts.entrySet()) {
        batch.putFacts(each.getKey(), each.getValue());
      }
      if (!batch.isEmpty()) {
        steps.forEach(logs::hideRemoved);
        if (steps.stream().anyMatch(Step::movesBaseBack)) {
          purge.exclusively(() -> commit(steps));
        } else {
          commit(steps);
        }
        facts.forEach(logs::publishFacts);
      }
    } catch (RocksDBException e) {
      throw fail(database.failure("cannot be written", e));
    } catch (IOException e) {
      throw fail(e);
    } finally {
      openness.readLock().unlock();
    }
  }

  /** Writes the batch and makes it durable. */
  private void write() throws IOException {
    try {
      database.write(batch.content());
      if (options.fsync()) {
        directory.acknowledge(database.latestSequence());
      }
    } catch (RuntimeException | Error e) {
      fail(new IOException("a write failed unexpectedly", e));
      throw e;
    }
  }

  private void commit(List<Step> steps) throws IOException {
    write();
    for (Step step : steps) {
      logs.publish(step.write().group(), step.after());
      if (step.before() == null) {
        purge.begin(step.write().group(), LogStates.baseIndex(step.after()));
      } else if (step.movesBaseBack()) {
        purge.baseMovedBack(step.write().group(), LogStates.baseIndex(step.after()));
      } else if (step.write().base() != null) {
        purge.baseMoved(step.write().group());
      }
    }
  }

  @Override
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    openness.readLock().lock();
    try {
      while (true) {
        requireUsable();
        Range seen = logs.requireReadable(group, from, through);
        try {
          return RangeRead.read(database, group, from, through, maxBytes);
        } catch (CorruptLogException e) {
          // Another thread may have removed the entry after the range was checked. The log is then
          // not damaged.
          if (logs.requireReadable(group, from, through).equals(seen)) {
            throw e;
          }
        }
      }
    } finally {
      openness.readLock().unlock();
    }
  }

  private void requireUsable() throws IOException {
    if (closed) {
      throw new IllegalStateException("the log storage " + directory.path() + " is closed");
    }
    IOException earlier = failure;
    if (earlier != null) {
      throw new IOException(
          "the log storage " + directory.path() + " stopped: " + earlier.getMessage(), earlier);
    }
  }

  /**
   * Stops the storage if this is its first failure. Returns the failure, so that the caller can
   * throw it.
   */
  private synchronized IOException fail(IOException e) {
    if (failure == null) {
      failure = e;
    }
    return e;
  }

  @Override
  public Optional<String> missingFile() {
    openness.readLock().lock();
    try {
      return closed ? Optional.empty() : missingFiles.find();
    } finally {
      openness.readLock().unlock();
    }
  }

  @Override
  public Optional<Instant> tornWriteAt() {
    return directory.tornWriteAt();
  }

  @Override
  public long spareBytes() {
    return directory.path().toFile().getUsableSpace();
  }

  @Override
  public void close() throws IOException {
    close(CLOSE_TIMEOUT);
  }

  /**
   * Closes the storage in a separate thread, because an interrupt of the calling thread would close
   * the files before they are synced. Waits for the separate thread even if the caller is
   * interrupted.
   *
   * @throws IOException if closing fails, or if a call is still running after this time. The
   *     database then stays open until the call ends.
   */
  void close(Duration timeout) throws IOException {
    CompletableFuture<?> released =
        CompletableFuture.runAsync(this::release, RocksDbLogStorage::startClosing);
    if (!Waits.awaitUninterruptibly(released, timeout.toNanos())) {
      String message = "the log storage " + directory.path()
          + " stays open and locked, because a call has not ended; it is closed after that call";
      LOG.warn(message);
      throw new IOException(message, new TimeoutException());
    }
    try {
      Waits.join(released);
    } catch (CompletionException e) {
      if (e.getCause() instanceof UncheckedIOException failed) {
        throw RaftException.forCaller(requireNonNull(failed.getCause()));
      }
      throw e;
    }
  }

  private static void startClosing(Runnable task) {
    Thread thread = new Thread(task, "quorate-rocksdb-close");
    thread.setDaemon(true);
    try {
      thread.start();
    } catch (OutOfMemoryError _) {
      // No thread can start, and the directory must not stay locked.
      boolean wasInterrupted = Thread.interrupted();
      task.run();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Waits for the last running call and closes everything. */
  private void release() {
    openness.writeLock().lock();
    try {
      if (closed) {
        return;
      }
      closed = true;
      try (directory;
          database;
          batch;
          purge) {
        if (failure == null && !options.fsync()) {
          database.sync();
          directory.acknowledge(database.latestSequence());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      openness.writeLock().unlock();
    }
  }
}
