// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.StateDifference;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a core at one moment, for the status, traces and tests.
 *
 * @param log log that the server follows
 * @param votedFor vote of the server in {@code term}
 * @param leader known leader, or null
 * @param base entry after which the log begins
 * @param last last entry of the log
 * @param durableIndex index up to which the log is on disk
 * @param configurationIndex index of the entry that contains the configuration, or 0 for the first
 *     one
 * @param snapshot last entry of the newest snapshot, or {@link EntryId#NONE}
 * @param removed whether the cluster is known to have removed the server
 * @param lostDisk whether the server uses another disk than the one on which it became a member
 * @param diskFull whether the disk of the server has no room for further commands
 * @param stalledIndex index of the entry that the state machine does not finish, or 0. The state
 *     machine hangs, or the outcome of a failed command is open.
 * @param progress the leader's view of each other member, sorted by name
 * @param stopReason reason why the server has stopped, or null
 */
public record CoreStatus(
    LogId log,
    NodeId self,
    RaftRole role,
    long term,
    @Nullable NodeId votedFor,
    @Nullable NodeId leader,
    EntryId base,
    EntryId last,
    long durableIndex,
    long commitIndex,
    long lastApplied,
    ClusterConfiguration configuration,
    long configurationIndex,
    EntryId snapshot,
    boolean removed,
    boolean lostDisk,
    boolean diskFull,
    long stalledIndex,
    List<FollowerStatus> progress,
    @Nullable String stopReason) {

  /**
   * A leader's view of another member.
   *
   * @param state {@code probe}, {@code replicate} or {@code snapshot}
   * @param paused whether the follower must answer before it receives more entries
   * @param lostDisk whether the follower uses another disk than the one on which it became a member
   * @param diskFull whether the disk of the follower has no room for further commands
   * @param difference entries since which the follower's state differs from the leader's, or null
   * @param heardAt time of the newest answer, or time at which replication began. It is
   *     {@link Long#MAX_VALUE} while the group is quiescent, so that the follower counts as heard.
   */
  public record FollowerStatus(
      NodeId id,
      String state,
      long matchIndex,
      long nextIndex,
      boolean paused,
      boolean lostDisk,
      boolean diskFull,
      @Nullable StateDifference difference,
      long heardAt) {}

  /** Returns whether this server leads the log of a message in the term of the message. */
  public boolean isLeaderFor(Message message) {
    return role == RaftRole.LEADER && term == message.term() && log.equals(message.log());
  }

  /** Returns the servers whose disks are known to be full. Only a leader knows those of others. */
  public List<NodeId> fullDisks() {
    return Stream.concat(
            diskFull ? Stream.of(self) : Stream.empty(),
            progress.stream().filter(FollowerStatus::diskFull).map(FollowerStatus::id))
        .toList();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%s %s t%d vote=%s leader=%s log %d..%s durable %d commit %d applied %d [%s]%s%s",
        self,
        role.name().toLowerCase(Locale.ROOT),
        term,
        votedFor == null ? "none" : votedFor,
        leader == null ? "none" : leader,
        base.index() + 1,
        last,
        durableIndex,
        commitIndex,
        lastApplied,
        configuration
            + (removed ? " removed" : "")
            + (lostDisk ? " lostDisk" : "")
            + (diskFull ? " diskFull" : "")
            + (stalledIndex == 0 ? "" : " stalled at " + stalledIndex),
        progress.isEmpty() ? "" : " " + progress,
        stopReason == null ? "" : " stopped: " + stopReason);
  }
}
