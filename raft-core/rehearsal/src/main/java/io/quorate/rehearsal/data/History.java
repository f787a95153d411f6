// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import static java.util.Objects.requireNonNull;

import io.quorate.backup.Backup;
import io.quorate.backup.BackupReader;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Place;
import io.quorate.runtime.durable.AppliedPositions;
import io.quorate.session.KeyedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A first state, and the log that follows it, if there is one. */
public final class History {
  private final GroupId group;
  private final ReplayStart origin;
  private final @Nullable GroupLog log;
  private final @Nullable ReplayStart newest;
  private final @Nullable SyntheticSuffix suffix;

  private History(
      GroupId group, ReplayStart origin, @Nullable GroupLog log, @Nullable ReplayStart newest) {
    this(group, origin, log, newest, null);
  }

  private History(
      GroupId group,
      ReplayStart origin,
      @Nullable GroupLog log,
      @Nullable ReplayStart newest,
      @Nullable SyntheticSuffix suffix) {
    this.suffix = suffix;
    this.group = group;
    this.origin = origin;
    this.log = log;
    this.newest = newest;
  }

  /** Begins with the oldest state that the log continues, to replay as much as possible. */
  public static History of(Source source, @Nullable GroupId group, Path scratch)
      throws IOException {
    GroupLog log = GroupLog.open(source, group);
    SnapshotMetadata base = log.log().base();
    List<Source.Snapshot> later = new ArrayList<>(log.snapshots());
    ReplayStart origin = base.lastIncluded().index() == 0 ? ReplayStart.empty(base) : null;
    boolean hasLight = false;
    while (origin == null && !later.isEmpty()) {
      Source.Snapshot snapshot = later.remove(0);
      long index = snapshot.metadata().lastIncluded().index();
      // In a copy of a running server, the snapshots can be ahead of the log.
      if (log.continues(snapshot.metadata()) || index > log.log().lastIndex()) {
        origin = ReplayStart.copy(snapshot, scratch);
        hasLight |= origin == null;
      }
    }
    if (origin == null) {
      throw new IOException("the log begins after entry " + base.lastIncluded() + ", and "
          + (hasLight
              ? "its snapshots have no state, because that is in a database"
              : "there is no intact snapshot that it continues")
          + ". Take a backup, copy the directory some time later, and rehearse with both");
    }
    ReplayStart newest =
        later.isEmpty() && origin.state() != null ? origin : copyLast(later, scratch);
    return new History(log.group(), origin, log.continues(origin.metadata()) ? log : null, newest);
  }

  private static @Nullable ReplayStart copyLast(List<Source.Snapshot> snapshots, Path scratch)
      throws IOException {
    return snapshots.isEmpty() ? null : ReplayStart.copy(snapshots.getLast(), scratch);
  }

  /** Begins with a backup, and continues with the log of the source if there is one. */
  public static History ofBackup(
      Path file, @Nullable Source source, @Nullable GroupId group, Path scratch)
      throws IOException {
    try (BackupReader reader = BackupReader.open(file)) {
      Backup backup = reader.backup();
      if (group != null && !group.equals(backup.group())) {
        throw new IllegalArgumentException(file + " is a backup of group "
            + backup.group().value() + ", not of group " + group.value());
      }
      GroupLog log = source == null ? null : GroupLog.open(source, backup.group());
      if (log != null) {
        log.requireContinues(backup);
      }
      ReplayStart origin = ReplayStart.copy(
          new Source.Snapshot(backup.snapshot().metadata(), reader::copyTo), scratch);
      if (origin == null) {
        throw new IOException("cannot use the backup " + file + ": it has no state");
      }
      ReplayStart newest = log == null ? null : copyLast(log.snapshots(), scratch);
      return new History(backup.group(), origin, log, newest);
    }
  }

  /** Returns this history with another end, to which no stored snapshot belongs. */
  public History with(SyntheticSuffix end) {
    return new History(group, origin, log, null, end);
  }

  public long group() {
    return group.value();
  }

  /** Returns the identity of the cluster, as a state machine gets it. */
  public String cluster() {
    return AppliedPositions.identity(
        group, log == null ? ClusterNumber.UNKNOWN : log.log().configuration().cluster());
  }

  /** Returns the place of the first state. */
  public Place start() {
    return origin.place();
  }

  /** Returns the first state, or null if it is empty. */
  public @Nullable StateFile firstState() {
    return origin.state();
  }

  /** Returns the snapshot with which the server would start, if it follows the first state. */
  public @Nullable StateFile newestState() {
    return newest == null || (origin.state() != null && newestIndex() <= start().index())
        ? null
        : newest.state();
  }

  /**
   * Returns the index of the snapshot with which the server would start, or 0 if it has no state.
   */
  public long newestIndex() {
    return newest == null ? 0 : newest.metadata().lastIncluded().index();
  }

  /** Returns the time of the {@link #newestState}, in milliseconds since 1970. */
  public long newestTime() {
    return requireNonNull(newest).metadata().time();
  }

  /** Returns the version of the commands at the end. */
  public int version() {
    return log == null ? start().version() : log.log().configuration().version();
  }

  /** Returns the last index that a release with this version can reach. */
  public long lastIndexOf(int version) {
    return log == null ? start().index() : log.lastIndexOf(version);
  }

  /** Returns the index up to which the server is known to have applied the log. */
  public long appliedIndex() {
    long applied = log == null ? 0 : log.log().hardState().appliedIndex();
    return suffix == null ? applied : Math.min(applied, suffix.rise());
  }

  /** Returns the indexes of the commands in the log that count as failed, the newest first. */
  public List<Long> failedIndexes() {
    return log == null
        ? List.of()
        : log.failedCommands().stream()
            .filter(index -> index > log.log().base().lastIncluded().index())
            .filter(index -> index <= log.log().lastIndex())
            .sorted(Comparator.reverseOrder())
            .toList();
  }

  /**
   * Returns the commands in about the first MiB of a range, also duplicates and failed ones. They
   * have the version of the end.
   */
  public List<LoggedCommand> commandsIn(long from, long through) throws IOException {
    return log == null || from > through
        ? List.of()
        : log.entries(from, through).stream()
            .filter(entry -> entry.kind().isCommand())
            .map(entry -> new LoggedCommand(
                new Place(entry.index(), entry.term(), version(), Bytes.EMPTY),
                entry.time(),
                KeyedCommand.commandIn(entry)))
            .toList();
  }

  /** Returns the commands from the beginning. */
  public CommandStream commands() {
    return new CommandStream(origin, log, suffix);
  }
}
