// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.quorum;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** The votes in an election or a pre-election. Only the first answer of each voter counts. */
public final class VoteTally {
  private final List<NodeId> granted = new ArrayList<>();
  private final List<NodeId> refused = new ArrayList<>();

  public void count(NodeId voter, boolean grants) {
    if (!contains(voter)) {
      (grants ? granted : refused).add(voter);
    }
  }

  public boolean contains(NodeId voter) {
    return granted.contains(voter) || refused.contains(voter);
  }

  /** Returns the state of the election. Only answers of voters in this configuration count. */
  public Quorum.Vote outcome(ClusterConfiguration configuration) {
    return Quorum.vote(configuration, granted::contains, refused::contains);
  }
}
