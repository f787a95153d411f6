// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.RaftListener;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDifference;
import org.jspecify.annotations.Nullable;

/** An event that an operator of a node may want to know. */
public sealed interface NodeEvent {
  /** Calls the listener's method for this event. */
  void tell(RaftListener listener);

  /** The role, the term or the known leader changed. */
  record RoleChanged(RaftRole role, long term, @Nullable NodeId leader) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onRole(role, term, leader);
    }
  }

  /** The node stopped leading this term. */
  record SteppedDown(long term, String reason) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onSteppedDown(term, reason);
    }
  }

  /** Another configuration took effect. */
  record ConfigurationChanged(ClusterConfiguration configuration) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onConfiguration(configuration);
    }
  }

  /** The configuration in this entry is committed. */
  record ConfigurationCommitted(ClusterConfiguration configuration, long index)
      implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onConfigurationCommitted(configuration, index);
    }
  }

  /** A snapshot of the node's own state machine is durable. */
  record SnapshotTaken(SnapshotMetadata snapshot, long bytes) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onSnapshot(snapshot);
    }
  }

  /**
   * The state machine makes no progress. A leader transfers its leadership to the successor, if
   * there is one.
   */
  record ApplyStalled(long index, @Nullable NodeId successor) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onApplyStalled(index);
    }
  }

  /** The node is no longer a member of the cluster. */
  record Removed() implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onRemoved();
    }
  }

  /** A member has lost its disk and no longer counts. The member may be this node. */
  record DiskLost(NodeId member) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onDiskLost(member);
    }
  }

  /** The state of a follower differs from the state of this leader. */
  record StateDiffers(NodeId follower, StateDifference difference) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onStateDiffers(follower, difference);
    }
  }

  /**
   * The node has compared its state after a start with the stored digests.
   *
   * @param equal number of replayed entries that lead to the same state as before
   * @param replayed number of entries that the node had applied before and applies again
   */
  record ReplayCompared(long equal, long replayed) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {}
  }

  /** The node stopped because it cannot continue. */
  record Failed(String reason) implements NodeEvent {
    @Override
    public void tell(RaftListener listener) {
      listener.onFailure(reason);
    }
  }
}
