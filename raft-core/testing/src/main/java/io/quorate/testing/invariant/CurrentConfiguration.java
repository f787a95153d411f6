// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.HashMap;
import java.util.Map;

/**
 * A server uses the newest configuration in its log, committed or not, until it removes that entry
 * again (dissertation §4.1). A server campaigns only if it is a voter in this configuration or in
 * the newest committed one (§4.2.2). All but the newest are committed (§4.1).
 */
public final class CurrentConfiguration {
  private record Equal(ClusterConfiguration used, ClusterConfiguration logged) {}

  /** The last equal pair of each server. Comparing it again is cheap, because it is the same. */
  private final Map<NodeId, Equal> compared = new HashMap<>();

  /** Checks the status of a server against the log in its memory. */
  public void observed(CoreStatus status, LogImage log) {
    if (status.role() == RaftRole.STOPPED) {
      return; // The server has dropped the entries that it had not yet written.
    }
    if (status.configurationIndex() != log.configurationIndex()
        || !areEqual(status.self(), status.configuration(), log.configuration())) {
      throw new InvariantViolation(
          Property.ONE_CHANGE,
          status.self() + " uses " + status.configuration() + " of index "
              + status.configurationIndex() + ", but its log has " + log.configuration()
              + " of index " + log.configurationIndex());
    }
    boolean campaigns =
        status.role() == RaftRole.PRE_CANDIDATE || status.role() == RaftRole.CANDIDATE;
    long committed = Math.max(status.commitIndex(), log.configurationIndex() - 1);
    if (campaigns
        && !log.configuration().isVoter(status.self())
        && !log.configurationAt(committed).isVoter(status.self())) {
      throw new InvariantViolation(
          Property.ONE_CHANGE,
          status.self() + " campaigns, but is no voter of " + status.configuration());
    }
  }

  private boolean areEqual(NodeId server, ClusterConfiguration used, ClusterConfiguration logged) {
    Equal pair = new Equal(used, logged);
    return pair.equals(compared.put(server, pair)) || used.equals(logged);
  }
}
