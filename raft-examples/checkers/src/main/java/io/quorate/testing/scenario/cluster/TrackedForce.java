// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.ForceRequest;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import java.util.List;

/** A request to force a configuration on a running node. */
record TrackedForce(EntryId last, List<NodeId> voters) implements ForceRequest {
  @Override
  public List<NodeId> running() {
    return List.of();
  }
}
