// SPDX-License-Identifier: Apache-2.0
package io.quorate.directory;

import io.quorate.log.SegmentLog;
import io.quorate.model.NodeId;
import io.quorate.spi.LogStorage;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DirectorySearch.Found;
import io.quorate.spi.disk.DiskLayout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * The directory for all data of a server: {@code log}, {@code snapshots}, and the
 * {@link OwnerFile}. A first start creates the log, then the owner file, and then the snapshot
 * store.
 */
public final class ServerDirectory {
  private ServerDirectory() {}

  /**
   * Opens the log of a server, and creates the directory if it does not exist. The caller has run a
   * {@link DirectoryCheck}, or has called {@link #owner}.
   *
   * @throws IOException if the log is in use or damaged
   */
  public static LogStorage openLog(Path directory, NodeId self) throws IOException {
    LogStorage log = SegmentLog.open(log(directory), () -> largestFile(snapshots(directory)));
    try {
      // Another server may have claimed the directory between the check and the lock.
      if (OwnerFile.exists(directory)) {
        requireOwner(directory, self);
      } else {
        OwnerFile.write(directory, self);
      }
      return log;
    } catch (IOException | RuntimeException e) {
      try (log) {
        throw e;
      }
    }
  }

  /** Returns the directory for the log. */
  public static Path log(Path directory) {
    return directory.resolve("log");
  }

  /** Returns the place of a new log while {@code DamagedLogTruncation} writes it. */
  public static Path newLog(Path directory) {
    return directory.resolve("log.new");
  }

  /** Returns the place at which {@code DamagedLogTruncation} keeps the damaged log. */
  public static Path damagedLog(Path directory) {
    return directory.resolve("log.damaged");
  }

  /** Returns the directory for the snapshots. */
  public static Path snapshots(Path directory) {
    return directory.resolve("snapshots");
  }

  /** Returns the size of the largest snapshot, because the next one needs about as much space. */
  private static long largestFile(Path snapshots) {
    File[] files = snapshots.toFile().listFiles();
    return files == null
        ? 0
        : Arrays.stream(files).mapToLong(File::length).max().orElse(0);
  }

  /**
   * Returns the id of the server to which an existing data directory belongs.
   *
   * @throws IOException if this is no data directory, or if its log is missing; the message says
   *     what is there instead
   */
  public static NodeId owner(Path directory) throws IOException {
    DirectorySearch.requireDirectoryOrNothing(directory);
    if (Files.notExists(directory)) {
      throw new IOException(directory + " is not the data directory of a server: it does not exist."
          + " Check the path, and that its volume is mounted");
    }
    if (!OwnerFile.exists(directory)) {
      throw new IOException(directory + " is not the data directory of a server: it has no file \""
          + OwnerFile.NAME + "\"" + whatElse(directory));
    }
    NodeId owner = OwnerFile.read(directory);
    requireLog(directory);
    return owner;
  }

  private static String whatElse(Path directory) {
    if (hasLog(directory)) {
      return ", but it has a log. If that file is lost, write the id of the server into it";
    }
    Optional<Found> found = DirectorySearch.find(directory);
    return found.isPresent() ? ". " + found.get() : "";
  }

  static void requireOwner(Path directory, NodeId self) throws IOException {
    NodeId owner = OwnerFile.read(directory);
    if (!owner.equals(self)) {
      throw new IOException(directory + " contains the data of server " + owner + ", not of " + self
          + ". Correct the id or the path. If the id " + owner
          + " was a mistake, and no server has ever run with it, empty the directory");
    }
  }

  static boolean hasLog(Path directory) {
    return DirectorySearch.has(log(directory), DiskLayout.SEGMENT_LOG);
  }

  /** Refuses a directory that has had a log, and has none now. */
  static void requireLog(Path directory) throws IOException {
    Path log = log(directory);
    DirectorySearch.requireDirectoryOrNothing(log);
    if (hasLog(directory)) {
      return;
    }
    String missing = directory + " is the data directory of a server, but its log is missing: "
        + log + " is empty, unreadable or absent. ";
    if (DirectorySearch.has(newLog(directory), DiskLayout.SEGMENT_LOG)
        && DirectorySearch.has(damagedLog(directory), DiskLayout.SEGMENT_LOG)) {
      throw new IOException(
          missing + "A cut of the log was interrupted: rename " + newLog(directory) + " to " + log);
    }
    Optional<Found> moved = DirectorySearch.find(
        directory,
        found -> found.layout() == DiskLayout.SEGMENT_LOG
            && !found.path().equals(newLog(directory))
            && !found.path().equals(damagedLog(directory)));
    if (moved.isPresent()) {
      throw new IOException(missing + moved.get().path() + " contains a log. If that is the latest"
          + " log of this server, rename it to " + log + ". Otherwise move it out of " + directory);
    }
    throw new IOException(missing + "If the log is on a volume of its own, mount that volume. If it"
        + " is lost for good, move everything else out of " + directory + ", and start the server"
        + " as after a lost disk");
  }

  /**
   * Returns the file that keeps a server from starting, because its missing groups would begin
   * empty.
   */
  public static Path restoreMark(Path directory) {
    return directory.resolve("restore.incomplete");
  }

  /** Refuses a directory in which a restore has not ended. */
  static void requireNoRestore(Path directory) throws IOException {
    if (Files.exists(restoreMark(directory))) {
      throw new IOException("the restore of a backup into " + directory + " has not ended, so some"
          + " groups would begin empty. Repeat \"quorate restore\" with the same arguments");
    }
  }
}
