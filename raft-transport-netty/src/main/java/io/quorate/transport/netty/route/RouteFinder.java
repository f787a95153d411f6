// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.RaftStatus;
import io.quorate.client.ClientAddress;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.ClientLink;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a better way to the group, while the calls keep the way that they have. So no call
 * waits for an address that leads nowhere. Confined to the event loop.
 *
 * <p>It tries the leader's address, after a failure all addresses that are not known to work, and
 * the {@link FallbackAddresses} of names that fail. An address may also belong to a load balancer.
 * If its server has had no leader for a while, a second connection may reach a better one. The
 * first connection stays until then, because closing it would make the outcomes of its commands
 * unknown.
 */
public final class RouteFinder {
  private static final SafeLogger LOG = SafeLogger.limited(RouteFinder.class);

  /** Shortest time between two questions to an address. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Time without a leader before each second connection. */
  private static final long LEADERLESS_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ClientServers servers;
  private final Contacts contacts;
  private final FallbackAddresses fallbacks;
  private final Prober prober;

  /** Addresses with an open question. */
  private final Set<NodeAddress> asked = new HashSet<>();

  private final Map<NodeAddress, Long> askedAt = new HashMap<>();
  private final Map<NodeAddress, Long> uselessSince = new HashMap<>();

  public RouteFinder(ClientServers servers, Prober prober) {
    this.servers = servers;
    this.contacts = servers.contacts;
    this.fallbacks = contacts.fallbacks;
    this.prober = prober;
  }

  /** Notes that a server of the group has told its status at this address. */
  public void onReached(NodeAddress address) {
    contacts.onReached(address);
  }

  /** Notes that a request to this address has had no answer from a server of the group. */
  public void onDown(NodeAddress address) {
    contacts.onDown(address);
  }

  public void onStranger(NodeAddress address) {
    contacts.onStranger(address);
  }

  /** Takes over the members that a server of the group has named at this address. */
  public void onMembers(NodeAddress address, RaftStatus status, long now) {
    servers.onStatus(status, now);
    uselessSince.keySet().retainAll(servers.all());
    followMoves(address);
    NodeAddress first = servers.all().get(0);
    // A probe shows only that an address is up, and does not end the avoidance of a server.
    if (!servers.isAvoided(first, now) && (!contacts.isUp(first) || isNewWay(first, address))) {
      visit(first, now);
    }
    servers.all().stream().filter(fallbacks::isOpen).forEach(name -> visit(name, now));
    if (servers.isAvoided(servers.current(), now)) {
      onFailure(now);
    }
  }

  /**
   * The server that gets the calls must tell of moves too, because the other one may stop first.
   */
  private boolean isNewWay(NodeAddress first, NodeAddress answered) {
    return fallbacks.hasNames() && !first.equals(answered);
  }

  /** Looks for other servers after one has not helped, unless the calls have a promising one. */
  public void onFailure(long now) {
    if (contacts.isUp(servers.current()) && !servers.isAvoided(servers.current(), now)) {
      return;
    }
    for (NodeAddress address : servers.all()) {
      if (!contacts.isUp(address)) {
        visit(address, now);
      }
    }
  }

  private void followMoves(NodeAddress address) {
    if (fallbacks.hasNames() && servers.all().contains(address) && !servers.isClosed()) {
      servers
          .link(address)
          .subscribeToHosts(
              hosts -> fallbacks.onHosts(hosts).forEach(moved -> visit(moved, System.nanoTime())));
    }
  }

  private void visit(NodeAddress address, long now) {
    if (contacts.isDown(address)) {
      tryDetour(address, now);
    }
    ask(address, now, status -> {
      long then = System.nanoTime();
      if (status == null) {
        tryDetour(address, then);
        return;
      }
      if (fallbacks.close(address, status.self())) {
        LOG.info("{} leads to {} again", address, status.self());
        servers.onStatus(status, then);
      }
      onFound(address, then);
    });
  }

  private void onFound(NodeAddress address, long now) {
    followMoves(address);
    if (contacts.isUp(address)
        && (address.equals(servers.all().get(0)) || servers.isAvoided(servers.current(), now))) {
      servers.prefer(address, now);
    }
  }

  private void tryDetour(NodeAddress name, long now) {
    NodeAddress detour = fallbacks.untried(name);
    if (detour == null || servers.isClosed() || servers.link(name).leadsTo(detour.host())) {
      return;
    }
    ask(detour, now, status -> {
      if (status != null && fallbacks.open(name, detour, status.self())) {
        LOG.warn(
            "{} does not lead to {}, so this client uses {} until it does",
            name,
            status.self(),
            detour);
        servers.onStatus(status, System.nanoTime());
        onFound(detour, System.nanoTime());
      }
    });
  }

  private void ask(NodeAddress address, long now, Consumer<@Nullable RaftStatus> receiver) {
    askedAt.values().removeIf(time -> now - time >= PAUSE_NANOS);
    // An idle link has lost the question, as in a full heap.
    if (servers.isClosed()
        || askedAt.containsKey(address)
        || (!asked.add(address) && !servers.link(address).isIdle())) {
      return;
    }
    askedAt.put(address, now);
    prober.probe(servers.link(address), status -> {
      asked.remove(address);
      receiver.accept(status);
    });
  }

  /** Notes a server's answer about its status, which is null if it does not run the group. */
  public void onStatus(NodeAddress address, @Nullable RaftStatus status, long now) {
    if (status != null && (canServe(status) || isOnlyServerAt(address, status))) {
      uselessSince.remove(address);
      return;
    }
    Long since = uselessSince.putIfAbsent(address, now);
    if (since != null && now - since >= LEADERLESS_NANOS && !servers.isClosed()) {
      uselessSince.put(address, now);
      connectAgain(address, status == null ? null : status.self());
    }
  }

  private static boolean canServe(RaftStatus status) {
    ClusterConfiguration members = status.configuration();
    return status.leader() != null
        && !(members.isMember(status.self()) && members.member(status.self()).isWitness());
  }

  private static boolean isOnlyServerAt(NodeAddress address, RaftStatus status) {
    ClusterConfiguration members = status.configuration();
    return members.members().stream()
        .filter(id -> ClientAddress.of(members.member(id)).equalsIgnoreCase(address.toString()))
        .toList()
        .equals(List.of(status.self()));
  }

  private void connectAgain(NodeAddress address, @Nullable NodeId useless) {
    ClientLink spare = servers.spareLink(address);
    if (spare == null) {
      return;
    }
    prober.probe(spare, status -> {
      if (status != null
          && canServe(status)
          && !status.self().equals(useless)
          && uselessSince.remove(address) != null) {
        String why = "the server at " + address + " has no leader, or no state";
        LOG.info("{}, so this client uses a new connection, which leads to {}", why, status.self());
        servers.replaceLink(address, spare, why);
      } else {
        spare.close();
      }
    });
  }
}
