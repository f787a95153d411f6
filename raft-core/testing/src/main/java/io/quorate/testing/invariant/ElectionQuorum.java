// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A leader has the votes of a quorum (dissertation §3.4). Each vote comes from the disk with which
 * the voter became a member. A voter with another disk may have forgotten an earlier vote
 * (§11.7.2).
 */
public final class ElectionQuorum {
  /** Tells which disk makes a server a member. */
  @FunctionalInterface
  public interface Disks {
    /** Returns whether the configuration names this disk as the disk of the member. */
    boolean isOn(ClusterConfiguration configuration, NodeId member, long diskId);
  }

  /** A vote. A server that has lost its disk can vote a second time in the same term. */
  private record Vote(NodeId voter, long diskId) {}

  /** Votes that a candidate has got in a term. */
  private record Campaign(long term, List<Vote> votes) {}

  private final Map<NodeId, Campaign> campaigns = new HashMap<>();

  /** Records the answer that a candidate has received. */
  public void received(RequestVoteResponse response) {
    Campaign campaign = campaigns.get(response.to());
    if (campaign == null || campaign.term < response.term()) {
      campaign = new Campaign(response.term(), new ArrayList<>());
      campaigns.put(response.to(), campaign);
    }
    if (response.granted() && campaign.term == response.term()) {
      campaign.votes.add(new Vote(response.from(), response.diskId()));
    }
  }

  /** Forgets the campaign of a server that has lost its disk, and may begin with a lower term. */
  public void wiped(NodeId server) {
    campaigns.remove(server);
  }

  /** Checks the votes of a server that has become the leader of this term. */
  public void elected(
      NodeId leader, long disk, long term, ClusterConfiguration configuration, Disks disks) {
    Campaign campaign = campaigns.get(leader);
    List<Vote> votes =
        new ArrayList<>(campaign == null || campaign.term != term ? List.of() : campaign.votes);
    votes.add(new Vote(leader, disk));
    if (!CommittedIsDurable.isQuorum(
        configuration,
        node -> votes.stream()
            .anyMatch(
                vote -> vote.voter.equals(node) && disks.isOn(configuration, node, vote.diskId)))) {
      throw new InvariantViolation(
          Property.ELECTION_SAFETY,
          leader + " leads term " + term + " of " + configuration + " with the votes of "
              + votes.stream().map(Vote::voter).distinct().sorted().toList()
              + ", which are no quorum of members with their original disks");
    }
  }
}
