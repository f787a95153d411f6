// SPDX-License-Identifier: Apache-2.0
package io.quorate.repair;

import io.quorate.core.log.FailedCommandList;
import io.quorate.directory.ServerDirectory;
import io.quorate.log.SegmentLog;
import io.quorate.log.StoppedLog;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.DiskOrigin;
import io.quorate.runtime.feature.Extensions;
import io.quorate.snapshot.StoppedSnapshots;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.StorageDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Ends the damaged log of a stopped server before the damage. Copies everything that can be read
 * into a new log, and keeps the damaged one.
 *
 * <p>Nobody knows what the server has lost: entries of any group, or votes. So the new log has a
 * new disk id, and the server counts as one that has lost its disk. Its vote counts again when a
 * leader has sent it the missing entries, or when an operator forces a configuration.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
public final class DamagedLogTruncation {
  private static final long PART_BYTES = 4 << 20;

  private final StoppedLog damaged;
  private final StoppedSnapshots snapshots;
  private final LogStorage whole;
  private final long diskId;

  private DamagedLogTruncation(
      StoppedLog damaged, StoppedSnapshots snapshots, LogStorage whole, long diskId) {
    this.damaged = damaged;
    this.snapshots = snapshots;
    this.whole = whole;
    this.diskId = diskId;
  }

  /** Cuts the log in a data directory. Returns the index of the last entry of each group. */
  public static SortedMap<GroupId, Long> run(Path dataDirectory) throws IOException {
    Path log = ServerDirectory.log(dataDirectory);
    Path draft = unused(ServerDirectory.newLog(dataDirectory));
    Path kept = unused(ServerDirectory.damagedLog(dataDirectory));
    SortedMap<GroupId, Long> ends = new TreeMap<>();
    long drawn = new SecureRandom().nextLong(DiskOrigin.MIN_DRAWN, Long.MAX_VALUE);
    try (StoppedLog damaged = StoppedLog.openUntilDamage(log);
        StoppedSnapshots snapshots =
            StoppedSnapshots.open(ServerDirectory.snapshots(dataDirectory))) {
      for (GroupId group : damaged.groups()) {
        Extensions.requireKnownFacts(group, damaged.facts(group));
      }
      SortedSet<GroupId> groups = new TreeSet<>(damaged.groups());
      groups.addAll(snapshots.groups());
      if (groups.isEmpty()) {
        throw new IOException("no entry and no snapshot in " + dataDirectory + " is readable, so"
            + " nothing was changed. Use another server, or restore a backup");
      }
      try (LogStorage whole = SegmentLog.open(draft)) {
        DamagedLogTruncation cut =
            new DamagedLogTruncation(damaged, snapshots, whole, DiskOrigin.SEEDS.diskId(drawn));
        for (GroupId group : groups) {
          ends.put(group, cut.copy(group));
        }
      }
    }
    Files.move(log, kept);
    Files.move(draft, log);
    StorageDirectory.sync(dataDirectory);
    return ends;
  }

  private static Path unused(Path directory) throws IOException {
    if (Files.exists(directory)) {
      throw new IOException(directory + " exists already: move it away or delete it first");
    }
    return directory;
  }

  /** Copies the log of a group up to the damage. Returns the index of the last entry. */
  private long copy(GroupId group) throws IOException {
    RecoveredLog log = damaged
        .log(group)
        .map(found -> afterSnapshot(group, found))
        .orElseGet(() -> ofSnapshot(group));
    whole.write(List.of(LogWrite.base(group, log.base())));
    long last = log.base().lastIncluded().index();
    while (last < log.lastIndex()) {
      List<LogEntry> entries = readable(group, last + 1, log.lastIndex());
      if (entries.isEmpty()) {
        break;
      }
      whole.write(List.of(new LogWrite(group, null, null, 0, entries)));
      last += entries.size();
    }
    EntryId end = new EntryId(last, LogOutline.termAt(whole.recover(group).orElseThrow(), last));
    HardState state =
        log.hardState().leavingOut(FailedCommandList.whole(log)).withoutEntriesAfter(end, diskId);
    whole.writeWithFacts(
        List.of(new LogWrite(group, state, null, 0, List.of())),
        Map.of(group, damaged.facts(group)));
    return last;
  }

  /** Returns the log of a group of which only a snapshot is left. */
  private RecoveredLog ofSnapshot(GroupId group) {
    SnapshotMetadata newest = snapshots.newest(group).orElseThrow();
    EntryId last = newest.lastIncluded();
    ClusterNumber cluster = newest.configuration().cluster();
    HardState state = new HardState(
        last.term(),
        null,
        last.index(),
        diskId,
        0,
        0,
        List.of(),
        cluster,
        Fork.NONE,
        newest.time());
    return new RecoveredLog(state, newest.at(0), last.index(), List.of(), List.of());
  }

  /** Returns the log after the newest snapshot, because the entries before it are not needed. */
  private RecoveredLog afterSnapshot(GroupId group, RecoveredLog log) {
    SnapshotMetadata newest = snapshots.newest(group).orElse(log.base());
    boolean isNewer = newest.lastIncluded().index() > log.base().lastIncluded().index()
        && log.hardState().fork().contains(newest);
    return isNewer ? LogOutline.after(log, LogWrite.base(group, newest.at(0))) : log;
  }

  /** Returns the next entries, or an empty list if the first one is damaged. */
  private List<LogEntry> readable(GroupId group, long from, long through) {
    try {
      return damaged.entries(group, from, through, PART_BYTES);
    } catch (IOException _) {
      try {
        return damaged.entries(group, from, from, PART_BYTES);
      } catch (IOException damage) {
        return List.of();
      }
    }
  }
}
