// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi.disk;

import io.quorate.text.FileErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The search for data of Quorate in a directory that is about to count as empty. A server that
 * overlooked its data would form a new cluster, and answer from an empty state.
 *
 * <p>The search only reads. It goes two levels down, so that it finds the data if a path is one
 * level too high, and it reads a limited number of names, because the directory may also contain
 * any number of the application's files.
 */
public final class DirectorySearch {
  private static final int LEVELS = 2;
  private static final int MAX_NAMES_PER_DIRECTORY = 10_000;
  private static final int MAX_NAMES = 50_000;

  /**
   * Entries that file systems, desktops and tools create by themselves. Some contain copies of
   * earlier data, so the search does not enter them.
   */
  private static final Set<String> HARMLESS = Set.of(
      "lost+found",
      ".snapshot",
      ".snapshots",
      ".zfs",
      ".DS_Store",
      ".fseventsd",
      ".Spotlight-V100",
      ".TemporaryItems",
      ".directory",
      ".gitignore",
      ".gitkeep",
      ".keep",
      "@eaDir",
      "Thumbs.db",
      "desktop.ini",
      "$RECYCLE.BIN",
      "System Volume Information");

  private static final List<String> HARMLESS_PREFIXES = List.of("._", ".nfs", ".Trash");

  private DirectorySearch() {}

  /**
   * Data of Quorate.
   *
   * @param path directory of the data, or the file of a backup
   * @param layout kind of the data
   */
  public record Found(Path path, DiskLayout layout) {
    /**
     * Returns the exception that refuses a directory because of this data.
     *
     * @param use purpose for which the directory was to be opened, such as "a data directory"
     */
    public IOException refusal(Path directory, String use) {
      return new IOException("cannot use " + directory + " as " + use + ": " + this
          + ". To start without this data, choose another directory");
    }

    /** Returns what the data is, and how to open it. */
    @Override
    public String toString() {
      return layout.describe(path);
    }
  }

  /** Returns whether exactly this path has a layout. */
  public static boolean has(Path path, DiskLayout layout) {
    return layout.isAt(path, readable(path, MAX_NAMES_PER_DIRECTORY));
  }

  /** Returns the data in any layout that is nearest to the top of a directory. */
  public static Optional<Found> find(Path directory) {
    return find(directory, found -> true);
  }

  /**
   * Returns the data that is nearest to the top of a directory.
   *
   * @param counts tells whether data at a path and in a layout would matter
   */
  public static Optional<Found> find(Path directory, Predicate<Found> counts) {
    List<Path> paths = List.of(directory);
    int namesLeft = MAX_NAMES;
    for (int level = 0; level <= LEVELS; level++) {
      Map<Path, List<Path>> directories = new LinkedHashMap<>();
      List<Path> files = new ArrayList<>();
      for (Path path : paths) {
        if (Files.isDirectory(path)) {
          List<Path> entries = readable(path, Math.min(namesLeft, MAX_NAMES_PER_DIRECTORY));
          namesLeft -= entries.size();
          directories.put(path, entries);
        } else if (counts.test(new Found(path, DiskLayout.BACKUP))) {
          files.add(path);
        }
      }
      Optional<Found> found = firstLayout(directories, counts).or(() -> firstBackup(files));
      if (found.isPresent()) {
        return found;
      }
      paths = directories.values().stream().flatMap(List::stream).toList();
    }
    return Optional.empty();
  }

  private static Optional<Found> firstLayout(
      Map<Path, List<Path>> directories, Predicate<Found> counts) {
    return EnumSet.complementOf(EnumSet.of(DiskLayout.BACKUP)).stream()
        .flatMap(layout -> directories.keySet().stream().map(path -> new Found(path, layout)))
        .filter(counts)
        .filter(one -> one.layout.isAt(one.path, directories.getOrDefault(one.path, List.of())))
        .findFirst();
  }

  private static Optional<Found> firstBackup(List<Path> files) {
    return OpenFiles.without(files).stream()
        .filter(file -> has(file, DiskLayout.BACKUP))
        .map(file -> new Found(file, DiskLayout.BACKUP))
        .findFirst();
  }

  /**
   * Refuses a path at which no directory is and none can be created.
   *
   * @throws IOException if the path is a file, or leads through a link whose target is missing
   */
  public static void requireDirectoryOrNothing(Path directory) throws IOException {
    FileErrors.requireAccess(directory);
    for (Path path = directory; path != null && !Files.exists(path); path = path.getParent()) {
      if (Files.isSymbolicLink(path)) {
        throw new IOException("cannot use the directory " + directory + ": " + path
            + " is a link to " + Files.readSymbolicLink(path) + ", which does not exist. Mount its"
            + " volume, or correct the link");
      }
    }
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new IOException("cannot use the directory " + directory + ": "
          + (has(directory, DiskLayout.BACKUP)
              ? DiskLayout.BACKUP.describe(directory)
              : directory + " is not a directory; choose another path"));
    }
  }

  /**
   * Refuses the directory of a new log unless it is empty or missing. Harmless entries such as
   * {@code lost+found} do not count.
   *
   * @param use kind of the log, such as "a segment log"
   * @param own files that an interrupted creation of this log may have left
   */
  public static void requireEmpty(Path directory, String use, Set<String> own) throws IOException {
    requireDirectoryOrNothing(directory);
    Optional<Found> found = find(directory);
    if (found.isPresent()) {
      throw found.get().refusal(directory, use);
    }
    if (Files.exists(directory)) {
      List<Path> entries = list(directory, MAX_NAMES_PER_DIRECTORY);
      requireOnly(
          own, directory.toString(), entries.stream().map(DiskLayout::nameOf).toList());
    }
  }

  /** Refuses the names in the directory of a new log unless they are its own or harmless. */
  public static void requireOnly(Set<String> own, String directory, List<String> names)
      throws IOException {
    List<String> others = names.stream()
        .filter(name -> !own.contains(name) && !isHarmless(name))
        .sorted()
        .limit(5)
        .toList();
    if (!others.isEmpty()) {
      throw new IOException(directory + " is neither empty nor a Quorate log directory: it"
          + " contains " + String.join(", ", others));
    }
  }

  /** Returns the entries of a directory, or none if this process cannot read them. */
  private static List<Path> readable(Path path, int limit) {
    try {
      return Files.isDirectory(path) ? list(path, limit) : List.of();
    } catch (IOException _) {
      return List.of();
    }
  }

  /**
   * Returns paths, because a name that is no text in this locale does not lead back to its file.
   */
  private static List<Path> list(Path directory, int limit) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> !isHarmless(DiskLayout.nameOf(entry)))
          .limit(limit)
          .sorted()
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static boolean isHarmless(String name) {
    return HARMLESS.contains(name) || HARMLESS_PREFIXES.stream().anyMatch(name::startsWith);
  }
}
