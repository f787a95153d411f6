// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.GroupId;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.rocksdb.RocksDBException;

/**
 * Deletes entries from the database after the base of their log has moved past them. The entries
 * are invisible as soon as the new base is durable. So a background thread can delete them at any
 * later time.
 *
 * <p>Each purge deletes one range from the group's smallest key on, so that range tombstones merge.
 * A purge waits until the removed entries are many or large, because range tombstones slow down
 * reads until RocksDB compacts them. Tombstones of single entries would be worse: RocksDB never
 * compacts them here, because it moves the files of a log without merging them.
 */
final class PrefixPurge implements AutoCloseable {
  /** Size in the tables from which entries are purged, even if they are few. */
  private static final long PURGE_FROM_BYTES = 4 << 20;

  private final Database database;
  private final ToLongFunction<GroupId> baseIndex;
  private final Consumer<IOException> onFailure;
  private final Map<GroupId, Long> purgedThrough = new ConcurrentHashMap<>();
  private final ExecutorService executor = Executors.newSingleThreadExecutor(task -> {
    Thread thread = new Thread(task, "quorate-rocksdb-purge");
    thread.setDaemon(true);
    return thread;
  });

  /**
   * Creates a purge that waits for work.
   *
   * @param baseIndex function that returns the index of a group's durable base
   * @param onFailure callback for a failure to write to the database
   */
  PrefixPurge(
      Database database, ToLongFunction<GroupId> baseIndex, Consumer<IOException> onFailure) {
    this.database = database;
    this.baseIndex = baseIndex;
    this.onFailure = onFailure;
    runLater(() -> {}); // Starts the thread, which a process at its limit of threads could not.
  }

  /** Sets the index up to which a group is already purged. Called once for each group. */
  void begin(GroupId group, long through) {
    purgedThrough.put(group, through);
    baseMoved(group);
  }

  /** Purges a group if necessary. Must be called after a later base is durable. */
  void baseMoved(GroupId group) {
    if (baseIndex.applyAsLong(group) > through(group)) {
      runLater(() -> purge(group));
    }
  }

  private void runLater(Runnable task) {
    try {
      executor.execute(task);
    } catch (OutOfMemoryError _) {
      // The next purge of a group covers the entries of this one too.
    }
  }

  /** Returns the index up to which a group is purged. */
  long through(GroupId group) {
    return purgedThrough.getOrDefault(group, 0L);
  }

  // This method is synchronized, so that no purge runs during a write of exclusively().
  private synchronized void purge(GroupId group) {
    long through = baseIndex.applyAsLong(group);
    if (!isWorthwhile(group, through)) {
      return;
    }
    try (LogBatch batch = new LogBatch(database)) {
      batch.deleteRange(group, 0, through);
      batch.putPurged(group, through);
      database.write(batch.content());
      database.deleteLogFiles(group, through);
      purgedThrough.put(group, through);
    } catch (RocksDBException e) {
      onFailure.accept(database.failure("cannot remove entries", e));
    } catch (IOException e) {
      onFailure.accept(e);
    } catch (RuntimeException e) {
      onFailure.accept(new IOException("the purge failed unexpectedly", e));
    }
  }

  /** Returns whether the removed entries that are still stored are many or large. */
  private boolean isWorthwhile(GroupId group, long through) {
    long first = through(group) + 1;
    return through - first + 1 >= LogBatch.RANGE_DELETE_FROM
        || (through >= first
            && database.tableBytes(
                    EntryFormat.key(group.value(), first),
                    EntryFormat.key(group.value(), through + 1))
                >= PURGE_FROM_BYTES);
  }

  /** A write that must not run during a purge. */
  interface Write {
    void run() throws IOException;
  }

  /**
   * Runs a write that moves the base of a log back, while no purge is running. The write can store
   * new entries at indexes that a purge wants to delete. A purge that still used the old base would
   * delete the new entries.
   */
  synchronized void exclusively(Write write) throws IOException {
    write.run();
  }

  /** Records that the base of a log moved back. Must be called within {@link #exclusively}. */
  void baseMovedBack(GroupId group, long index) {
    purgedThrough.computeIfPresent(group, (_, through) -> Math.min(through, index));
  }

  /** Records that a group was removed. Must be called within {@link #exclusively}. */
  void forget(GroupId group) {
    purgedThrough.remove(group);
  }

  /**
   * Cancels waiting purges and waits until the running purge ends. The next opening repeats the
   * cancelled purges. No purge may run after this method, because the caller then closes the
   * database.
   */
  @Override
  public void close() {
    executor.shutdownNow();
    boolean ended = false;
    boolean interrupted = false;
    while (!ended) {
      try {
        ended = executor.awaitTermination(1, TimeUnit.MINUTES);
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
