// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.StateDifference;
import io.quorate.text.Printable;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The state of a server at one moment. The text form is one line, for logs and operators.
 *
 * @param self id of this server
 * @param role present role of this server
 * @param term current term
 * @param leader leader that this server knows, or null
 * @param firstIndex index of the first entry in the log
 * @param lastIndex index of the last entry in the log
 * @param commitIndex index up to which the log is known to be committed
 * @param lastApplied index up to which the state machine has applied the log. On a witness, this is
 *     the index of the newest snapshot.
 * @param configuration present members, as far as this server knows. They may not be committed yet;
 *     see {@link #configurationCommitted}.
 * @param configurationIndex index of the entry with this configuration. The first one of a cluster
 *     has the index 1 after {@code seeds}, and 0 after {@code bootstrap}. Quorate also appends
 *     configurations by itself, so the index can rise while the members stay the same.
 * @param snapshotIndex index of the last entry in the newest snapshot, 0 if there is none
 * @param removed whether this server was removed from the cluster. Shut it down, or add it again.
 * @param lostDisk whether this server has lost the disk on which it became a member. It does not
 *     count until you remove it and add it again.
 * @param diskFull whether the disk of this server has no room for further commands, or files of its
 *     log are gone. {@link Health#findings} says which.
 * @param stalledIndex index of the entry on which the state machine is stuck, 0 if there is none.
 *     Either the entry has taken longer than {@link RaftConfig.Builder#maxApplyStall}, or the
 *     command failed and the cluster has not yet decided its outcome.
 * @param followers all other members, as the leader sees them; empty on other servers
 * @param stopReason reason why this server has stopped, or null while it runs
 */
public record RaftStatus(
    NodeId self,
    RaftRole role,
    long term,
    @Nullable NodeId leader,
    long firstIndex,
    long lastIndex,
    long commitIndex,
    long lastApplied,
    ClusterConfiguration configuration,
    long configurationIndex,
    long snapshotIndex,
    boolean removed,
    boolean lostDisk,
    boolean diskFull,
    long stalledIndex,
    List<Follower> followers,
    @Nullable String stopReason) {

  /**
   * Returns whether this server knows that {@link #configuration} is committed. Otherwise
   * {@link RaftNode#committedConfiguration} has the last one that is.
   */
  public boolean configurationCommitted() {
    return !configuration.isEmpty() && configurationIndex <= commitIndex;
  }

  /**
   * A follower or learner, as the leader sees it.
   *
   * @param id id of the follower
   * @param state {@code replicate} while the leader pipelines entries, {@code probe} while it looks
   *     for the last common entry, {@code snapshot} while it sends a snapshot
   * @param matchIndex index up to which the follower has stored the leader's log
   * @param lostDisk whether the follower has lost the disk on which it became a member
   * @param diskFull whether the disk of the follower has no room for further commands, or files of
   *     its log are gone
   * @param difference entries since which the state of the follower differs from that of the
   *     leader, or null; see {@link StateMachine#digest}
   * @param silentFor time since its last answer. A running follower answers each heartbeat.
   */
  public record Follower(
      NodeId id,
      String state,
      long matchIndex,
      boolean lostDisk,
      boolean diskFull,
      @Nullable StateDifference difference,
      Duration silentFor) {

    @Override
    public String toString() {
      return id + "@" + matchIndex + (state.equals("replicate") ? "" : "(" + state + ")")
          + (lostDisk ? "(lost its disk)" : "")
          + (diskFull ? "(disk full or files gone)" : "")
          + (difference == null ? "" : "(STATE DIFFERS since " + difference + ")")
          + (silentFor.toSeconds() < 1 ? "" : "(silent for " + silentFor.toSeconds() + " s)");
    }
  }

  @Override
  public String toString() {
    return self
        + " "
        + role.name().toLowerCase(Locale.ROOT)
        + " t"
        + term
        + " leader="
        + (leader == null ? "none" : leader)
        + " log "
        + firstIndex
        + ".."
        + lastIndex
        + " commit "
        + commitIndex
        + " applied "
        + lastApplied
        + " "
        + configuration
        + (snapshotIndex == 0 ? "" : " snapshot " + snapshotIndex)
        + (removed ? " REMOVED" : "")
        + (lostDisk ? " LOST ITS DISK: remove it and add it again" : "")
        + (diskFull ? " DISK FULL OR FILES GONE" : "")
        + (stalledIndex == 0 ? "" : " STALLED AT ENTRY " + stalledIndex)
        + (followers.isEmpty() ? "" : " followers " + followers)
        + (stopReason == null ? "" : " stopped: " + Printable.line(stopReason));
  }
}
