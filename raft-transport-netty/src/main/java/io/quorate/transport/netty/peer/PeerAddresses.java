// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.settings.AddressChecks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the other servers.
 *
 * <p>The members of all groups are peers. As long as this server does not know the members of one
 * of its groups, or has no group, the servers that the application has given are peers too.
 *
 * <p>Groups can name different addresses for the same member, because each group changes its
 * configuration separately. So this class counts the groups for each address. Then a change of one
 * group costs the same, however many groups there are.
 *
 * <p>Not safe for use by several threads.
 */
public final class PeerAddresses {
  private static final SafeLogger LOG = SafeLogger.of(PeerAddresses.class);

  private final NodeId self;
  private Map<NodeId, NodeAddress> given;

  /** Number of groups for each member and address. The addresses begin with the oldest one. */
  private final Map<NodeId, Map<String, Integer>> stated = new HashMap<>();

  private int groups;

  /** Number of groups whose members are unknown. */
  private int waitingGroups;

  /** Creates the addresses of a server without groups. */
  public PeerAddresses(NodeId self, Map<NodeId, NodeAddress> given) {
    this.self = self;
    this.given = Map.copyOf(given);
  }

  /** Returns the addresses from the application. */
  public Map<NodeId, NodeAddress> given() {
    return given;
  }

  /**
   * Replaces the addresses from the application. Returns the servers whose addresses may have
   * changed.
   *
   * @throws IllegalArgumentException if an address has port 0
   */
  public Set<NodeId> give(Map<NodeId, NodeAddress> others) {
    others.values().forEach(AddressChecks::reachable);
    Set<NodeId> changed = new HashSet<>(given.keySet());
    changed.addAll(others.keySet());
    given = Map.copyOf(others);
    return changed;
  }

  /**
   * Replaces the configuration of one group. Returns the servers whose addresses may have changed.
   *
   * @param former configuration until now, or null if the group is new
   * @param present configuration from now on, or null if this server leaves the group
   */
  public Set<NodeId> replace(
      @Nullable ClusterConfiguration former, @Nullable ClusterConfiguration present) {
    boolean usedGiven = usesGiven();
    groups += count(present != null) - count(former != null);
    waitingGroups +=
        count(present != null && present.isEmpty()) - count(former != null && former.isEmpty());
    Set<NodeId> changed = new HashSet<>(usedGiven == usesGiven() ? Set.of() : given.keySet());
    Set<NodeId> affected = new HashSet<>();
    affected.addAll(present == null ? List.of() : present.members());
    affected.addAll(former == null ? List.of() : former.members());
    for (NodeId node : affected) {
      // The new address comes first, so that a member of one group remains a peer.
      String next = address(present, node);
      String previous = address(former, node);
      boolean isNew = next != null && add(node, next);
      boolean isLast = previous != null && remove(node, previous);
      if (isNew || isLast) {
        changed.add(node);
      }
    }
    return changed;
  }

  private static int count(boolean condition) {
    return condition ? 1 : 0;
  }

  /** Returns the address of a member, or null if the server is no member. */
  private static @Nullable String address(
      @Nullable ClusterConfiguration configuration, NodeId node) {
    return configuration == null || !configuration.isMember(node)
        ? null
        : configuration.member(node).address();
  }

  /** Counts a group with this address. Returns whether it is the first one. */
  private boolean add(NodeId node, String address) {
    return stated.computeIfAbsent(node, _ -> new LinkedHashMap<>()).merge(address, 1, Integer::sum)
        == 1;
  }

  /** Stops counting a group with this address. Returns whether it was the last one. */
  private boolean remove(NodeId node, String address) {
    Map<String, Integer> counts = stated.get(node);
    if (counts == null || counts.merge(address, -1, Integer::sum) > 0) {
      return false;
    }
    counts.remove(address);
    if (counts.isEmpty()) {
      stated.remove(node);
    }
    return true;
  }

  private boolean usesGiven() {
    return groups == 0 || waitingGroups > 0;
  }

  /**
   * Returns the addresses of a peer. The first one counts. The peer may answer at the others if it
   * has moved. Returns an empty list if the server is not a peer, or if its address is unknown.
   */
  public List<NodeAddress> of(NodeId node) {
    Map<String, Integer> counts = stated.get(node);
    if (node.equals(self) || (counts == null && !usesGiven())) {
      return List.of();
    }
    Set<NodeAddress> addresses = new LinkedHashSet<>();
    for (String address : counts == null ? Set.<String>of() : counts.keySet()) {
      NodeAddress parsed = address.isEmpty() ? null : parsed(node, address);
      if (parsed != null) {
        addresses.add(parsed);
      }
    }
    NodeAddress fromApplication = given.get(node);
    if (fromApplication != null) {
      addresses.add(fromApplication);
    }
    return List.copyOf(addresses);
  }

  /** Returns the first address of each peer. */
  public Map<NodeId, NodeAddress> peers() {
    Set<NodeId> nodes = new HashSet<>(stated.keySet());
    nodes.addAll(given.keySet());
    Map<NodeId, NodeAddress> peers = new TreeMap<>();
    for (NodeId node : nodes) {
      of(node).stream().findFirst().ifPresent(address -> peers.put(node, address));
    }
    return Map.copyOf(peers);
  }

  private @Nullable NodeAddress parsed(NodeId node, String stated) {
    try {
      return AddressChecks.reachable(NodeAddress.of(stated));
    } catch (IllegalArgumentException e) {
      // Every server has this configuration, so an exception would stop them all. The next change
      // of the configuration can correct the address.
      LOG.warn(
          "{}: the configuration's address of {} is of no use: {}", self, node, e.getMessage());
      return null;
    }
  }
}
