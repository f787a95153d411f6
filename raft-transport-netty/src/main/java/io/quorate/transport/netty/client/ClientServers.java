// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.RaftStatus;
import io.quorate.client.ClientAddress;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.ClientLink;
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
import org.jspecify.annotations.Nullable;

/**
 * The servers that a client knows: those that the application has given, and the members that they
 * have named. The client prefers the leader. Confined to the event loop.
 */
final class ClientServers {
  /**
   * Time for which the client does not prefer a server that has failed. It doubles if the server
   * fails again after this time, so requests that fail together count once.
   */
  private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Failures of a server without a success between them. */
  private record Failures(int count, long last) {
    boolean isOver(long now) {
      return now - last > AVOID_NANOS << Math.min(count - 1, 6);
    }
  }

  /** What a server has done for this client. */
  private static final class History {
    /** The server that has last told its status at this address. */
    @Nullable
    NodeId id;

    boolean hasHelped;

    /** Time at which the server has last carried out a request other than one for its status. */
    long helpedAt;

    boolean hasHelpedSince(long time) {
      return hasHelped && helpedAt - time >= 0;
    }
  }

  private final List<NodeAddress> given;
  private final Function<NodeAddress, ClientLink> connect;
  private final Map<NodeAddress, ClientLink> links = new HashMap<>();
  private final Map<NodeAddress, Failures> failures = new HashMap<>();
  private final Map<NodeAddress, History> histories = new HashMap<>();

  /** Addresses at which servers have answered, by their ids. */
  private final Map<NodeId, NodeAddress> found = new HashMap<>();

  /** Whether the links belong to another client, and the given servers are the only ones. */
  private final boolean isBorrowing;

  private List<NodeAddress> known;
  private int current;

  /** The members in the last status, or none if its server knew no leader. */
  private List<NodeId> members = List.of();

  ClientServers(List<NodeAddress> given, Function<NodeAddress, ClientLink> connect) {
    this(given, connect, false);
  }

  private ClientServers(
      List<NodeAddress> given, Function<NodeAddress, ClientLink> connect, boolean isBorrowing) {
    this.isBorrowing = isBorrowing;
    this.given = List.copyOf(given);
    this.connect = connect;
    this.known = this.given;
  }

  /** Returns exactly these servers, for a client that uses the links of this one. */
  ClientServers only(List<NodeAddress> addresses) {
    return new ClientServers(addresses, this::link, true);
  }

  /** Returns the same given servers, with other links. */
  ClientServers withOwnLinks() {
    return new ClientServers(given, connect);
  }

  /** Takes over the servers that a busier part of the client knows, and the one that it prefers. */
  void follow(ClientServers other, long now) {
    NodeAddress preferred = isAvoided(other.current(), now) ? current() : other.current();
    known = other.known;
    current = Math.max(0, known.indexOf(preferred));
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

  /** Returns whether the last status has shown that this server is no member. */
  boolean isStranger(NodeId server) {
    return !members.isEmpty() && !members.contains(server);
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

  /** Notes that a server has carried out a request other than one for its status. */
  void onHelped(NodeAddress address, long now) {
    History history = history(address);
    history.hasHelped = true;
    history.helpedAt = now;
  }

  /** Notes which server has told its status at this address. */
  void onIdentified(NodeAddress address, NodeId id) {
    history(address).id = id;
  }

  private History history(NodeAddress address) {
    return histories.computeIfAbsent(address, any -> new History());
  }

  boolean hasHelpedSince(NodeAddress address, long time) {
    return history(address).hasHelpedSince(time);
  }

  boolean hasAnyHelpedSince(long time) {
    return histories.values().stream().anyMatch(history -> history.hasHelpedSince(time));
  }

  /** Returns whether any response has come from this address since this time. */
  boolean hasAnsweredSince(NodeAddress address, long time) {
    ClientLink link = links.get(address);
    return link != null && link.hasAnsweredSince(time);
  }

  /** Returns the time for which a server has owed a response without sending any. */
  long silentNanos(NodeAddress address, long now) {
    ClientLink link = links.get(address);
    return link == null ? 0 : link.silentNanos(now);
  }

  /** Returns the servers that have a movable request from before this time. */
  List<NodeAddress> lateServers(long time) {
    List<NodeAddress> late = new ArrayList<>();
    links.forEach((address, link) -> {
      if (link.oldestMovable(time) - time < 0) {
        late.add(address);
      }
    });
    return late;
  }

  /** Returns whether a member is at this address, as the client or this status knows. */
  boolean isAt(NodeId member, NodeAddress address, RaftStatus status) {
    return member.equals(history(address).id)
        || (status.configuration().members().contains(member)
            && ClientAddress.of(status.configuration().member(member))
                .equalsIgnoreCase(address.toString()));
  }

  boolean isAvoided(NodeAddress address, long now) {
    Failures failed = failures.get(address);
    return failed != null && !failed.isOver(now);
  }

  /** Notes that a server did not help. If it is the present one, the next one takes its place. */
  void onFailed(NodeAddress address, long now) {
    forget(address);
    Failures former = failures.get(address);
    if (former == null || former.isOver(now)) {
      failures.put(address, new Failures(former == null ? 1 : former.count + 1, now));
    }
    if (address.equals(current())) {
      current = (current + 1) % known.size();
    }
  }

  /**
   * Notes that a server has not completed a request in time. That is no failure of the server if it
   * has completed another request meanwhile.
   */
  void onSlow(NodeAddress address, long madeAt, long now) {
    if (!hasHelpedSince(address, madeAt)) {
      onFailed(address, now);
    }
  }

  /** Leaves a server for the leader that another server names, or else for that other server. */
  void leave(NodeAddress address, NodeAddress other, RaftStatus ofOther, long now) {
    if (address.equals(current()) && known.contains(other)) {
      current = known.indexOf(other);
    }
    onFailed(address, now);
    onStatus(ofOther, now);
  }

  /** Returns the server for an attempt beside one to this server. It may be the only server. */
  NodeAddress besides(NodeAddress address, long now) {
    int start = address.equals(current()) ? current + 1 : current;
    for (int i = 0; i < known.size(); i++) {
      NodeAddress other = known.get((start + i) % known.size());
      if (!other.equals(address) && !isAvoided(other, now)) {
        return other;
      }
    }
    return known.get(start % known.size());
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
  void onStatus(RaftStatus status, long now) {
    members =
        status.leader() == null ? List.of() : List.copyOf(status.configuration().members());
    NodeAddress before = current();
    Set<NodeAddress> all = new LinkedHashSet<>();
    status.configuration().members().stream()
        .sorted(Comparator.comparing(member -> !member.equals(status.leader())))
        .map(member -> ClientAddress.of(status.configuration().member(member)))
        .filter(AddressChecks::isValid)
        .map(NodeAddress::of)
        .filter(address -> !isBorrowing || given.contains(address))
        .forEach(all::add);
    all.addAll(given);
    known = new ArrayList<>(all);
    current = isAvoided(known.get(0), now) ? Math.max(0, known.indexOf(before)) : 0;
    histories.keySet().retainAll(all);
    failures.keySet().retainAll(all);
    found.values().retainAll(all);
    links.entrySet().removeIf(entry -> {
      // A server that leaves the cluster still answers the requests that it has.
      boolean isGone =
          !isBorrowing && !all.contains(entry.getKey()) && entry.getValue().isIdle();
      if (isGone) {
        entry.getValue().close();
      }
      return isGone;
    });
  }
}
