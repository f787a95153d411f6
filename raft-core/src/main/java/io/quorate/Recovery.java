// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.backup.Backup;
import io.quorate.backup.BackupReader;
import io.quorate.directory.DirectoryCheck;
import io.quorate.directory.ServerDirectory;
import io.quorate.log.StoppedLog;
import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.UnknownFormatException;
import io.quorate.model.internal.ForkPoint;
import io.quorate.repair.DamagedLogTruncation;
import io.quorate.repair.TokenFloor;
import io.quorate.runtime.feature.Extensions;
import io.quorate.runtime.start.BackupRestore;
import io.quorate.runtime.start.StateImport;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.SnapshotStore;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.LongConsumer;

/**
 * Disaster recovery for a stopped server. An operator needs these repairs if the quorum or the
 * whole cluster is permanently lost, or if one command stops the server after every start.
 * {@link #importState} brings existing data into a new cluster.
 */
public final class Recovery {
  private static final SafeLogger LOG = SafeLogger.of(Recovery.class);

  private Recovery() {}

  /**
   * Forces a configuration on the log of one server, after a permanent quorum loss. The given
   * voters become the only members of the cluster.
   *
   * <p><b>Dangerous:</b> acknowledged writes are lost if the log of this server does not contain
   * them.
   *
   * <ol>
   *   <li>Stop all servers that you can still reach.
   *   <li>Choose the server whose last entry has the latest term. If there are several, choose the
   *       one with the longest log.
   *   <li>Call this method for that server only. Name only voters that still have their disks.
   *   <li>Start that server, and then the other voters as they are.
   * </ol>
   *
   * <p>If the list of voters was wrong, stop the server and call this method again.
   *
   * <p>The forced configuration begins a {@link Fork} of the log. The voters follow the fork after
   * they have heard no leader for an election timeout. Servers that you did not name may still run
   * somewhere, but they and the voters ignore each other. Empty their disks before you add them
   * again.
   *
   * @param storage log of the stopped server; this method does not close it
   * @param self id of the server with this log
   * @param voters servers that remain, including {@code self}
   * @return the configuration that takes effect when the server starts
   * @throws IllegalArgumentException if {@code voters} does not contain {@code self}, or if the
   *     voters can elect a leader without force
   * @throws IllegalStateException if the storage is empty
   * @throws IOException if the storage fails, or if the log needs a later release
   */
  public static ClusterConfiguration forceConfiguration(
      LogStorage storage, NodeId self, Collection<NodeId> voters) throws IOException {
    return forceConfiguration(storage, GroupId.FIRST, self, voters);
  }

  /**
   * Forces a configuration on one group of a {@link RaftServer}. Call this method for each group
   * that has lost its quorum. For each group, choose the server anew.
   *
   * @see #forceConfiguration(LogStorage, NodeId, Collection)
   */
  public static ClusterConfiguration forceConfiguration(
      LogStorage storage, GroupId group, NodeId self, Collection<NodeId> voters)
      throws IOException {
    RecoveredLog log = storage
        .recover(group)
        .orElseThrow(() -> new IllegalStateException("the storage of " + self + " has no log of "
            + group + ", but of the groups " + storage.groups()));
    Extensions.requireKnownFacts(group, storage.facts(group));
    HardState old = log.hardState();
    EntryId last = new EntryId(log.lastIndex(), LogOutline.termAt(log, log.lastIndex()));
    boolean corrects = ForkPoint.isCorrectable(old.fork(), last, old.term(), old.votedFor());
    long truncateFrom = corrects ? last.index() : 0;
    log = LogOutline.after(log, new LogWrite(group, null, null, truncateFrom, List.of()));
    ForkPoint point = pointAt(log, self, corrects);
    String objection = point.objectionTo(voters, List.of());
    if (objection != null) {
      throw new IllegalArgumentException(objection);
    }
    for (NodeId voter : voters) {
      if (!log.configuration().isMember(voter)) {
        LOG.warn(
            "{}: {} is not a member of [{}], but becomes a voter",
            self,
            voter,
            log.configuration());
      }
    }
    ClusterConfiguration forced = point.force(voters);
    Fork fork = point.fork(new SecureRandom());
    LOG.warn(
        "{}/{}: forcing the configuration [{}] at {}, in place of [{}]. Writes that only other"
            + " servers have are lost. Empty the disks of all servers that are not named before you"
            + " add them again",
        self,
        group,
        forced,
        fork.entry(),
        log.configuration());
    storage.write(List.of(new LogWrite(
        group,
        corrects ? old : old.following(fork),
        null,
        truncateFrom,
        List.of(new LogEntry(
            fork.entry().index(),
            fork.entry().term(),
            old.entryTime(),
            EntryKind.CONFIGURATION,
            forced.toBytes())))));
    return forced;
  }

