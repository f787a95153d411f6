// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.Internal;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A published snapshot of a stopped server, which may be damaged. The caller holds the lock of
 * {@link StoppedSnapshots}.
 *
 * @hidden
 */
@Internal
public final class SnapshotFile {
  private static final int PART_BYTES = 1 << 20;

  private final Path path;

  private SnapshotFile(Path path) {
    this.path = path;
  }

  /** Returns the files of each group by their names, the newest first. */
  public static SortedMap<GroupId, List<SnapshotFile>> in(Path directory) throws IOException {
    SortedMap<GroupId, List<SnapshotFile>> groups = new TreeMap<>();
    for (Path path : DirectoryScan.named(directory, FileNames::isPublished)) {
      SnapshotFile file = new SnapshotFile(path);
      groups
          .computeIfAbsent(new GroupId(file.number(0)), _ -> new ArrayList<>())
          .add(file);
    }
    Comparator<SnapshotFile> byIndex = Comparator.comparingLong(file -> file.number(1));
    groups.values().forEach(files -> files.sort(byIndex.reversed()));
    return groups;
  }

  /** Returns a number of the name; see {@link FileNames}. */
  private long number(int position) {
    return Long.parseLong(String.valueOf(path.getFileName()).substring(1).split("-", -1)[position]);
  }

  public Path path() {
    return path;
  }

  /**
   * Reads the whole file. Returns its description, or null if it is damaged.
   *
   * @throws IOException if it cannot be opened, or if another release wrote it
   */
  public @Nullable StoredSnapshot verify() throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      try {
        SnapshotHeader header = SnapshotHeader.read(channel);
        DirectoryScan.requireNameAndSize(path, channel, header, header.fileBytes());
        int checksum = FileBytes.checksum(
            channel, header.contentOffset(), header.snapshot().size());
        return checksum == header.snapshot().checksum() ? header.snapshot() : null;
      } catch (IOException e) {
        if (UnknownFormatException.isCauseOf(e)) {
          throw new IOException(path + ": " + e.getMessage(), e);
        }
        return null;
      }
    }
  }

  /** Returns a part of the content of the snapshot that {@link #verify} has found. */
  public Bytes read(StoredSnapshot snapshot, long offset) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      ByteBuffer part = ByteBuffer.allocate((int) Math.min(PART_BYTES, snapshot.size() - offset));
      FileBytes.fill(channel, part, SnapshotHeader.contentOffset(snapshot.metadata()) + offset);
      return Bytes.wrap(part.array());
    }
  }

  /** Gives the file a name that the store ignores, and returns it. */
  public Path setAside() throws IOException {
    Path aside = path.resolveSibling(path.getFileName() + ".damaged");
    Files.move(path, aside, StandardCopyOption.ATOMIC_MOVE);
    StorageDirectory.sync(path.toAbsolutePath().resolveSibling("."));
    return aside;
  }
}
