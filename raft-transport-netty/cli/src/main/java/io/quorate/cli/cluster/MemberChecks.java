// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.RaftStatus;
import io.quorate.cli.console.UsageException;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;

/** The checks of typed ids and addresses, which the cluster would accept without a word. */
final class MemberChecks {
  private MemberChecks() {}

  /** Refuses an id that is no member. A server that knows no members proves nothing. */
  static void requireMember(RaftStatus best, NodeId id) {
    ClusterConfiguration members = best.configuration();
    if (!members.isEmpty() && !members.isMember(id)) {
      throw new UsageException(id + " is no member, so nothing was changed. The members are "
          + members.members()
          + (best.configurationIndex() > best.commitIndex()
              ? ", but that is not committed yet: stop no server before \"quorate status\" shows a leader"
              : ""));
    }
  }

  /**
   * Refuses a new server with the id of a voter elsewhere, or with the address of another member.
   *
   * @param leaving member that may have the address
   */
  static void requireFree(ClusterConfiguration members, NodeId id, String address, NodeId leaving) {
    if (members.isVoter(id)
        && !members.member(id).address().isEmpty()
        && !isAt(members, id, address)) {
      throw new UsageException(
          id + " is a member already, at " + members.member(id).address()
              + ". Choose another id, or correct its address with \"quorate member address\"");
    }
    for (NodeId other : members.members()) {
      if (!other.equals(id) && !other.equals(leaving) && isAt(members, other, address)) {
        throw new UsageException(address + " is the address of the member " + other
            + ". Choose another address, or first correct that of " + other);
      }
    }
  }

  /** Returns whether the members look as they do after this server was added. */
  static boolean votesAt(ClusterConfiguration members, NodeId id, String address) {
    return members.isVoter(id) && isAt(members, id, address);
  }

  static boolean isAt(ClusterConfiguration members, NodeId id, String address) {
    return members.member(id).address().equalsIgnoreCase(address);
  }
}
