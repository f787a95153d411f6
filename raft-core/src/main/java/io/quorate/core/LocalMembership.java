// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.log.RaftLog;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;

/**
 * What a configuration says about this server. Each batch needs these facts several times, and
 * would otherwise search the members for them.
 *
 * @param isMissing whether the configuration has members, and this server is not among them
 * @param wasMember whether the configuration before it has this server, with its present disk
 * @param hasLostDisk whether the configuration names another disk for this server
 * @param higherPriorities number of voters that have a higher priority than this server
 */
record LocalMembership(
    boolean isVoter,
    boolean isMissing,
    boolean wasMember,
    boolean hasLostDisk,
    int higherPriorities) {
  static LocalMembership in(RaftLog log, NodeId self, long diskId) {
    ClusterConfiguration configuration = log.configuration();
    ClusterConfiguration before = log.configurationAt(log.configurationIndex() - 1);
    int own = configuration.member(self).priority();
    int higher = 0;
    for (NodeId voter : configuration.voters()) {
      higher += configuration.member(voter).priority() > own ? 1 : 0;
    }
    return new LocalMembership(
        configuration.isVoter(self),
        !configuration.isEmpty() && !configuration.isMember(self),
        before.isMember(self) && before.acceptsDisk(self, diskId),
        !configuration.acceptsDisk(self, diskId),
        higher);
  }
}
