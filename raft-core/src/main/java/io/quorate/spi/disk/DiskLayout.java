// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi.disk;

import io.quorate.spi.StorageDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The ways in which any release of Quorate arranges its files, and the signs by which each one is
 * recognised. An application can have files with common names such as {@code identity} or
 * {@code rocksdb}, so these count only with Quorate's content. Each layout is still recognised if
 * some of its files are missing.
 */
public enum DiskLayout {
  /** The directory of a {@code RocksDbLogStorage}. */
  ROCKSDB_LOG,
  /** The {@code dataDirectory} of a server. */
  DATA_DIRECTORY,
  /** The directory of a {@code SegmentLog}. */
  SEGMENT_LOG,
  /** The database inside a {@link #ROCKSDB_LOG}. */
  ROCKSDB_DATABASE,
  /** The directory of a {@code FileSnapshotStore}. */
  SNAPSHOTS,
  /** The file of a backup. */
  BACKUP;

  private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.log");
  private static final Pattern SNAPSHOT =
      Pattern.compile("g\\d+-\\d+-\\d+-\\d+-[0-9a-f]{8}\\.(snapshot|part)");
  private static final Pattern OPTIONS = Pattern.compile("OPTIONS-\\d+");
  private static final int MAX_OPTIONS_BYTES = 64 << 10;

  /** Lines that RocksDB writes into the options file of every log of Quorate. */
  private static final List<String> OPTIONS_OF_A_LOG = List.of(
      "[CFOptions \"log\"]",
      "[CFOptions \"meta\"]",
      "recycle_log_file_num=8",
      "memtable_max_range_deletions=64");

  /**
   * Returns whether a path has this layout.
   *
   * @param entries entries of the directory at this path
   */
  boolean isAt(Path path, List<Path> entries) {
    return switch (this) {
      case ROCKSDB_LOG -> isRocksDbLog(path);
      case DATA_DIRECTORY -> isDataDirectory(path);
      case SEGMENT_LOG -> hasMark(path) || matching(entries, SEGMENT).findAny().isPresent();
      case ROCKSDB_DATABASE ->
        matching(entries, OPTIONS)
            .map(file -> beginning(file, MAX_OPTIONS_BYTES))
            .anyMatch(options -> OPTIONS_OF_A_LOG.stream().allMatch(options::contains));
      case SNAPSHOTS -> matching(entries, SNAPSHOT).findAny().isPresent() || isEmptyStore(path);
      case BACKUP -> beginsWith(path, "QRTBACKP");
    };
  }

  private static boolean isRocksDbLog(Path path) {
    return beginsWith(path.resolve("identity"), "quorate log")
        || beginsWith(path.resolve("acknowledged"), "QAK");
  }

  private static boolean isDataDirectory(Path path) {
    Path log = path.resolve("log");
    boolean hasStore = Files.exists(path.resolve("snapshots").resolve(StorageDirectory.LOCK_FILE));
    boolean hasParts = Files.exists(log, LinkOption.NOFOLLOW_LINKS)
        && Files.exists(path.resolve("snapshots"), LinkOption.NOFOLLOW_LINKS);
    return Files.isRegularFile(path.resolve("node")) && (hasMark(log) || hasStore || hasParts);
  }

  private static boolean hasMark(Path path) {
    return Files.exists(path.resolve("acknowledged.mark"));
  }

  /** Returns whether a directory is the store of a server that has taken no snapshot yet. */
  private static boolean isEmptyStore(Path path) {
    Path parent = parent(path);
    return path.endsWith("snapshots")
        && Files.exists(path.resolve(StorageDirectory.LOCK_FILE))
        && (isDataDirectory(parent) || isRocksDbLog(parent));
  }

  /** Returns what is at a path with this layout, and how to open it. */
  String describe(Path path) {
    for (Path part : List.of(path, target(path))) {
      if ((this == SEGMENT_LOG || this == SNAPSHOTS)
          && (part.endsWith("log") || part.endsWith("snapshots"))
          && isDataDirectory(parent(part))) {
        return path + " is a part of the data directory of a server. Open it with "
            + call("dataDirectory", parent(part));
      }
    }
    return switch (this) {
      case ROCKSDB_LOG -> path + " contains a RocksDB log. " + howToOpenRocksDb(path);
      case DATA_DIRECTORY ->
        path + " is the data directory of a server. Open it with " + call("dataDirectory", path);
      case SEGMENT_LOG ->
        path + " contains a segment log. Open it with storage(" + call("SegmentLog.open", path)
            + ")" + andSnapshots(path);
      case ROCKSDB_DATABASE ->
        path + " is the database inside a RocksDB log. " + howToOpenRocksDb(parent(path));
      case SNAPSHOTS ->
        path + " contains snapshots. Open them with snapshots("
            + call("FileSnapshotStore.open", path) + "), together with their log. If the log is on"
            + " a volume of its own, mount that volume";
      case BACKUP ->
        path + " is a backup. To begin a cluster with it, call Recovery.restore or run"
            + " \"quorate restore\"";
    };
  }

  /** Returns the path to which links lead. */
  private static Path target(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path;
    }
  }

  private static String howToOpenRocksDb(Path log) {
    return "Add the artifact raft-storage-rocksdb, and open it with storage("
        + call("RocksDbLogStorage.open", log) + ")" + andSnapshots(log);
  }

  private static String andSnapshots(Path log) {
    return Stream.of(log.resolve("snapshots"), log.resolveSibling("snapshots"))
        .filter(Files::isDirectory)
        .findFirst()
        .map(store -> " and snapshots(" + call("FileSnapshotStore.open", store) + ")")
        .orElse("");
  }

  private static String call(String method, Path path) {
    return method + "(Path.of(\"" + path + "\"))";
  }

  private static Path parent(Path path) {
    Path parent = path.toAbsolutePath().normalize().getParent();
    return parent == null ? path : parent;
  }

  static String nameOf(Path entry) {
    return String.valueOf(entry.getFileName());
  }

  private static Stream<Path> matching(List<Path> entries, Pattern pattern) {
    return entries.stream().filter(entry -> pattern.matcher(nameOf(entry)).matches());
  }

  private static boolean beginsWith(Path file, String text) {
    return beginning(file, text.length()).equals(text);
  }

  /** Returns the first bytes of a regular file, or nothing if this process cannot read them. */
  private static String beginning(Path file, int bytes) {
    if (!Files.isRegularFile(file)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1);
    } catch (IOException _) {
      return "";
    }
  }
}