  /**
   * Forces a configuration on one group in the data directory of a stopped server.
   *
   * @param dataDirectory see {@link RaftNode.Builder#dataDirectory}
   * @throws IOException also if the server runs, or if this is no data directory
   * @see #forceConfiguration(LogStorage, NodeId, Collection)
   */
  public static ClusterConfiguration forceConfiguration(
      Path dataDirectory, GroupId group, Collection<NodeId> voters) throws IOException {
    NodeId self = ServerDirectory.owner(dataDirectory);
    try (LogStorage storage = ServerDirectory.openLog(dataDirectory, self)) {
      return forceConfiguration(storage, group, self, voters);
    }
  }

  /**
   * Makes the fencing tokens of a group continue above a value of your choice. Call this method
   * after {@link #forceConfiguration} or {@link #restore}, before the server starts. A corrected
   * list of voters keeps the value.
   *
   * <p>The tokens also continue above the server's clock, in milliseconds since 1970. So you need
   * this method only if that clock is behind, or if a clock was ahead at an earlier repair.
   *
   * @param storage log of the stopped server; this method does not close it
   * @param token highest token that any other system has seen, at most 2<sup>52</sup>
   * @throws IllegalArgumentException if the token is out of range
   * @throws IllegalStateException if the log is not that of a repair that has just been made
   * @throws IOException if the storage fails, or if the log needs a later release
   * @see Leadership#fence
   */
  public static void continueTokensAfter(LogStorage storage, GroupId group, long token)
      throws IOException {
    TokenFloor.write(storage, group, token);
  }

  /**
   * Makes the fencing tokens continue above a value, in the data directory of a stopped server.
   *
   * @param dataDirectory see {@link RaftNode.Builder#dataDirectory}
   * @throws IOException also if the server runs, or if this is no data directory
   * @see #continueTokensAfter(LogStorage, GroupId, long)
   */
  public static void continueTokensAfter(Path dataDirectory, GroupId group, long token)
      throws IOException {
    NodeId self = ServerDirectory.owner(dataDirectory);
    try (LogStorage storage = ServerDirectory.openLog(dataDirectory, self)) {
      continueTokensAfter(storage, group, token);
    }
  }

  private static ForkPoint pointAt(RecoveredLog log, NodeId self, boolean corrects) {
    HardState hardState = log.hardState();
    long term = LogOutline.termAt(log, log.lastIndex());
    return new ForkPoint(
        self,
        hardState.diskId(),
        hardState.fork(),
        corrects,
        new EntryId(log.lastIndex(), term),
        log.configuration(),
        corrects || hardState.term() - term < Message.MAX_TERM_STEP);
  }

  /**
   * Marks one command as failed on this server. Use this if the server stops each time it applies
   * the command, with an {@code Error} or an {@code IOException}. The library cannot know whether
   * such an exception comes from the command or from a broken server.
   *
   * <p>After the start of the server, the cluster decides about the command, as after every failed
   * command. If a majority stops at the same command, stop all servers and call this method on each
   * of them.
   *
   * <p><b>Dangerous:</b> the index of a command that was applied can lose an acknowledged write.
   * Until the server starts, another call replaces the index.
   *
   * @param storage log of the stopped server; this method does not close it
   * @param index index of the command, which the stop reason of the server names
   * @throws IllegalArgumentException if the log contains no command at this index
   * @throws IllegalStateException if the storage is empty
   * @throws IOException if the storage fails, or if the log needs a later release
   */
  public static void skip(LogStorage storage, long index) throws IOException {
    skip(storage, GroupId.FIRST, index);
  }

