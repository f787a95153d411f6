// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import io.quorate.log.StoppedLog;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.snapshot.SnapshotFile;
import io.quorate.spi.StoredSnapshot;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DiskLayout;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A data directory, which is neither locked nor changed. */
public final class DirectorySource implements Source {
  private final StoppedLog log;
  private final Path snapshots;
  private final Consumer<String> notes;

  /** What has ended the reading of the log early, if anything has. */
  private final List<IOException> damages = new ArrayList<>();

  /** Opens a directory, and tells the consumer which of its parts are damaged. */
  public DirectorySource(Path directory, Consumer<String> notes) throws IOException {
    FileErrors.requireAccess(directory);
    Path logs = directory.resolve("log");
    if (!DirectorySearch.has(logs, DiskLayout.SEGMENT_LOG)) {
      throw new IOException(directory + " is neither a backup nor the data directory of a server"
          + (Files.exists(directory) ? "" : ": it does not exist")
          + DirectorySearch.find(directory).map(DirectorySource::advice).orElse(""));
    }
    this.notes = notes;
    this.snapshots = directory.resolve("snapshots");
    this.log = StoppedLog.openUnlocked(logs, damages::add);
  }

  private static String advice(DirectorySearch.Found found) {
    return ". " + found
        + (found.layout() == DiskLayout.ROCKSDB_LOG
            ? ". Open a copy of it in a test, and call Rehearsal.of(log, snapshots)"
            : "");
  }

  @Override
  public Set<GroupId> groups() {
    return log.groups();
  }

  @Override
  public RecoveredLog log(GroupId group) {
    RecoveredLog found = log.log(group).orElseThrow();
    for (IOException damage : damages) {
      notes.accept("The log was read only up to index " + found.lastIndex() + ", and later entries"
          + " were not rehearsed. It is damaged, unless its server wrote to it during the copy or"
          + " the rehearsal: " + damage.getMessage());
    }
    return found;
  }

  @Override
  public Bytes facts(GroupId group) {
    return log.facts(group);
  }

  @Override
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    return log.entries(group, from, through, maxBytes);
  }

  @Override
  public List<Snapshot> snapshots(GroupId group) throws IOException {
    List<Snapshot> intact = new ArrayList<>();
    if (Files.notExists(snapshots)) {
      return intact;
    }
    for (SnapshotFile file : SnapshotFile.in(snapshots).getOrDefault(group, List.of())) {
      StoredSnapshot stored = file.verify();
      if (stored == null) {
        notes.accept("The snapshot " + file.path() + " is damaged, and was not used.");
      } else {
        intact.add(new Snapshot(stored.metadata(), out -> copy(file, stored, out)));
      }
    }
    return intact;
  }

  private static void copy(SnapshotFile file, StoredSnapshot stored, OutputStream out)
      throws IOException {
    long offset = 0;
    while (offset < stored.size()) {
      Bytes part = file.read(stored, offset);
      out.write(part.toByteArray());
      offset += part.size();
    }
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
