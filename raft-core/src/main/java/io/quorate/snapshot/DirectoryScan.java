// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.GroupId;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.StoredSnapshot;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DirectorySearch.Found;
import io.quorate.spi.disk.DiskLayout;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds and checks the files of a snapshot directory. */
final class DirectoryScan {
  /** What to do about a damaged file. */
  static final String ADVICE =
      "Restore it from a copy of this file. If the group has another snapshot that its log continues, you can also move this file out of the directory, or run \"quorate log repair\". Otherwise follow \"A snapshot is damaged\" in docs/operate/recovery.md.";

  private DirectoryScan() {}

  /**
   * Refuses a directory that no store has used if it is a log, or if there are snapshots further
   * down, which the store would overlook. A log in a subdirectory does no harm.
   */
  static void requireUsable(Path directory) throws IOException {
    DirectorySearch.requireDirectoryOrNothing(directory);
    boolean isUsed = Files.exists(directory.resolve(StorageDirectory.LOCK_FILE))
        || DirectorySearch.has(directory, DiskLayout.SNAPSHOTS);
    Optional<Found> other = DirectorySearch.find(directory, found -> switch (found.layout()) {
      case ROCKSDB_LOG, ROCKSDB_DATABASE, SEGMENT_LOG -> found.path().equals(directory);
      case SNAPSHOTS -> !isUsed;
      case DATA_DIRECTORY, BACKUP -> false;
    });
    if (other.isPresent()) {
      throw other.get().refusal(directory, "a snapshot store");
    }
  }

  /**
   * Returns the published snapshots of each group in no particular order. If all of them are
   * usable, deletes what a crash left unfinished, and converts the snapshots of an older release.
   *
   * @throws IOException if a published file is damaged or has an unknown format; the message names
   *     the file
   */
  static Map<GroupId, List<StoredSnapshot>> run(Path directory, FileOperations files)
      throws IOException {
    // A set, because an interrupted conversion leaves the old file beside the new one.
    Set<SnapshotHeader> headers = new LinkedHashSet<>();
    List<SnapshotConversion> conversions = new ArrayList<>();
    for (Path file : named(directory, FileNames::isPublished)) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        SnapshotConversion conversion = SnapshotConversion.of(file, channel);
        if (conversion == null) {
          headers.add(readHeader(file, channel));
        } else {
          conversions.add(conversion);
        }
      } catch (IOException e) {
        throw refusal(file, e);
      }
    }
    deleteUnfinished(directory, files);
    for (SnapshotConversion conversion : conversions) {
      headers.add(conversion.run(files, directory));
    }
    Map<GroupId, List<StoredSnapshot>> published = new HashMap<>();
    for (SnapshotHeader header : headers) {
      published.computeIfAbsent(header.group(), group -> new ArrayList<>()).add(header.snapshot());
    }
    return published;
  }

  private static void deleteUnfinished(Path directory, FileOperations files) throws IOException {
    List<Path> unfinished = named(directory, FileNames::isCreated);
    for (Path file : unfinished) {
      files.delete(file);
    }
    if (!unfinished.isEmpty()) {
      files.syncDirectory(directory);
    }
  }

  /** Returns the files whose names pass the test, sorted by name. */
  static List<Path> named(Path directory, Predicate<String> kind) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(
        directory, entry -> kind.test(String.valueOf(entry.getFileName())))) {
      entries.forEach(found::add);
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    } catch (FileSystemException e) {
      throw FileErrors.explain(directory, e);
    }
    found.sort(null);
    return found;
  }

  /** Opens the file of a published snapshot and checks its header again. */
  static FileChannel open(Path file) throws IOException {
    FileChannel channel =
        FileErrors.explaining(file, () -> FileChannel.open(file, StandardOpenOption.READ));
    try {
      readHeader(file, channel);
      return channel;
    } catch (IOException e) {
      channel.close();
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static IOException refusal(Path file, IOException why) {
    String reason = "cannot use " + file + ": ";
    if (why instanceof FileSystemException || why instanceof ClosedByInterruptException) {
      return FileErrors.explain(file, why);
    }
    if (UnknownFormatException.isCauseOf(why)) {
      return new IOException(reason + why.getMessage(), why);
    }
    return new IOException(reason + why.getMessage() + ". " + ADVICE, why);
  }

  /** Reads the header of a file. Checks that it matches the name and the size of the file. */
  private static SnapshotHeader readHeader(Path file, FileChannel channel) throws IOException {
    SnapshotHeader header = SnapshotHeader.read(channel);
    requireNameAndSize(file, channel, header, header.fileBytes());
    return header;
  }

  static void requireNameAndSize(Path file, FileChannel channel, SnapshotHeader header, long bytes)
      throws IOException {
    String name = FileNames.published(header);
    if (!name.equals(String.valueOf(file.getFileName()))) {
      throw new IOException("it contains the snapshot that belongs in " + name);
    }
    if (channel.size() != bytes) {
      throw new IOException("it has " + channel.size() + " bytes instead of " + bytes);
    }
  }
}
