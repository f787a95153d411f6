// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.Collection;
import java.util.List;

/**
 * A server's statement that it has run a group under another identity than the present one. A wrong
 * address can lead to another cluster, but no server there has had the client's identity.
 *
 * @param voters the voters in the last configuration that the server had under that identity
 * @param outgoingVoters the other half of that configuration, if it was joint
 */
public record FormerMembership(
    GroupIdentity identity, NodeId server, List<NodeId> voters, List<NodeId> outgoingVoters) {
  public FormerMembership {
    voters = List.copyOf(voters);
    outgoingVoters = List.copyOf(outgoingVoters);
  }

  /**
   * Returns whether these servers were a quorum of the old group, which then cannot go on. That
   * must hold in the configuration of each, because some may have missed the group's move to other
   * servers.
   */
  public static boolean isQuorum(Collection<FormerMembership> statements) {
    List<NodeId> servers = statements.stream().map(FormerMembership::server).toList();
    return !servers.isEmpty()
        && statements.stream()
            .allMatch(each -> isMajority(servers, each.voters)
                && (each.outgoingVoters.isEmpty() || isMajority(servers, each.outgoingVoters)));
  }

  private static boolean isMajority(List<NodeId> servers, List<NodeId> voters) {
    return voters.stream().filter(servers::contains).count() > voters.size() / 2;
  }

  Bytes toBytes() {
    WireWriter out = new WireWriter().putSized(identity.bytes()).putNode(server);
    return out.putList(voters, out::putNode)
        .putList(outgoingVoters, out::putNode)
        .toBytes();
  }

  static FormerMembership fromBytes(Bytes bytes) {
    WireReader in = new WireReader(bytes, "a former membership");
    return new FormerMembership(
        new GroupIdentity(in.getSized()),
        in.getNode(),
        in.getList(in::getNode),
        in.getList(in::getNode));
  }
}
