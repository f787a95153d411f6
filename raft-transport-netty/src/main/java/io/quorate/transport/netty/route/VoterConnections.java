// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.RaftStatus;
import io.quorate.client.ClientAddress;
import io.quorate.client.GroupIdentity;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.ClientLink;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The connections on which the voters of a group have named its identity. An address can come to
 * lead to another server, but an unbroken connection cannot. So if a majority of the voters name
 * another identity on these connections, the group has been created again. Confined to the event
 * loop.
 */
final class VoterConnections {
  /**
   * Time for which a connection that has named another identity waits for the other voters. It is
   * below the margin of {@link DnsCache}.
   */
  private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final class Voter {
    final ClientLink link;
    final long connection;
    boolean hasChanged;
    long changedAt;

    Voter(ClientLink link) {
      this.link = link;
      this.connection = link.connectionNumber();
    }

    boolean isUnbroken() {
      return link.isConnected() && link.connectionNumber() == connection;
    }
  }

  private final Map<NodeId, Voter> voters = new HashMap<>();
  private ClusterConfiguration configuration = ClusterConfiguration.EMPTY;
  private long configurationIndex;

  /** Notes a status that has just arrived on this link with the client's identity. */
  void onStatus(ClientLink link, RaftStatus status) {
    // A lagging server may know fewer voters. A leader's index falls after a forced configuration.
    if (status.configurationIndex() >= configurationIndex
        || status.self().equals(status.leader())) {
      configuration = status.configuration();
      configurationIndex = status.configurationIndex();
    }
    Voter known = voters.get(status.self());
    if (known == null || !known.isUnbroken() || known.hasChanged) {
      voters.put(status.self(), new Voter(link));
    }
    voters.keySet().removeIf(id -> !configuration.isVoter(id));
  }

  /** Notes that this link has just named another identity. Returns its voter, or null. */
  @Nullable
  NodeId onOtherIdentity(ClientLink link, long now) {
    for (Map.Entry<NodeId, Voter> entry : voters.entrySet()) {
      Voter voter = entry.getValue();
      if (voter.link.equals(link) && voter.isUnbroken()) {
        voter.changedAt = voter.hasChanged ? voter.changedAt : now;
        voter.hasChanged = true;
        return entry.getKey();
      }
    }
    return null;
  }

  /** Returns the identity that a majority of the voters have named, or null. */
  @Nullable
  GroupIdentity agreedIn(Map<NodeId, GroupIdentity> named) {
    return named.values().stream()
        .filter(identity -> holdsForMajority(id -> identity.equals(named.get(id))))
        .findAny()
        .orElse(null);
  }

  /** Returns whether this link can still help to show that the group has been created again. */
  boolean needs(ClientLink link, long now) {
    return reachesMajority()
        && voters.values().stream()
            .filter(voter -> voter.link.equals(link) && voter.isUnbroken())
            .anyMatch(voter -> !voter.hasChanged || now - voter.changedAt < KEEP_NANOS);
  }

  boolean hasAnyChanged() {
    return voters.values().stream().anyMatch(voter -> voter.hasChanged && voter.isUnbroken());
  }

  List<ClientLink> links() {
    return voters.values().stream()
        .filter(Voter::isUnbroken)
        .map(voter -> voter.link)
        .toList();
  }

  /** Returns the number of voters, or 0 if no status has named them. */
  int count() {
    return configuration.allVoters().size();
  }

  /** Returns whether a voter has this id or this address. */
  boolean hasVoter(String id, NodeAddress address) {
    List<NodeId> all = configuration.allVoters();
    return all.stream().map(NodeId::toString).anyMatch(id::equals) || isAddressOfAny(all, address);
  }

  /** Asks one address after the other for its status, until a majority of voters is connected. */
  void connect(Iterator<NodeAddress> addresses, ClientServers servers, Prober prober) {
    while (addresses.hasNext() && !reachesMajority() && !servers.isClosed()) {
      NodeAddress address = addresses.next();
      if (!isAddressOfAny(configuration.learners(), address)
          && links().stream().noneMatch(link -> link.address().equals(address))) {
        prober.probe(servers.link(address), status -> connect(addresses, servers, prober));
        return;
      }
    }
  }

  private boolean isAddressOfAny(Collection<NodeId> members, NodeAddress address) {
    return members.stream()
        .map(id -> ClientAddress.of(configuration.member(id)))
        .anyMatch(address.toString()::equalsIgnoreCase);
  }

  private boolean reachesMajority() {
    return holdsForMajority(id -> {
      Voter voter = voters.get(id);
      return voter != null && voter.isUnbroken();
    });
  }

  private boolean holdsForMajority(Predicate<NodeId> condition) {
    Predicate<List<NodeId>> holds = ids -> ids.stream().filter(condition).count() > ids.size() / 2;
    return holds.test(configuration.voters())
        && (!configuration.isJoint() || holds.test(configuration.outgoingVoters()));
  }
}
