// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import static java.util.Objects.requireNonNull;

import io.quorate.log.files.AcknowledgedMark;
import io.quorate.log.files.SegmentName;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.testing.simulation.disk.PendingFaults.Crash;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one simulated server, which survives its processes.
 *
 * <p>A starting server opens its log and its snapshots here and finds what its last process left.
 * The simulation requests faults, which happen in the next operations. Nothing else goes wrong.
 *
 * <p>{@link #crashAt} counts operations: each sync of the log, and each creation, write,
 * publication and deletion of a snapshot. A write of the log needs one sync. It needs more if it
 * starts a segment.
 *
 * <p>The log has the real format. The disk also knows all writes that were acknowledged, without
 * reading a byte. So it notices if the log recovers anything else.
 *
 * <p>Only one thread may use this class. Several threads may use the opened log and snapshots.
 */
public final class SimulatedDisk {
  /**
   * Kinds of faults that happen when the disk is used next. Each must equal the name of its action
   * in a plan, because {@code World} leaves the counting of these actions to
   * {@link DiskObserver#faultHappened}.
   */
  public static final Set<String> PENDING_FAULTS =
      Set.of("fail-reads", "fail-sync", "misdirect", "lose-write");

  /** Size from which a segment of the log is full. */
  public static final int SEGMENT_BYTES = FaultyLog.SEGMENT_BYTES;

  final DiskObserver observer;
  private final PendingFaults faults;
  private final FaultyLog log;
  private MemorySnapshotDisk snapshots = new MemorySnapshotDisk();
  private @Nullable SimulatedLogStorage logUser;
  private @Nullable SimulatedSnapshotStore snapshotUser;
  private long snapshotBytesWritten;

  /** Creates an empty disk. */
  public SimulatedDisk(DiskObserver observer) {
    this.observer = observer;
    log = new FaultyLog(this, observer);
    faults = new PendingFaults(observer::faultHappened);
  }

  /**
   * Opens the log of this disk. Requested faults happen only afterwards.
   *
   * <p>Real servers would use a log that has lost its last acknowledged write without a trace. This
   * can happen if the disk loses or damages the write and the power fails. The server would then
   * break its promises, and nobody could notice. Here, such a log does not open.
   *
   * @throws IOException if the log is already open, damaged, or has lost its last write
   * @throws IllegalStateException if the log has found anything but the acknowledged writes,
   *     although it could have noticed
   */
  public synchronized LogStorage openLog() throws IOException {
    if (logUser != null) {
      throw new IOException("the log of this disk is already open");
    }
    logUser = log.open();
    return logUser;
  }

  /**
   * Opens the snapshots of this disk.
   *
   * @throws IOException if they are already open
   */
  public synchronized SnapshotStore openSnapshots() throws IOException {
    snapshotUser = new SimulatedSnapshotStore(this, MemorySnapshotStore.open(snapshots));
    return snapshotUser;
  }

  /**
   * Lets the process die within a storage operation. The operation fails with
   * {@link SimulatedCrash}. Only a complete operation on snapshots does not fail. Every later use
   * of the opened log and snapshots fails in the same way.
   *
   * <p>A new request replaces the earlier one. If the process dies before the operation, the
   * request is forgotten.
   *
   * @param operation number of the operation, counted from now; 1 is the next one
   * @param survives part of the unsynced changes that survives, from 0 to 1. With 1, only the
   *     process dies and not its machine. The publication or deletion of a snapshot survives from
   *     0.5 on.
   * @param crashed called when the process has died
   */
  public void crashAt(int operation, CrashPoint point, double survives, Runnable crashed) {
    faults.crashAt(operation, new Crash(point, survives, crashed));
  }

  /**
   * Lets the process die between two operations. Unsynced bytes of a snapshot that is being
   * received survive if {@code survives} is at least 0.5.
   *
   * @param survives part of the unsynced changes of the log that survives. With 1, only the process
   *     dies and not its machine.
   */
  public synchronized void crash(double survives) {
    faults.forgetCrash();
    logUser = null;
    log.crash(survives);
    if (snapshotUser != null) {
      snapshotUser.die(survives >= 0.5);
      snapshotUser = null;
    }
    snapshots.crash();
  }

  /**
   * Lets the next sync of the log fail, as if the device reported an error for dirty pages. Some of
   * the written sectors are then not on the disk, but the system returns them until the power
   * fails. A second sync would not write them.
   *
   * @param survives part of the written sectors that reaches the disk, from 0 to 1
   */
  public void failNextSync(double survives) {
    faults.failSync(survives);
  }

  /**
   * Fills the disk or frees space on it. On a full disk, no snapshot can be written. The log soon
   * reports that it has no room for commands, but it has reserved space for other entries.
   */
  public void full(boolean now) {
    faults.full(now);
  }

  /**
   * Limits the space for the log's files until {@link #mend}. The log can then fill the disk
   * itself. Snapshots take no space.
   */
  public void limitLog(long bytes) {
    faults.capacity().set(bytes);
  }

  /** Lets no file be opened until {@link #mend}, as in a process without free file descriptors. */
  public void lackDescriptors() {
    faults.lackDescriptors();
  }

  /** Returns the number of bytes that all processes have written to snapshots. */
  public long snapshotBytesWritten() {
    return snapshotBytesWritten;
  }

  void onSnapshotWritten(long bytes) {
    snapshotBytesWritten += bytes;
  }

  /** Returns the number of the log's files. */
  public int logFiles() {
    return log.fileCount();
  }

  /** Returns the weight of the entries that the log must keep, in all groups. */
  public long liveBytes() {
    return log.expected().contents().entries().values().stream()
        .flatMap(List::stream)
        .mapToLong(LogEntry::weight)
        .sum();
  }

  /** Lets the next reads of entries fail, as for a sector that is hard to read. No bytes change. */
  public void failReads(int reads) {
    faults.failReads(reads);
  }

  /**
   * Flips a bit in the files of the log, as a decaying medium does. The log may no longer need this
   * part of the file.
   *
   * @param where position among the sectors that contain data, from 0 to 1, exclusively
   */
  public synchronized void rot(double where) {
    log.flip(where);
  }

  /**
   * Flips a bit of a published snapshot, as {@link #rot} does for the log.
   *
   * @throws IOException if the snapshot does not exist
   */
  public void rotSnapshot(GroupId group, StoredSnapshot snapshot, double where) throws IOException {
    if (snapshot.size() > 0) {
      snapshots.damage(group, snapshot, (long) (where * snapshot.size()));
    }
  }

  /**
   * Lets the next write of the log go to another place, like a bug in the firmware of a drive. Two
   * things are then wrong: the new bytes are missing in their place, and old bytes are gone.
   *
   * @param where position of the wrong place; see {@link #rot}
   */
  public void misdirectNextWrite(double where) {
    faults.misdirect(where);
  }

  /**
   * Lets the next write of the log report success although nothing is written, like a drive that
   * acknowledges a flush and loses its cache.
   */
  public void loseNextWrite() {
    faults.loseWrite();
  }

  /** The log and the snapshots at one moment, as in a snapshot of the volume. */
  public final class Copy {
    private final Directory files = log.copy();
    private final MemorySnapshotDisk stored = snapshots.copy();

    /** Replaces the content of the disk, which no process may use, by this copy. */
    public void restore() throws IOException {
      log.replace(files);
      snapshots = stored;
    }

    /**
     * Flips a bit of the disk's last batch, and restores only the mark of acknowledged batches, as
     * a power failure can. The log then takes that batch for a torn write.
     *
     * @param where position in the batch, from 0 to 1, exclusively
     * @throws IOException if the log would not open any more; the disk is then unchanged
     */
    public void damageLastBatch(double where) throws IOException {
      Directory damaged = log.copy();
      FileContent mark = requireNonNull(files.find(AcknowledgedMark.FILE));
      damaged.change(names -> names.put(AcknowledgedMark.FILE, mark));
      damaged.sync();
      String newest = SegmentName.among(damaged.names()).getLast().toString();
      requireNonNull(damaged.find(newest)).flipInLastWrite(where);
      log.replace(damaged);
    }
  }

  /** Cancels all faults that have not happened yet, and frees space. */
  public void mend() {
    faults.forget();
  }

  /** Returns the outline of a group's log, which a recovery must find unless the log is damaged. */
  public Optional<RecoveredLog> image(GroupId group) {
    return Optional.ofNullable(log.expected().log(group));
  }

  /** Returns the entries of a group, in order, which a recovery must find in an intact log. */
  public List<LogEntry> durableEntries(GroupId group) {
    return log.expected().entries(group);
  }

  /** Returns the published snapshots of a group. The one with the highest index comes first. */
  public List<StoredSnapshot> publishedSnapshots(GroupId group) {
    if (snapshotUser != null) {
      return snapshotUser.published(group);
    }
    try (MemorySnapshotStore store = MemorySnapshotStore.open(snapshots)) {
      return store.list(group);
    } catch (IOException e) {
      throw new IllegalStateException("the snapshots are open although no process runs", e);
    }
  }

  PendingFaults faults() {
    return faults;
  }

  FaultyLog log() {
    return log;
  }

  /** Lets the process die. Returns the exception for its caller. */
  SimulatedCrash die(Crash crash) {
    crash(crash.survives());
    crash.crashed().run();
    return new SimulatedCrash();
  }

  boolean isUsedBy(SimulatedLogStorage storage) {
    return logUser == storage;
  }

  boolean isUsedBy(SimulatedSnapshotStore store) {
    return snapshotUser == store;
  }

  void release(SimulatedLogStorage storage) {
    if (logUser == storage) {
      logUser = null;
    }
  }

  void release(SimulatedSnapshotStore store) {
    if (snapshotUser == store) {
      snapshotUser = null;
    }
  }
}
