// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDifference;
import org.jspecify.annotations.Nullable;

/**
 * Callbacks for the events of a server. The events arrive in the order in which they happened.
 *
 * <p>One thread calls all listeners, and the protocol does not wait for it. Exceptions are logged.
 *
 * <p>A listener must not wait for a future of the node. The same thread completes the futures of
 * membership changes, transfers, snapshots and failed requests, so the wait would never end.
 */
public interface RaftListener {
  /**
   * Called when the role of this server, its term, or the leader that it knows has changed.
   *
   * @param leader leader of the term, or null if this server does not know it
   */
  default void onRole(RaftRole role, long term, @Nullable NodeId leader) {}

  /** Called when this server has stepped down as the leader, for this reason. */
  default void onSteppedDown(long term, String reason) {}

  /**
   * Called when a membership change or another new configuration takes effect, which may be before
   * it is committed. A change of leader can undo it until {@link #onConfigurationCommitted}.
   */
  default void onConfiguration(ClusterConfiguration configuration) {}

  /**
   * Called when this server learns that a configuration is committed, so that no change of leader
   * can undo it. The state machine may not have reached its entry yet.
   *
   * <p>The first call after a start has the newest configuration that the server then knows to be
   * committed, which can be older than the last one before the restart. Each later one follows in
   * the order of the log, also joint ones and those that only change an attribute. A server that
   * receives a snapshot skips the configurations that the snapshot has replaced, and a removed
   * server may get only {@link #onRemoved}.
   *
   * @param index index of the entry with the configuration
   */
  default void onConfigurationCommitted(ClusterConfiguration configuration, long index) {}

  /** Called when this server has taken a snapshot and written it to disk. */
  default void onSnapshot(SnapshotMetadata snapshot) {}

  /**
   * Called when the state machine has worked on this entry for longer than
   * {@link RaftConfig.Builder#maxApplyStall}. If this server leads and another server has applied
   * more, this server then transfers its leadership.
   */
  default void onApplyStalled(long index) {}

  /**
   * Called when this server was removed from the cluster. Close the node.
   *
   * <p>The time of the call depends on the server:
   *
   * <ul>
   *   <li>If it was the leader, it learns of its removal when the removal is committed.
   *   <li>If it has received the entry that removes it, it learns of its removal after one to two
   *       election timeouts.
   *   <li>If it has only an earlier part of the log, or does not know whether its removal is
   *       committed, it learns of its removal when its last leader or a majority of the voters
   *       confirms it.
   *   <li>If it was a partitioned voter, it learns of its removal when a majority answers its
   *       pre-vote.
   *   <li>If it was partitioned, without election timers, it learns of its removal at its next
   *       request, if the leader is the same.
   *   <li>A partitioned learner with election timers never learns of it, and reports
   *       {@code no-leader}.
   * </ul>
   */
  default void onRemoved() {}

  /**
   * Called when a member has lost its disk, and with it its earlier votes and acknowledgements. The
   * member does not count. If it was started with {@link RaftNode.Builder#seeds}, it soon gets its
   * place back. Otherwise, remove it and add it again.
   *
   * @param member member without its disk: this server, or on the leader any member
   */
  default void onDiskLost(NodeId member) {}

  /**
   * Called on the leader when the state of a follower differs from its own; see
   * {@link StateMachine#digest}.
   *
   * @param difference entries among which is one that the two servers have applied differently
   */
  default void onStateDiffers(NodeId follower, StateDifference difference) {}

  /** Called when this server has stopped because of a failure. All its requests have failed. */
  default void onFailure(String reason) {}
}
