// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.netty.util.NetUtil;
import io.quorate.client.ClientAddress;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.settings.AddressChecks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The IP addresses at which the servers see each other. A client uses one only while the name of
 * that member fails, because the JVM's DNS cache still has its former address.
 */
final class FallbackAddresses {
  private static final int MAX_HOSTS = 4096;

  /** The members that clients and servers find by the same name. */
  private final Map<NodeAddress, NodeId> named = new HashMap<>();

  private final Map<NodeId, String> hosts = new HashMap<>();

  /** The detours in use, by the addresses that they replace. */
  private final Map<NodeAddress, NodeAddress> open = new HashMap<>();

  void onMembers(ClusterConfiguration configuration) {
    named.clear();
    for (NodeId id : configuration.members()) {
      String ofServers = configuration.member(id).address();
      String ofClients = ClientAddress.of(configuration.member(id));
      if (AddressChecks.isValid(ofClients) && AddressChecks.isValid(ofServers)) {
        NodeAddress address = NodeAddress.of(ofClients);
        if (isName(address) && address.host().equals(NodeAddress.of(ofServers).host())) {
          named.put(address, id);
        }
      }
    }
    open.keySet().retainAll(named.keySet());
  }

  boolean hasNames() {
    return !named.isEmpty();
  }

  /** Notes what a server has told, and returns the addresses of the members that have moved. */
  List<NodeAddress> onHosts(Map<NodeId, String> told) {
    List<NodeAddress> moved = new ArrayList<>();
    named.forEach((address, id) -> {
      String former = hosts.get(id);
      if (former != null && !former.equals(told.getOrDefault(id, former))) {
        moved.add(address);
      }
    });
    if (hosts.size() > MAX_HOSTS) {
      hosts.keySet().retainAll(named.values());
    }
    hosts.putAll(told);
    return moved;
  }

  /** Returns a detour for this address that is not in use yet, or null. */
  @Nullable
  NodeAddress untried(NodeAddress address) {
    String host = hosts.get(named.get(address));
    NodeAddress detour = host == null ? null : new NodeAddress(host, address.port());
    return detour == null || detour.equals(open.get(address)) ? null : detour;
  }

  /** Uses a detour if the right member has answered there. Returns whether it has. */
  boolean open(NodeAddress address, NodeAddress detour, NodeId answered) {
    boolean isRight = answered.equals(named.get(address));
    if (isRight) {
      open.put(address, detour);
    }
    return isRight;
  }

  boolean isOpen(NodeAddress address) {
    return open.containsKey(address);
  }

  /** Ends the detour of an address at which its member has answered. Returns whether it had one. */
  boolean close(NodeAddress address, NodeId answered) {
    return answered.equals(named.get(address)) && open.remove(address) != null;
  }

  /** Returns an address, preceded by its detour. */
  Stream<NodeAddress> waysTo(NodeAddress address) {
    NodeAddress detour = open.get(address);
    return detour == null ? Stream.of(address) : Stream.of(detour, address);
  }

  /** Returns whether the host is a name that can get another IP address. */
  private static boolean isName(NodeAddress address) {
    return NetUtil.createByteArrayFromIpAddressString(address.host()) == null
        && !address.host().equalsIgnoreCase("localhost");
  }
}
