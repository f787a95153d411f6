// SPDX-License-Identifier: Apache-2.0
package io.quorate.directory;

import io.quorate.log.StoppedLog;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DirectorySearch.Found;
import io.quorate.spi.disk.DiskLayout;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The checks of a data directory before anything is written to it. They refuse a directory in which
 * the server would overlook data: data in another layout, or data of which a part is missing. Files
 * of the application do not matter.
 */
public final class DirectoryCheck {
  /** Keeps the name by which users of earlier releases configure it. */
  private static final SafeLogger LOG = SafeLogger.of("io.quorate.DirectoryCheck");

  private static final String USE = "a data directory";

  private final Path directory;

  public DirectoryCheck(Path directory) {
    this.directory = directory;
  }

  /** Checks everything except the snapshots, which may be in a store of the application. */
  public void beforeStart(NodeId self) throws IOException {
    ServerDirectory.requireNoRestore(directory);
    check(self, found -> true);
  }

  /** Checks a directory that gets the state of a backup, and may contain the backup itself. */
  public void beforeRestore(NodeId self) throws IOException {
    check(self, found -> found.layout() != DiskLayout.BACKUP);
    requireSnapshots();
  }

  private void check(NodeId self, Predicate<Found> counts) throws IOException {
    DirectorySearch.requireDirectoryOrNothing(directory);
    if (OwnerFile.exists(directory)) {
      ServerDirectory.requireOwner(directory, self);
      ServerDirectory.requireLog(directory);
      requireNoOtherLog();
    } else if (ServerDirectory.hasLog(directory)) {
      requireNoOtherDisk(self);
      requireNoOtherLog();
    } else {
      Optional<Found> found = DirectorySearch.find(directory, counts);
      if (found.isPresent()) {
        throw DirectorySearch.find(directory, other -> isDirectoryOf(self, other))
            .orElse(found.get())
            .refusal(directory, USE);
      }
    }
  }

  /** Tells the directory of this server from those of others, which may lie beside it. */
  private static boolean isDirectoryOf(NodeId self, Found found) {
    try {
      return found.layout() == DiskLayout.DATA_DIRECTORY
          && OwnerFile.read(found.path()).equals(self);
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Refuses a log that was never used if there is another one. A start with the wrong path and an
   * earlier release leaves such a log behind.
   */
  private void requireNoOtherLog() throws IOException {
    Found other = DirectorySearch.find(directory, this::isOtherLog).orElse(null);
    if (other == null) {
      return;
    }
    if (logs().stream().allMatch(log -> log.lastIndex() == 0 && log.hardState().term() == 0)) {
      throw other.refusal(directory, USE);
    }
    LOG.warn(
        "the server continues with {}, and does not use other data in its directory: {}",
        ServerDirectory.log(directory),
        other);
  }

  private boolean isOtherLog(Found found) {
    Path path = found.path();
    return switch (found.layout()) {
      case ROCKSDB_LOG, ROCKSDB_DATABASE -> true;
      case DATA_DIRECTORY -> !isSame(path, directory);
      case SEGMENT_LOG ->
        !isSame(path, ServerDirectory.log(directory))
            && !isSame(path, ServerDirectory.newLog(directory))
            && !isSame(path, ServerDirectory.damagedLog(directory));
      case SNAPSHOTS, BACKUP -> false;
    };
  }

  /** Compares two directories, to which links may lead. */
  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Refuses a log without an owner file if the cluster knows its disk as that of another server.
   */
  private void requireNoOtherDisk(NodeId self) throws IOException {
    for (RecoveredLog log : logs()) {
      for (Map.Entry<NodeId, Member> member : log.configuration().details().entrySet()) {
        if (member.getValue().isDiskKnown()
            && member.getValue().diskId() == log.hardState().diskId()
            && !member.getKey().equals(self)) {
          throw new IOException(
              directory + " contains the data of server " + member.getKey() + ", not of " + self);
        }
      }
    }
  }

  /**
   * Refuses a directory without a snapshot store if a log begins after a snapshot. Otherwise the
   * logs contain everything, and a new store can begin.
   */
  public void requireSnapshots() throws IOException {
    Path snapshots = ServerDirectory.snapshots(directory);
    DirectorySearch.requireDirectoryOrNothing(snapshots);
    if (Files.exists(snapshots.resolve(StorageDirectory.LOCK_FILE))
        || DirectorySearch.has(snapshots, DiskLayout.SNAPSHOTS)
        || !ServerDirectory.hasLog(directory)) {
      return;
    }
    if (logs().stream().anyMatch(log -> log.base().lastIncluded().index() > 0)) {
      throw new IOException("the log in " + directory + " begins after a snapshot, but the"
          + " snapshots are missing: " + snapshots + " is empty or absent. If they are on a volume"
          + " of their own, mount that volume. If they are in another store, pass it to"
          + " snapshots(…). If they are lost for good, move everything else out of " + directory
          + ", and start the server as after a lost disk");
    }
  }

  private List<RecoveredLog> logs() throws IOException {
    List<RecoveredLog> logs = new ArrayList<>();
    try (StoppedLog stopped = StoppedLog.open(ServerDirectory.log(directory))) {
      for (GroupId group : stopped.groups()) {
        stopped.log(group).ifPresent(logs::add);
      }
    }
    return logs;
  }
}
