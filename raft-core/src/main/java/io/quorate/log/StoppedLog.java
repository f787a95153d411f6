// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.AcknowledgedMark;
import io.quorate.log.files.LogFiles;
import io.quorate.log.files.ReadOnlyFiles;
import io.quorate.log.files.SegmentName;
import io.quorate.log.index.EntryReader;
import io.quorate.log.index.IndexFiles;
import io.quorate.log.index.LogIndex;
import io.quorate.log.recovery.LogReplay;
import io.quorate.log.recovery.OpenedLog;
import io.quorate.log.recovery.SegmentVerifier;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.Internal;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogStorage;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DiskLayout;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The log of a stopped server, for tools that look at it. Changes no file, unlike
 * {@link SegmentLog}, which removes what a crash has left unfinished. The directory is locked until
 * this object is closed, so the server cannot start meanwhile.
 *
 * <p>Any thread may use it.
 */
public final class StoppedLog implements AutoCloseable {
  private final LogFiles files;
  private final LogIndex index;
  private final EntryReader reader;
  private final SegmentVerifier verifier;

  private StoppedLog(LogFiles files, LogReplay.Result log) throws IOException {
    this.files = files;
    this.index = log.index();
    List<SegmentName> inUse = log.inUse();
    Map<Long, SegmentName> numbers = new TreeMap<>();
    inUse.forEach(segment -> numbers.put(segment.number(), segment));
    IndexFiles indexFiles = IndexFiles.readOnly(files, log.header().earlier());
    this.reader = new EntryReader(files, numbers::get, index, indexFiles);
    this.verifier =
        new SegmentVerifier(files, index, numbers::get, inUse, log.header().gaps());
  }

  /**
   * Opens the log in a directory, and verifies its newest file.
   *
   * @param directory directory that a {@link SegmentLog} has used
   * @throws CorruptLogException if acknowledged data of a known group is damaged or missing
   * @throws IOException if the server runs, if the directory contains no log, or if the log is
   *     damaged at another place
   */
  public static StoppedLog open(Path directory) throws IOException {
    requireLog(directory);
    if (!Files.exists(directory.resolve(AcknowledgedMark.FILE))) {
      throw AcknowledgedMark.missing(directory.resolve(AcknowledgedMark.FILE).toString());
    }
    return read(directory, ReadOnlyFiles.open(directory));
  }

  private static StoppedLog read(Path directory, LogFiles files) throws IOException {
    try {
      return FileErrors.explaining(directory, () -> {
        long acknowledged = AcknowledgedMark.peek(files);
        return new StoppedLog(
            files, OpenedLog.read(files, SegmentName.among(files.names()), acknowledged));
      });
    } catch (IOException | RuntimeException e) {
      try (files) {
        throw e;
      }
    }
  }

  /**
   * Opens a damaged log. It seems to end before the damage if the newest file is damaged. Entries
   * in older files can still be damaged; see {@link #entries}.
   *
   * @throws IOException if the server runs, or if the directory contains no log
   */
  public static StoppedLog openUntilDamage(Path directory) throws IOException {
    requireLog(directory);
    return readUntilDamage(directory, ReadOnlyFiles.open(directory));
  }

  private static StoppedLog readUntilDamage(Path directory, LogFiles files) throws IOException {
    try {
      return new StoppedLog(
          files, FileErrors.explaining(directory, () -> OpenedLog.readUntilDamage(files)));
    } catch (IOException | RuntimeException e) {
      try (files) {
        throw e;
      }
    }
  }

  /**
   * Opens a log without a lock. A copy of a running server's log can lack its newest entries, so
   * the log ends before a damage in its newest file, which the consumer gets.
   *
   * @hidden
   */
  @Internal
  public static StoppedLog openUnlocked(Path directory, Consumer<IOException> onDamage)
      throws IOException {
    requireLog(directory);
    try {
      return read(directory, ReadOnlyFiles.unlocked(directory));
    } catch (IOException e) {
      if (UnknownFormatException.isCauseOf(e)) {
        throw e;
      }
      onDamage.accept(e);
      return readUntilDamage(directory, ReadOnlyFiles.unlocked(directory));
    }
  }

  /** Refuses other directories before the lock would create a file in them. */
  private static void requireLog(Path directory) throws IOException {
    FileErrors.requireAccess(directory);
    if (!DirectorySearch.has(directory, DiskLayout.SEGMENT_LOG)) {
      throw new IOException(directory + " contains no log"
          + DirectorySearch.find(directory)
              .map(found -> " of this kind: " + found)
              .orElse(""));
    }
  }

  /** Returns the groups that have a log. */
  public Set<GroupId> groups() {
    return new TreeSet<>(index.groups());
  }

  /** Returns the log of a group without its entries, or nothing if the group has no log. */
  public Optional<RecoveredLog> log(GroupId group) {
    return Optional.ofNullable(index.log(group));
  }

  /** Returns the facts of a group; see {@link LogStorage#facts}. */
  public Bytes facts(GroupId group) {
    return index.facts(group);
  }

  /** Returns entries of a group; see {@link LogStorage#entries}. */
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    return reader.read(group, from, through, maxBytes);
  }

  /**
   * Reads the files that {@link #open} has not read. Returns the first damage in each of them. Each
   * message names the group, the index, the file and the place in the file.
   */
  public List<IOException> verify() {
    return verifier.findAll();
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
