// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.quorum;

import io.quorate.model.NodeId;
import java.util.List;

/**
 * The ring in which the voters take turns to succeed a leader (E31). A turn replaces the random
 * part of the first election timeout, so only the speed of a failover depends on it.
 *
 * @param rotation a number that all voters agree on, and that differs between groups and terms
 */
public record Succession(NodeId leader, long rotation) {
  /** Returns a voter's turn, from 0. Fibonacci hashing spreads the groups over the voters. */
  public int turnOf(NodeId voter, List<NodeId> voters) {
    int gap = voters.indexOf(leader);
    int place = voters.indexOf(voter) - (gap >= 0 && gap < voters.indexOf(voter) ? 1 : 0);
    int size = Math.max(1, voters.size() - (gap >= 0 ? 1 : 0));
    long hash = (rotation * 0x9E3779B97F4A7C15L) >>> 32;
    return Math.floorMod(place - ((hash * size) >>> 32), size);
  }

  /** Returns the length of a turn. All turns fit in the shortest wait for a preferred voter. */
  public static long length(List<NodeId> voters, long electionTimeout, long heartbeat) {
    return Math.min(heartbeat, electionTimeout / 4 / Math.max(1, voters.size()));
  }
}
