// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.NodeStoppedException;
import io.quorate.SnapshotFailedException;
import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupWriter;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.runtime.pace.NodePace;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the snapshots of one group for backups, in parts. Every request of a client says all that
 * the server needs. So a slow client uses no memory between two requests, and its backup continues
 * after a restart of the server, unless it reads a {@link KeptCapture}.
 */
public final class BackupSource {
  /** Largest part of a snapshot in one answer. */
  private static final int PART_BYTES = 1 << 20;

  private final SnapshotSource source;
  private final PinnedSnapshots pinned;
  private final NodePace pace;
  private final Workers workers;
  private final Workers.Worker<SnapshotTransfers.Task> streams;

  private @Nullable PrivateCopy copy;
  private long copiedAt;

  BackupSource(
      SnapshotSource source,
      PinnedSnapshots pinned,
      NodePace pace,
      Workers workers,
      Workers.Worker<SnapshotTransfers.Task> streams) {
    this.source = source;
    this.pinned = pinned;
    this.pace = pace;
    this.workers = workers;
    this.streams = streams;
  }

  /** Refuses a further backup if too many are under way, before the server takes a snapshot. */
  public void requireRoom() {
    if (!pinned.hasRoom(workers.nanoTime())) {
      throw tooMany();
    }
  }

  /** Takes over the only private copy, or none for null, and releases the former one. */
  synchronized void keep(@Nullable PrivateCopy next) {
    if (copy != null) {
      copy.close();
    }
    copy = next;
    copiedAt = workers.nanoTime();
  }

  private synchronized @Nullable PrivateCopy copy() {
    return copy;
  }

  /** Releases a private copy that nobody reads. Returns the time of the next review. */
  synchronized long onTime(long now) {
    if (copy != null
        && now - copiedAt >= PinnedSnapshots.PAUSE_NANOS
        && !pinned.isHeld(copy.snapshot(), now)) {
      keep(null);
    }
    return copy == null ? Long.MAX_VALUE : now + PinnedSnapshots.PAUSE_NANOS;
  }

  private static SnapshotFailedException tooMany() {
    return new SnapshotFailedException(PinnedSnapshots.MAX
        + " backups of this server are under way. Wait, or choose another server. An abandoned"
        + " backup counts for a minute");
  }

  /** Begins a backup with the snapshot of this entry, which the server has just taken. */
  public Backup begin(EntryId last) {
    try {
      StoredSnapshot snapshot = find(stored -> stored.metadata().lastIncluded().equals(last), last);
      // Others may have begun since the call of requireRoom.
      if (!pinned.begin(snapshot, workers.nanoTime())) {
        throw tooMany();
      }
      return Backup.of(source.group(), snapshot);
    } catch (IOException e) {
      throw new SnapshotFailedException("it cannot be read: " + Failures.describe(e));
    } finally {
      source.captures().get().stream()
          .filter(kept -> kept.index() == last.index())
          .forEach(kept -> kept.awaitsBackup = false);
    }
  }

  /** Reads a part for a client, on the thread that also reads snapshots for followers. */
  public CompletableFuture<Bytes> read(ReadBackup part) {
    CompletableFuture<Bytes> result = new CompletableFuture<>();
    Runnable task = () -> complete(result, () -> {
      StoredSnapshot snapshot = find(part.last(), part.checksum());
      Bytes content = read(snapshot, part.offset());
      if (part.offset() + content.size() == snapshot.size()) {
        pinned.end(snapshot);
      }
      return content;
    });
    if (!streams.post(new SnapshotTransfers.Read(task))) {
      result.completeExceptionally(new NodeStoppedException("closed"));
    }
    return result;
  }

  /** Writes a backup to a file of this server, on a thread of its own. */
  public CompletableFuture<Backup> write(Backup backup, Path file) {
    CompletableFuture<Backup> result = new CompletableFuture<>();
    int checksum = backup.snapshot().checksum();
    workers.runAside(() -> complete(result, () -> {
      StoredSnapshot snapshot = find(backup.last(), checksum);
      try {
        BackupWriter.write(file, backup, offset -> read(snapshot, offset), pace::backup);
      } finally {
        pinned.end(snapshot);
      }
      return backup;
    }));
    return result;
  }

  private static <T> void complete(CompletableFuture<T> future, Callable<T> task) {
    try {
      future.complete(task.call());
    } catch (Throwable e) {
      future.completeExceptionally(e);
    }
  }

  private StoredSnapshot find(EntryId last, int checksum) throws IOException {
    return find(
        stored -> stored.metadata().lastIncluded().equals(last) && stored.checksum() == checksum,
        last);
  }

  private Bytes read(StoredSnapshot snapshot, long offset) throws IOException {
    pinned.hold(snapshot, workers.nanoTime());
    if (offset < 0 || offset > snapshot.size()) {
      throw new IllegalArgumentException(
          "a snapshot of " + snapshot.size() + " bytes has nothing at " + offset);
    }
    PrivateCopy own = copy();
    return Bytes.wrap(
        own != null && own.snapshot().equals(snapshot)
            ? own.read(offset, PART_BYTES)
            : source.read(snapshot, offset, PART_BYTES));
  }

  private StoredSnapshot find(Predicate<StoredSnapshot> isMeant, EntryId last) throws IOException {
    PrivateCopy own = copy();
    if (own != null && isMeant.test(own.snapshot())) {
      return own.snapshot();
    }
    return source
        .find(isMeant)
        .orElseThrow(() -> new SnapshotFailedException(
            "the server has no snapshot of " + last + " any more. It keeps"
                + " one for a backup until nobody has read it for a minute, and the files of a"
                + " database only until it restarts or its disk fills. Begin the backup again"));
  }
}
