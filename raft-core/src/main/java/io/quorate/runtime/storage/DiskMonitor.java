// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.core.api.Input;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogStorage;
import io.quorate.text.Failures;
import io.quorate.text.FileDescriptors;
import io.quorate.text.FindingKind;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the groups of a server when the disk of their log becomes full or has room again, and lets
 * the log free its space.
 *
 * <p>A log whose files are gone counts as full. The server must not acknowledge further commands,
 * because a restart would not find them. But it must not stop either, because its memory may hold
 * the last copy of the state.
 */
public final class DiskMonitor {
  private static final SafeLogger LOG = SafeLogger.limited(DiskMonitor.class);
  private static final long BUSY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * An idle server writes nothing, but its operator must learn that others have filled the disk.
   */
  private static final long IDLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Pause between two steps that free space, in which the groups have the disk for themselves. */
  private static final long RECLAIM_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final String FILES_GONE_ADVICE = "Do not restart the server yet: its state is"
      + " still in memory. Put the files back if they were moved. Otherwise follow \"The files of a"
      + " running server are gone\" in docs/operate/recovery.md.";

  private static final String SNAPSHOT_GONE_ADVICE = "Do not restart the server yet: its state is"
      + " still in memory. Put the file back, or create its directory and take a snapshot.";

  private final LogStorage storage;
  private final Supplier<Optional<String>> snapshots;
  private final Workers workers;
  private final Consumer<Input> groups;
  private volatile boolean full;
  private volatile boolean lacksDescriptors;
  private volatile @Nullable String missingFile;
  private volatile @Nullable String missingSnapshot;
  private volatile long spareBytes;
  private boolean isReclaiming;

  /** Time from which the next check also looks after the files. */
  private long maintainAt;

  /**
   * Creates the monitor.
   *
   * @param snapshots returns the path of a snapshot that is gone
   * @param groups passes an input to all groups of the server
   */
  public DiskMonitor(
      LogStorage storage,
      Supplier<Optional<String>> snapshots,
      Workers workers,
      Consumer<Input> groups) {
    this.snapshots = snapshots;
    this.storage = storage;
    this.workers = workers;
    this.groups = groups;
    this.spareBytes = storage.spareBytes();
  }

  /** Returns whether the log took no further commands when this monitor last asked. */
  public boolean isFull() {
    return full;
  }

  /** Returns whether the log takes no further commands because it cannot open its next file. */
  public boolean lacksDescriptors() {
    return lacksDescriptors;
  }

  /**
   * Gives a group its first input, which says if the disk is full. The group must already receive
   * the inputs for all groups. The lock keeps a later change from overtaking this input.
   */
  public synchronized void tellNewGroup(Consumer<Input> group) {
    group.accept(full ? new Input.DiskFull(true) : new Input.TimePassed());
  }

  /** Returns the finding that files of the server are gone, or null if they are all there. */
  public @Nullable Finding filesGone(NodeId self) {
    String ofLog = missingFile;
    String file = ofLog != null ? ofLog : missingSnapshot;
    if (file == null || (ofLog == null && full)) {
      return null; // A new snapshot needs space first.
    }
    return new Finding(
        FindingKind.FILES_GONE.id(),
        self,
        self + " has lost " + file + ": the file was deleted, moved or replaced."
            + (ofLog != null ? " " + self + " stores no further commands." : ""),
        ofLog != null ? FILES_GONE_ADVICE : SNAPSHOT_GONE_ADVICE);
  }

  /** Returns {@link LogStorage#spareBytes}, at most about a second old while the log is written. */
  public long spareBytes() {
    return full ? 0 : spareBytes;
  }

  /** Returns how much space is missing for the next files of the server, or 0. */
  public long missingBytes() {
    try {
      return storage.missingBytes();
    } catch (RuntimeException e) {
      Failures.log(LOG, "the storage does not tell how much space is missing", e);
      return 0;
    }
  }

  /**
   * Asks the storage, and returns the time at which to ask again even without a write. No other
   * thread may write meanwhile.
   *
   * @throws IOException if the log has failed
   */
  long check() throws IOException {
    if (workers.nanoTime() - maintainAt >= 0) {
      lookForFiles();
      isReclaiming = storage.reclaimSpace();
      spareBytes = storage.spareBytes();
      maintainAt = workers.nanoTime() + (isReclaiming ? RECLAIM_PAUSE_NANOS : BUSY_INTERVAL_NANOS);
    }
    boolean now = missingFile != null || !storage.hasRoom();
    // A storage does not tell why it has no room, and the lack may end at any moment.
    lacksDescriptors = now
        && missingFile == null
        && (lacksDescriptors || FileDescriptors.areLacking())
        && missingBytes() == 0;
    if (now != full) {
      announce(now);
      if (!full) {
        LOG.info("the disk has free space again");
      } else if (lacksDescriptors) {
        LOG.warn("the process has no free file descriptors: this server stores no further commands"
            + " until it can open the next file of its log");
      } else if (missingFile == null) {
        LOG.warn("the disk is full: this server stores no further commands until there is space");
      }
    }
    return isReclaiming
        ? maintainAt
        : workers.nanoTime() + (full ? BUSY_INTERVAL_NANOS : IDLE_INTERVAL_NANOS);
  }

  private synchronized void announce(boolean isFull) {
    full = isFull;
    groups.accept(new Input.DiskFull(isFull));
  }

  private void lookForFiles() {
    String file = storage.missingFile().orElse(null);
    if (file != null && missingFile == null) {
      LOG.error(
          "{} was deleted, moved or replaced: this server stores no further commands. {}",
          file,
          FILES_GONE_ADVICE);
    } else if (file == null && missingFile != null) {
      LOG.info("the log has all the files that it needs again");
    }
    missingFile = file;
    String snapshot = snapshots.get().orElse(null);
    if (snapshot != null && missingSnapshot == null && file == null) {
      LOG.error("{} was deleted or moved. {}", snapshot, SNAPSHOT_GONE_ADVICE);
    }
    missingSnapshot = snapshot;
  }
}
