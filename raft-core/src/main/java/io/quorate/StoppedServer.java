// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.backup.Backup;
import io.quorate.directory.DirectoryCheck;
import io.quorate.directory.ServerDirectory;
import io.quorate.log.StoppedLog;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.Internal;
import io.quorate.model.NodeId;
import io.quorate.model.UnknownFormatException;
import io.quorate.repair.SnapshotRescue;
import io.quorate.snapshot.StoppedSnapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a stopped server, for tools that look at it. Changes no file. The server
 * cannot start until this object is closed. {@link Recovery} repairs a stopped server.
 */
public final class StoppedServer implements AutoCloseable {
  private final NodeId id;
  private final StoppedLog log;
  private final StoppedSnapshots snapshots;
  private final Path directory;
  private final @Nullable IOException damage;
  private @Nullable SnapshotRescue rescue;

  private StoppedServer(
      Path directory,
      @Nullable IOException damage,
      NodeId id,
      StoppedLog log,
      StoppedSnapshots snapshots) {
    this.directory = directory;
    this.damage = damage;
    this.id = id;
    this.log = log;
    this.snapshots = snapshots;
  }

  /**
   * Opens a data directory; see {@link RaftNode.Builder#dataDirectory}.
   *
   * @throws IOException if the server runs, if this is no data directory, or if the newest part of
   *     the log is damaged; the message says which
   */
  public static StoppedServer open(Path dataDirectory) throws IOException {
    NodeId id = ServerDirectory.owner(dataDirectory);
    new DirectoryCheck(dataDirectory).requireSnapshots();
    return with(dataDirectory, id, StoppedLog.open(ServerDirectory.log(dataDirectory)), null);
  }

  /**
   * Opens a data directory whose log may be damaged; see {@link StoppedLog#openUntilDamage}.
   *
   * @hidden
   */
  @Internal
  public static StoppedServer openUntilDamage(Path dataDirectory) throws IOException {
    NodeId id = ServerDirectory.owner(dataDirectory);
    new DirectoryCheck(dataDirectory).requireSnapshots();
    StoppedLog log;
    IOException damage = null;
    try {
      log = StoppedLog.open(ServerDirectory.log(dataDirectory));
    } catch (IOException e) {
      if (UnknownFormatException.isCauseOf(e)) {
        throw e;
      }
      damage = e;
      try {
        log = StoppedLog.openUntilDamage(ServerDirectory.log(dataDirectory));
      } catch (IOException again) {
        e.addSuppressed(again);
        throw e;
      }
    }
    return with(dataDirectory, id, log, damage);
  }

  private static StoppedServer with(
      Path dataDirectory, NodeId id, StoppedLog log, @Nullable IOException damage)
      throws IOException {
    try {
      return new StoppedServer(
          dataDirectory,
          damage,
          id,
          log,
          StoppedSnapshots.open(ServerDirectory.snapshots(dataDirectory)));
    } catch (IOException | RuntimeException e) {
      try (log) {
        throw e;
      }
    }
  }

  /** Returns the id of the server. */
  public NodeId id() {
    return id;
  }

  /** Returns the logs of all groups. */
  public StoppedLog log() {
    return log;
  }

  /** Returns the snapshots of all groups. */
  public StoppedSnapshots snapshots() {
    return snapshots;
  }

  /**
   * Reads all files and checks their checksums. Returns what is damaged. Each message names the
   * file and the place. For the log, it also names the group and the index. A snapshot that a log
   * needs counts as damaged if it is missing. The result also has the files of other releases; see
   * {@link UnknownFormatException#isCauseOf}.
   */
  public List<IOException> verify() {
    List<IOException> damage = new ArrayList<>(log.verify());
    List<IOException> ofSnapshots = snapshots.verify();
    // A snapshot that cannot be read counts as missing, and is reported only once.
    damage.addAll(ofSnapshots.isEmpty() ? missingSnapshots() : ofSnapshots);
    return damage;
  }

  /**
   * Throws the damage before which {@link #openUntilDamage} has ended the log, if there is any.
   *
   * @hidden
   */
  @Internal
  public void requireWholeLog() throws IOException {
    if (damage != null) {
      throw new IOException(
          "the log goes on after this, but cannot be read: " + damage.getMessage(), damage);
    }
  }

  /**
   * Copies the newest intact snapshot of a group into a new backup.
   *
   * @hidden
   */
  @Internal
  public Backup backup(GroupId group, Path file) throws IOException {
    return rescue().backup(group, file);
  }

  /**
   * The damaged snapshots of a server.
   *
   * @param setAside new names of the files that the server can do without
   * @param needed files without which a group cannot start
   * @hidden
   */
  @Internal
  public record SnapshotRepair(List<Path> setAside, List<Path> needed) {}

  /**
   * Renames each damaged snapshot of a data directory, if the log reaches back to an intact one.
   *
   * @hidden
   */
  @Internal
  public static SnapshotRepair repairSnapshots(Path dataDirectory) throws IOException {
    try (StoppedServer server = open(dataDirectory)) {
      // The older entries are needed again.
      List<IOException> ofLog = server.log.verify();
      if (!ofLog.isEmpty()) {
        throw ofLog.get(0);
      }
      return server.rescue().repair(SnapshotRepair::new);
    }
  }

  private synchronized SnapshotRescue rescue() throws IOException {
    if (rescue == null) {
      rescue = new SnapshotRescue(id, log, ServerDirectory.snapshots(directory));
    }
    return rescue;
  }

  private List<IOException> missingSnapshots() {
    List<IOException> missing = new ArrayList<>();
    for (GroupId group : log.groups()) {
      EntryId base = log.log(group).orElseThrow().base().lastIncluded();
      long newest =
          snapshots.newest(group).map(one -> one.lastIncluded().index()).orElse(0L);
      if (newest < base.index()) {
        missing.add(new IOException("group " + group.value() + ": the log begins after " + base
            + ", but the snapshot of the entries up to there is missing"));
      }
    }
    return missing;
  }

  @Override
  public void close() throws IOException {
    try (log) {
      snapshots.close();
    }
  }
}
