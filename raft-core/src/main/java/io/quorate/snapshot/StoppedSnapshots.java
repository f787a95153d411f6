// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StorageDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The snapshots of a stopped server, for tools that look at them. Changes no file, unlike
 * {@link FileSnapshotStore}, which removes what a crash has left unfinished. The directory is
 * locked until this object is closed.
 */
public final class StoppedSnapshots implements AutoCloseable {
  private final StorageDirectory lock;
  private final List<Path> files;
  private final Map<GroupId, SnapshotMetadata> newest = new HashMap<>();

  private StoppedSnapshots(StorageDirectory lock, List<Path> files) {
    this.lock = lock;
    this.files = files;
  }

  /**
   * Opens the snapshots in a directory that a {@link FileSnapshotStore} has used. Damaged files
   * count as missing; see {@link #verify}.
   *
   * @throws IOException if the server runs, or if the directory cannot be read
   */
  public static StoppedSnapshots open(Path directory) throws IOException {
    DirectoryScan.requireUsable(directory);
    if (!Files.exists(directory)) {
      throw new NoSuchFileException(
          directory.toString(), null, "the directory of the snapshots is missing");
    }
    StorageDirectory lock = StorageDirectory.lockForReading(directory);
    try {
      StoppedSnapshots snapshots =
          new StoppedSnapshots(lock, DirectoryScan.named(directory, FileNames::isPublished));
      snapshots.readHeaders();
      return snapshots;
    } catch (IOException | RuntimeException e) {
      try (lock) {
        throw e;
      }
    }
  }

  private void readHeaders() {
    for (Path file : files) {
      try (FileChannel channel = DirectoryScan.open(file)) {
        SnapshotHeader header = SnapshotHeader.read(channel);
        newest.merge(
            header.group(),
            header.snapshot().metadata(),
            (one, other) ->
                other.lastIncluded().index() > one.lastIncluded().index() ? other : one);
      } catch (IOException _) {
        // The method verify finds the damage again.
      }
    }
  }

  /** Returns the newest snapshot of a group, or nothing if there is none. */
  public Optional<SnapshotMetadata> newest(GroupId group) {
    return Optional.ofNullable(newest.get(group));
  }

  /** Returns the groups that have a snapshot, except those whose deletion has begun. */
  public List<GroupId> groups() {
    return newest.keySet().stream()
        .filter(group -> Files.notExists(files.get(0).resolveSibling(FileNames.removed(group))))
        .toList();
  }

  /** Reads all snapshots. Returns one exception for each damaged file, which it names. */
  public List<IOException> verify() {
    List<IOException> found = new ArrayList<>();
    for (Path file : files) {
      try (FileChannel channel = DirectoryScan.open(file)) {
        SnapshotHeader header = SnapshotHeader.read(channel);
        long size = header.snapshot().size();
        if (FileBytes.checksum(channel, header.contentOffset(), size)
            != header.snapshot().checksum()) {
          found.add(new IOException(
              file + " is damaged: the content of " + header + " does not match its checksum"));
        }
      } catch (IOException e) {
        found.add(e);
      }
    }
    return found;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
