// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.core.api.ForceRequest;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.runtime.request.PendingRequest;
import java.util.List;

/** An operator's request to force a configuration on this server. */
public final class PendingForce extends PendingRequest<ClusterConfiguration>
    implements ForceRequest {
  private final EntryId last;
  private final List<NodeId> voters;
  private final List<NodeId> running;

  public PendingForce(
      EntryId last, List<NodeId> voters, List<NodeId> running, long madeAt, long deadline) {
    super(madeAt, deadline);
    this.last = last;
    this.voters = List.copyOf(voters);
    this.running = List.copyOf(running);
  }

  @Override
  public EntryId last() {
    return last;
  }

  @Override
  public List<NodeId> voters() {
    return voters;
  }

  @Override
  public List<NodeId> running() {
    return running;
  }

  @Override
  protected RaftException timeout() {
    return new OutcomeUnknownException(
        voters + " are the only members now, but have not elected a leader yet");
  }

  @Override
  public RaftException stopped(String reason) {
    return new OutcomeUnknownException(
        voters + " may be the only members now, but the server has stopped: " + reason);
  }
}
