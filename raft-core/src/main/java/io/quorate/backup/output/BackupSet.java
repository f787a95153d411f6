// SPDX-License-Identifier: Apache-2.0
package io.quorate.backup.output;

import io.quorate.backup.Backup;
import io.quorate.backup.BackupReader;
import io.quorate.model.GroupId;
import io.quorate.spi.StorageDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A directory with one backup for each group of a cluster, and a manifest that lists the groups.
 * The manifest has another name until all backups are there.
 *
 * <pre>
 *   g7.backup              backup of group 7
 *   g7.unconfirmed         empty; exists if no quorum has confirmed that backup
 *   manifest               lines: the format, the cluster, the source, each group, a checksum
 *   manifest.incomplete    the same, while backups are missing
 * </pre>
 *
 * @param source one line that tells where the backups come from
 * @param groups groups that the cluster had
 * @param isComplete whether each of them has got its backup
 */
public record BackupSet(
    Path directory, String cluster, String source, SortedSet<GroupId> groups, boolean isComplete) {
  private static final String FORMAT = "quorate backup 1";
  private static final String END = "end";
  private static final String COMPLETE = "manifest";
  private static final String INCOMPLETE = "manifest.incomplete";
  private static final String MARK = ".unconfirmed";
  private static final String DRAFT = "manifest.part";

  /** Returns whether a directory has a manifest. */
  public static boolean isAt(Path directory) {
    return Files.exists(directory.resolve(COMPLETE)) || Files.exists(directory.resolve(INCOMPLETE));
  }

  /**
   * Reads the manifest of a directory.
   *
   * @throws IOException if it is missing or damaged
   */
  public static BackupSet read(Path directory) throws IOException {
    if (!isAt(directory)) {
      throw new IOException(
          directory + " is no backup of all groups: it has no file \"" + COMPLETE + "\"");
    }
    boolean isComplete = Files.exists(directory.resolve(COMPLETE));
    Path file = directory.resolve(isComplete ? COMPLETE : INCOMPLETE);
    List<String> lines =
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
    String damaged = file + " is damaged, or a later release wrote it";
    if (lines.size() < 4 || !lines.get(0).equals(FORMAT)) {
      throw new IOException(damaged);
    }
    SortedSet<GroupId> groups = new TreeSet<>();
    try {
      lines
          .subList(3, lines.size() - 1)
          .forEach(line -> groups.add(new GroupId(Long.parseLong(line))));
    } catch (IllegalArgumentException e) {
      throw new IOException(damaged, e);
    }
    BackupSet set = new BackupSet(directory, lines.get(1), lines.get(2), groups, isComplete);
    if (!set.manifest().lines().toList().equals(lines)) {
      throw new IOException(damaged);
    }
    return set;
  }

  /**
   * Begins a set in a new or empty directory. An incomplete one is not continued, because its files
   * lack the writes since then.
   */
  public static BackupSet begin(
      Path directory, String cluster, String source, Collection<GroupId> groups)
      throws IOException {
    if (isAt(directory)) {
      throw new IOException(
          directory
              + " contains another backup already, and a backup replaces no other: choose a new directory");
    } else if (Files.exists(directory) && !isEmpty(directory)) {
      throw new IOException(
          directory + " exists already: a backup of all groups needs a new or empty directory");
    }
    StorageDirectory.create(directory);
    BackupSet set = new BackupSet(directory, cluster, source, new TreeSet<>(groups), false);
    Path draft = directory.resolve(DRAFT);
    Files.writeString(draft, set.manifest());
    try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    set.rename(DRAFT, INCOMPLETE);
    return set;
  }

  private static boolean isEmpty(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.allMatch(file -> file.endsWith(DRAFT) || file.endsWith("lost+found"));
    }
  }

  /** Returns the manifest. Its last line has a checksum of the others. */
  private String manifest() {
    StringBuilder text = new StringBuilder(FORMAT + "\n" + cluster + "\n" + source + "\n");
    groups.forEach(group -> text.append(group.value()).append('\n'));
    CRC32C crc = new CRC32C();
    crc.update(text.toString().getBytes(StandardCharsets.UTF_8));
    return text + END + " " + crc.getValue() + "\n";
  }

  /** Marks the set as complete. */
  public void complete() throws IOException {
    rename(INCOMPLETE, COMPLETE);
  }

  private void rename(String from, String to) throws IOException {
    Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    StorageDirectory.sync(directory);
  }

  /**
   * Notes that no quorum confirms the backup that is about to be written. The note comes first, so
   * that no crash leaves an unconfirmed backup without it.
   */
  public void markUnconfirmed(GroupId group) throws IOException {
    Files.write(markOf(group), new byte[0]);
    StorageDirectory.sync(directory);
  }

  /** Returns whether a group has a backup that no quorum has confirmed. */
  public boolean isUnconfirmed(GroupId group) {
    return Files.exists(markOf(group)) && Files.exists(fileOf(group));
  }

  /** Returns whether a file is part of a set, which marks it as unconfirmed. */
  public static boolean isMarked(Path file, GroupId group) {
    return file.endsWith(group + ".backup") && Files.exists(file.resolveSibling(group + MARK));
  }

  private Path markOf(GroupId group) {
    return directory.resolve(group + MARK);
  }

  /** Returns the file of a group. */
  public Path fileOf(GroupId group) {
    return directory.resolve(group + ".backup");
  }

  /**
   * Reads the backup of a group to its end, and returns its description.
   *
   * @throws IOException if it is missing or damaged
   */
  public Backup verify(GroupId group) throws IOException {
    if (!Files.exists(fileOf(group))) {
      throw new IOException("its backup is missing");
    }
    Backup backup = verify(fileOf(group));
    if (!backup.group().equals(group)) {
      throw new IOException(fileOf(group) + " contains group " + backup.group().value());
    }
    return backup;
  }

  /** Reads any backup to its end, and returns its description. */
  public static Backup verify(Path file) throws IOException {
    try (BackupReader reader = BackupReader.open(file)) {
      reader.copyTo(OutputStream.nullOutputStream());
      return reader.backup();
    }
  }
}