  /**
   * Marks one command of a group of a {@link RaftServer} as failed.
   *
   * @see #skip(LogStorage, long)
   */
  public static void skip(LogStorage storage, GroupId group, long index) throws IOException {
    RecoveredLog log = storage
        .recover(group)
        .orElseThrow(() -> new IllegalStateException(
            "the storage has no log of " + group + ", but of the groups " + storage.groups()));
    Extensions.requireKnownFacts(group, storage.facts(group));
    LogOutline.requireEntries(group, log, index, index);
    LogEntry entry = storage.entries(group, index, index, 1).get(0);
    if (!entry.kind().isCommand()) {
      throw new IllegalArgumentException(
          "the entry at index " + index + " is not a command, but has the kind " + entry.kind());
    }
    LOG.warn("the command at {} counts as failed on this server from now on", entry.id());
    HardState old = log.hardState();
    HardState skipping = old.failingOn(index);
    storage.write(List.of(new LogWrite(group, skipping, null, 0, List.of())));
  }

  /**
   * Marks one command as failed in the data directory of a stopped server.
   *
   * @param dataDirectory see {@link RaftNode.Builder#dataDirectory}
   * @throws IOException also if the server runs, or if this is no data directory
   * @see #skip(LogStorage, long)
   */
  public static void skip(Path dataDirectory, GroupId group, long index) throws IOException {
    NodeId self = ServerDirectory.owner(dataDirectory);
    try (LogStorage storage = ServerDirectory.openLog(dataDirectory, self)) {
      skip(storage, group, index);
    }
  }

  /**
   * Truncates the corrupt log of a stopped server before the damage. Use this only if the other
   * servers have no quorum and no intact log.
   *
   * <p><b>Dangerous:</b> the entries after the damage are lost, unless other servers have them. The
   * server then counts as one that has lost its disk. To make it a cluster of its own, call
   * {@link #forceConfiguration(Path, GroupId, Collection)} afterwards, for each group.
   *
   * <p>The damaged log stays in the directory {@code log.damaged}.
   *
   * @param dataDirectory see {@link RaftNode.Builder#dataDirectory}
   * @return index of the last entry that remains, for each group
   * @throws IllegalStateException if the log is not damaged
   * @throws IOException if the server runs, if another release wrote the log, or if there is no
   *     space for a copy of the log
   */
  public static SortedMap<GroupId, Long> cutLog(Path dataDirectory) throws IOException {
    NodeId self = ServerDirectory.owner(dataDirectory);
    try (StoppedLog log = StoppedLog.open(ServerDirectory.log(dataDirectory))) {
      if (log.verify().isEmpty()) {
        throw new IllegalStateException(
            "the log of " + self + " is not damaged, so nothing was changed");
      }
    } catch (IOException e) {
      if (UnknownFormatException.isCauseOf(e)) {
        throw e;
      }
      // If the reason is not damage either, the next step fails for the same reason.
      LOG.info("{}: cutting the log, because it cannot be used: {}", self, e.getMessage());
    }
    SortedMap<GroupId, Long> ends = DamagedLogTruncation.run(dataDirectory);
    LOG.warn("{}: the log now ends at {}. The entries after that are lost", self, ends);
    return ends;
  }

