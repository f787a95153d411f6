// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the files that the next opening needs. Writes to an open file succeed after somebody
 * has deleted it. RocksDB deletes files too, so a file counts as missing only if RocksDB still
 * needs it after the look.
 */
final class MissingFiles {
  private final DataDirectory directory;
  private final Database database;

  /** Identities of the WAL files by their numbers. RocksDB only lists those that it finds. */
  private final TreeMap<Long, Object> wals = new TreeMap<>();

  private @Nullable Path missing;

  MissingFiles(DataDirectory directory, Database database) {
    this.directory = directory;
    this.database = database;
    look();
  }

  synchronized Optional<String> find() {
    look();
    return Optional.ofNullable(missing).map(Path::toString);
  }

  private void look() {
    try {
      List<Path> gone = needed().stream().filter(Files::notExists).toList();
      missing = gone.isEmpty()
          ? missingWal()
          : needed().stream().filter(gone::contains).findFirst().orElse(null);
    } catch (IOException | UncheckedIOException _) {
      // A lack of file descriptors, for example, says nothing about the files.
    }
  }

  private List<Path> needed() throws IOException {
    return Stream.concat(directory.ownFiles().stream(), database.liveFiles().stream())
        .toList();
  }

  private @Nullable Path missingWal() throws IOException {
    Map<Long, Object> found = new TreeMap<>();
    try (var files = Files.newDirectoryStream(directory.database(), "[0-9]*.log")) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName());
        if (name.matches("\\d{1,18}\\.log")) {
          try {
            Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            found.put(
                Long.valueOf(name.replace(".log", "")), Objects.requireNonNullElse(key, name));
          } catch (NoSuchFileException _) {
            // The comparison below decides whether that matters.
          }
        }
      }
    }
    found.forEach(wals::putIfAbsent);
    wals.headMap(database.oldestWal()).clear();
    return wals.entrySet().stream()
        .filter(wal -> !wal.getValue().equals(found.get(wal.getKey())))
        .map(wal ->
            directory.database().resolve(String.format(Locale.ROOT, "%06d.log", wal.getKey())))
        .findFirst()
        .orElse(null);
  }
}
