// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.RaftListener;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import org.jspecify.annotations.Nullable;

/** A listener that can misbehave. */
final class MisbehavingListener implements RaftListener {
  private final MisbehaviourTrigger trap;

  MisbehavingListener(MisbehaviourTrigger trap) {
    this.trap = trap;
  }

  @Override
  public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
    trap.pass(UserCode.LISTENER);
  }

  @Override
  public void onSteppedDown(long term, String reason) {
    trap.pass(UserCode.LISTENER);
  }

  @Override
  public void onConfiguration(ClusterConfiguration configuration) {
    trap.pass(UserCode.LISTENER);
  }

  @Override
  public void onConfigurationCommitted(ClusterConfiguration configuration, long index) {
    trap.pass(UserCode.LISTENER);
  }

  @Override
  public void onSnapshot(SnapshotMetadata snapshot) {
    trap.pass(UserCode.LISTENER);
  }
}
