// SPDX-License-Identifier: Apache-2.0
package io.quorate.repair;

import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupWriter;
import io.quorate.log.StoppedLog;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.snapshot.SnapshotFile;
import io.quorate.spi.LogOutline;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiFunction;

/** Finds the snapshots of a stopped server that are still of use. Safe for use by any thread. */
public final class SnapshotRescue {
  private final NodeId self;
  private final StoppedLog logs;
  private final SortedMap<GroupId, List<SnapshotFile>> files;

  public SnapshotRescue(NodeId self, StoppedLog logs, Path snapshots) throws IOException {
    this.self = self;
    this.logs = logs;
    this.files = SnapshotFile.in(snapshots);
  }

  /** Copies the newest intact snapshot of a group into a backup. */
  public Backup backup(GroupId group, Path target) throws IOException {
    BackupWriter.requireNew(target);
    RecoveredLog log = logs.log(group).orElseThrow();
    if (log.configuration().member(self).isWitness()) {
      throw new IOException(self + " is a witness, and has no state. Back up another server");
    }
    for (SnapshotFile file : files.getOrDefault(group, List.of())) {
      StoredSnapshot snapshot = file.verify();
      if (snapshot != null && StoredSessions.isLight(file.read(snapshot, 0).toByteArray())) {
        // An older copy would pass for the state, but can lack any number of commands.
        throw new IOException("the state of " + self + " is in its database, which only the"
            + " application can copy. Start the server, and back it up with --without-quorum");
      }
      // A server that was a witness then has written a snapshot without a state.
      if (snapshot != null
          && isValid(snapshot.metadata(), log)
          && !snapshot.metadata().configuration().member(self).isWitness()) {
        Backup backup = Backup.of(group, snapshot);
        BackupWriter.write(target, backup, offset -> file.read(snapshot, offset));
        return backup;
      }
    }
    throw new IOException(
        self + " has no intact snapshot, and only the application can compute the state"
            + " from the log. Start the server, and back it up with --without-quorum");
  }

  private static boolean isValid(SnapshotMetadata snapshot, RecoveredLog log) {
    return log.hardState().fork().contains(snapshot) && !log.contradicts(snapshot);
  }

  /** Sets aside the damaged snapshots that the server can do without. */
  public <T> T repair(BiFunction<List<Path>, List<Path>, T> result) throws IOException {
    List<SnapshotFile> spare = new ArrayList<>();
    List<Path> needed = new ArrayList<>();
    for (Map.Entry<GroupId, List<SnapshotFile>> group : files.entrySet()) {
      RecoveredLog log = logs.log(group.getKey()).orElse(null);
      boolean canStart = log != null && log.base().lastIncluded().index() == 0;
      List<SnapshotFile> damaged = new ArrayList<>();
      for (SnapshotFile file : group.getValue()) {
        StoredSnapshot snapshot = file.verify();
        if (snapshot == null) {
          damaged.add(file);
        } else {
          canStart |= log != null
              && isValid(snapshot.metadata(), log)
              && isReached(snapshot.metadata().lastIncluded(), log);
        }
      }
      if (canStart) {
        spare.addAll(damaged);
      } else {
        damaged.forEach(file -> needed.add(file.path()));
      }
    }
    List<Path> setAside = new ArrayList<>();
    for (SnapshotFile file : spare) {
      setAside.add(file.setAside());
    }
    return result.apply(setAside, needed);
  }

  /** Returns whether the log continues after this entry. */
  private static boolean isReached(EntryId last, RecoveredLog log) {
    return last.index() >= log.base().lastIncluded().index()
        && last.index() <= log.lastIndex()
        && LogOutline.termAt(log, last.index()) == last.term();
  }
}
