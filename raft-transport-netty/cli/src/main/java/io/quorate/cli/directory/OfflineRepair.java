// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.Recovery;
import io.quorate.directory.DirectoryCheck;
import io.quorate.directory.ServerDirectory;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.BackupRestore;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The data directory of a stopped server, open for the repairs of many groups. Opening it for each
 * group, as the methods of {@link Recovery} with a path do, would take quadratic time.
 */
public final class OfflineRepair implements AutoCloseable {
  private final Path directory;
  private final NodeId self;
  private final LogStorage log;
  private final SnapshotStore snapshots;

  private OfflineRepair(Path directory, NodeId self) throws IOException {
    this.directory = directory;
    this.self = self;
    this.log = ServerDirectory.openLog(directory, self);
    try {
      this.snapshots = FileSnapshotStore.open(ServerDirectory.snapshots(directory));
    } catch (IOException | RuntimeException e) {
      try (log) {
        throw e;
      }
    }
  }

  /** Opens the existing data directory of a server. */
  public static OfflineRepair open(Path directory) throws IOException {
    return new OfflineRepair(directory, ServerDirectory.owner(directory));
  }

  /**
   * Marks a command as failed, like {@link Recovery#skip(Path, GroupId, long)}.
   *
   * @return index up to which the server has recorded the log as applied
   */
  public static long skip(Path directory, GroupId group, long index) throws IOException {
    try (LogStorage log = ServerDirectory.openLog(directory, ServerDirectory.owner(directory))) {
      Recovery.skip(log, group, index);
      return log.recover(group).orElseThrow().hardState().appliedIndex();
    }
  }

  /**
   * Begins to restore many groups, or continues an interrupted restore. The server does not start
   * until {@link #endRestore}.
   *
   * @param backups identifies the backups and the seeds, which a continued restore must keep
   * @throws IllegalStateException if the directory has other data of these groups
   */
  public static OfflineRepair beginRestore(
      Path directory, NodeId self, Map<NodeId, String> seeds, Set<GroupId> groups, String backups)
      throws IOException {
    BackupRestore.requireFirst(self, seeds);
    new DirectoryCheck(directory).beforeRestore(self);
    OfflineRepair repair = new OfflineRepair(directory, self);
    try {
      repair.mark(groups, backups + " " + new TreeMap<>(seeds) + "\n");
      return repair;
    } catch (IOException | RuntimeException e) {
      try (repair) {
        throw e;
      }
    }
  }

  private void mark(Set<GroupId> groups, String identity) throws IOException {
    Path mark = ServerDirectory.restoreMark(directory);
    if (Files.exists(mark) && !log.groups().isEmpty()) {
      if (!Files.readString(mark).equals(identity)) {
        throw new IllegalStateException(directory + " contains a part of a restore with another"
            + " backup or other seeds: choose an empty directory");
      }
      return;
    }
    for (GroupId group : groups) {
      if (!Files.exists(mark)
          && (log.recover(group).isPresent() || !snapshots.list(group).isEmpty())) {
        throw new IllegalStateException("there are data of " + group
            + " already, and a backup replaces nothing: choose an empty directory");
      }
    }
    Files.writeString(
        mark,
        identity,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.SYNC);
    StorageDirectory.sync(directory);
  }

  /** Restores one group. Returns false if an earlier attempt has restored it. */
  public boolean restore(GroupId group, Path file, Map<NodeId, String> seeds) throws IOException {
    if (log.recover(group).isPresent()) {
      return false;
    }
    // An earlier attempt may have ended between the snapshot and the log.
    for (StoredSnapshot orphan : snapshots.list(group)) {
      snapshots.delete(group, orphan);
    }
    Recovery.restore(file, log, snapshots, self, seeds);
    return true;
  }

  /** Lets the server start. */
  public void endRestore() throws IOException {
    Files.delete(ServerDirectory.restoreMark(directory));
    StorageDirectory.sync(directory);
  }

  /** Returns the logs of all groups. */
  public LogStorage log() {
    return log;
  }

  @Override
  public void close() throws IOException {
    try (log) {
      snapshots.close();
    }
  }
}
