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
  private final MisbehaviourTrigger trigger;

  MisbehavingListener(MisbehaviourTrigger trigger) {
    this.trigger = trigger;
  }

  @Override
  public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
    trigger.pass(UserCode.LISTENER);
  }

  @Override
  public void onSteppedDown(long term, String reason) {
    trigger.pass(UserCode.LISTENER);
  }

  @Override
  public void onConfiguration(ClusterConfiguration configuration) {
    trigger.pass(UserCode.LISTENER);
  }

  @Override
  public void onConfigurationCommitted(ClusterConfiguration configuration, long index) {
    trigger.pass(UserCode.LISTENER);
  }

  @Override
  public void onSnapshot(SnapshotMetadata snapshot) {
    trigger.pass(UserCode.LISTENER);
  }
}