  /**
   * Writes a backup of a state machine that your application has filled, without a running server.
   * {@link #restore(Path, Path, NodeId, Map)} then begins a cluster with that state.
   *
   * <p>This method takes one snapshot and streams it into the file, on the calling thread. It logs
   * its progress. It neither changes nor closes the source, and never calls
   * {@link DurableStateMachine#position}. The new cluster begins with the source's
   * {@link StateMachine#version}, and its indexes begin again at 1.
   *
   * <p>A failure leaves no file. A killed process may leave one whose name ends with {@code .part},
   * which you can delete.
   *
   * @param source state machine that no node uses, and whose snapshots the servers can restore. A
   *     database must have committed its rows, because this method ends no batch.
   * @param file new file in an existing directory
   * @return the description of the backup
   * @throws IllegalArgumentException if the source has no snapshots, or if it is no
   *     {@link DurableStateMachine} and {@link StateMachine#lastApplied} is above 1
   * @throws IOException if the file exists or cannot be written, or if the thread is interrupted
   */
  public static Backup importState(StateMachine<?, ?> source, Path file) throws IOException {
    return importState(source, file, GroupId.FIRST, bytes -> {});
  }

  /**
   * Writes a backup for one group of a {@link RaftServer}, and reports the progress; see
   * {@link #importState(StateMachine, Path)}.
   *
   * @param group group that gets the state; {@link GroupId#FIRST} for a lone {@link RaftNode}
   * @param progress gets the number of bytes written so far, at least once for each MiB. If it
   *     throws, the import ends with an {@code IOException}.
   */
  public static Backup importState(
      StateMachine<?, ?> source, Path file, GroupId group, LongConsumer progress)
      throws IOException {
    return new StateImport(source, group, file, progress).run(System.currentTimeMillis());
  }

  /**
   * Restores a backup into a new cluster. Call this method for the first of the seeds by name only:
   *
   * <ol>
   *   <li>Stop all servers of the old cluster that still run.
   *   <li>Call this method for the first seed, with its empty data directory.
   *   <li>Start all seeds as always. The others must have empty directories. They receive the state
   *       from the first one.
   * </ol>
   *
   * <p>Servers of the old cluster cannot take part in the new one. If you back up several groups of
   * a {@link RaftServer}, call this method for each backup, with the same directory.
   *
   * @param file file that {@code RaftClient.backup} or {@link #importState} has written
   * @param dataDirectory directory for {@link RaftNode.Builder#dataDirectory}, created if it does
   *     not exist
   * @param self id of the server with this directory
   * @param seeds servers of the new cluster and their addresses, as in
   *     {@link RaftNode.Builder#seeds}
   * @return the description of the backup
   * @throws IllegalArgumentException if {@code self} is not the first of the seeds
   * @throws IllegalStateException if the directory contains data of the same group
   * @throws IOException if the backup is damaged, or if the directory cannot be used
   */
  public static Backup restore(
      Path file, Path dataDirectory, NodeId self, Map<NodeId, String> seeds) throws IOException {
    BackupRestore.requireFirst(self, seeds);
    new DirectoryCheck(dataDirectory).beforeRestore(self);
    try (BackupReader reader = BackupReader.open(file);
        LogStorage log = ServerDirectory.openLog(dataDirectory, self);
        SnapshotStore snapshots =
            FileSnapshotStore.open(ServerDirectory.snapshots(dataDirectory))) {
      new BackupRestore(log, snapshots, self, seeds, new SecureRandom())
          .run(reader, System.currentTimeMillis(), /* keepsIndex= */ false);
      return reader.backup();
    }
  }

  /**
   * Restores a backup into a new cluster, for servers without a data directory; see
   * {@link #restore(Path, Path, NodeId, Map)}.
   *
   * @param log empty storage of the first seed; this method does not close it
   * @param snapshots empty store of the first seed; this method does not close it
   */
  public static Backup restore(
      Path file, LogStorage log, SnapshotStore snapshots, NodeId self, Map<NodeId, String> seeds)
      throws IOException {
    BackupRestore.requireFirst(self, seeds);
    try (BackupReader reader = BackupReader.open(file)) {
      new BackupRestore(log, snapshots, self, seeds, new SecureRandom())
          .run(reader, System.currentTimeMillis(), /* keepsIndex= */ false);
      return reader.backup();
    }
  }
}
