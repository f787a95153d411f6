// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * How far a leader has come with a membership change.
 *
 * @param lastIndex end of the leader's log
 * @param newVoters servers that wait for their votes; empty once the change cannot be cancelled
 */
public record ChangeProgress(
    MembershipChange change, long term, long lastIndex, List<NewVoter> newVoters) {
  /**
   * A server that catches up.
   *
   * @param snapshotBytes size of the snapshot that it receives, or 0
   */
  public record NewVoter(NodeId id, long matchIndex, long receivedBytes, long snapshotBytes) {}
}
