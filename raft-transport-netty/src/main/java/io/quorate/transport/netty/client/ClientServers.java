// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.settings.AddressChecks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The servers that a client knows: those that the application has given, and the members that they
 * have named. The client prefers the leader. Confined to the event loop.
 */
final class ClientServers {
  /** Time for which the client does not prefer a server that has failed. It doubles each time. */
  private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Failures of a server without a success between them. */
  private record Failures(int count, long last) {
    boolean isOver() {
      return System.nanoTime() - last > AVOID_NANOS << Math.min(count - 1, 6);
    }
  }

  private final List<NodeAddress> given;
  private final Function<NodeAddress, ClientLink> connect;
  private final Map<NodeAddress, ClientLink> links = new HashMap<>();
  private final Map<NodeAddress, Failures> failures = new HashMap<>();

  /** Addresses at which servers have answered, by their ids. */
  private final Map<NodeId, NodeAddress> found = new HashMap<>();

  private List<NodeAddress> known;
  private int current;

  ClientServers(List<NodeAddress> given, Function<NodeAddress, ClientLink> connect) {
    this.given = List.copyOf(given);
    this.connect = connect;
    this.known = this.given;
  }

  /** Returns the address of the server that gets the next request. */
  NodeAddress current() {
    return known.get(current);
  }

  /**
   * Returns the address for a request to one server. The configuration may contain an address that
   * only the servers can reach. So the client tries one known address after the other until this
   * server answers.
   */
  NodeAddress addressOf(NodeId server, int attempts) {
    NodeAddress address = found.get(server);
    return address == null ? known.get(attempts % known.size()) : address;
  }

  /** Notes that this server has answered at this address. */
  void onFound(NodeId server, NodeAddress address) {
    found.put(server, address);
  }

  /** Notes that another server than the expected one has answered at this address, or none. */
  void forget(NodeAddress address) {
    found.values().removeIf(address::equals);
  }

  ClientLink link(NodeAddress address) {
    return links.computeIfAbsent(address, connect);
  }

  /** Notes that a server has answered. */
  void onAnswered(NodeAddress address) {
    failures.remove(address);
  }

  /** Notes that a server did not help. If it is the present one, the next one takes its place. */
  void onFailed(NodeAddress address) {
    forget(address);
    Failures former = failures.get(address);
    int count = former == null ? 1 : former.count + 1;
    failures.put(address, new Failures(count, System.nanoTime()));
    if (address.equals(current())) {
      current = (current + 1) % known.size();
    }
  }

  /** Returns the addresses of all known servers. */
  List<NodeAddress> all() {
    return known;
  }

  /** Fails the requests that wait for a server. */
  void close() {
    links.values().forEach(ClientLink::close);
  }

  /** Takes over the members that a server knows, beginning with the leader. */
  void onStatus(RaftStatus status) {
    NodeAddress before = current();
    Set<NodeAddress> all = new LinkedHashSet<>();
    status.configuration().members().stream()
        .sorted(Comparator.comparing(member -> !member.equals(status.leader())))
        .map(member -> status.configuration().member(member).address())
        .filter(AddressChecks::isValid)
        .forEach(address -> all.add(NodeAddress.of(address)));
    all.addAll(given);
    known = new ArrayList<>(all);
    Failures failed = failures.get(known.get(0));
    current = failed == null || failed.isOver() ? 0 : Math.max(0, known.indexOf(before));
    failures.keySet().retainAll(all);
    found.values().retainAll(all);
    links.entrySet().removeIf(entry -> {
      // A server that leaves the cluster still answers the requests that it has.
      boolean isGone = !all.contains(entry.getKey()) && entry.getValue().isIdle();
      if (isGone) {
        entry.getValue().close();
      }
      return isGone;
    });
  }
}
