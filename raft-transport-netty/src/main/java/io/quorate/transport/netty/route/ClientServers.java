// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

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
 *
 * <p>The address of a member may lead elsewhere or nowhere from the client's machine. So calls go
 * there only after a server of the group has answered there, which the {@link RouteFinder} finds
 * out. Only a client that reaches one member directly tries another one at once when its server
 * fails.
 */
public final class ClientServers {
  /**
   * Time for which the client does not prefer a server that has failed. It doubles if the server
   * fails again after this time, so requests that fail together count once.
   */
  private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(5);

  private enum Scope {
    MEMBERS,
    GIVEN,
    /** The given servers are the only ones, and the links belong to another client. */
    BORROWED
  }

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

  /** Links that are on trial or have been replaced. They end with their last request. */
  private final List<ClientLink> spares = new ArrayList<>();

  private final Scope scope;
  final Contacts contacts;
  private boolean isClosed;

  /** A member has answered at its own address, so the addresses of the others are likely right. */
  private boolean isDirect;

  private List<NodeAddress> known;
  private int current;

  /** The members in the last status, or none if its server knew no leader. */
  private List<NodeId> members = List.of();

  public ClientServers(List<NodeAddress> given, Function<NodeAddress, ClientLink> connect) {
    this(given, connect, Scope.MEMBERS, new Contacts(given));
  }

  /** Returns servers that never grow beyond the given ones. */
  public static ClientServers restrictedTo(
      List<NodeAddress> given, Function<NodeAddress, ClientLink> connect) {
    return new ClientServers(given, connect, Scope.GIVEN, new Contacts(given));
  }

  private ClientServers(
      List<NodeAddress> given,
      Function<NodeAddress, ClientLink> connect,
      Scope scope,
      Contacts contacts) {
    this.scope = scope;
    this.contacts = contacts;
    this.given = List.copyOf(given);
    this.connect = connect;
    this.known = this.given;
  }

  /** Returns exactly these servers, for a client that uses the links of this one. */
  public ClientServers only(List<NodeAddress> addresses) {
    return new ClientServers(addresses, this::link, Scope.BORROWED, new Contacts(addresses));
  }

  /** Returns the same given servers, with other links. */
  public ClientServers withOwnLinks() {
    return new ClientServers(given, connect, scope, contacts);
  }

  /** Takes over the servers that a busier part of the client knows, and the one that it prefers. */
  public void follow(ClientServers other, long now) {
    NodeAddress preferred = isAvoided(other.current(), now) ? current() : other.current();
    known = other.known;
    current = Math.max(0, known.indexOf(preferred));
  }

  /** Returns the address of the server that gets the next request. */
  public NodeAddress current() {
    return known.get(current);
  }

  /**
   * Returns the address for a request to one server. The configuration may contain an address that
   * only the servers can reach. So the client tries one known address after the other until this
   * server answers.
   */
  public NodeAddress addressOf(NodeId server, int attempts) {
    NodeAddress address = found.get(server);
    if (address != null) {
      return address;
    }
    List<NodeAddress> callable = known.stream().filter(this::mayCall).toList();
    return callable.get(attempts % callable.size());
  }

  /** Returns whether the last status has shown that this server is no member. */
  public boolean isStranger(NodeId server) {
    return !members.isEmpty() && !members.contains(server);
  }

  /** Notes that this server has answered at this address. */
  public void onFound(NodeId server, NodeAddress address) {
    found.put(server, address);
  }

  /** Notes that another server than the expected one has answered at this address, or none. */
  public void forget(NodeAddress address) {
    found.values().removeIf(address::equals);
  }

  public ClientLink link(NodeAddress address) {
    if (scope == Scope.BORROWED) {
      links.remove(address); // Its owner may have replaced it.
    }
    return links.computeIfAbsent(address, connect);
  }

  /** Returns whether new requests to the address of this link take it. */
  public boolean isInUse(ClientLink link) {
    return link.equals(links.get(link.address()));
  }

  /** Returns a second link to an address, or null if the links belong to another client. */
  @Nullable
  ClientLink spareLink(NodeAddress address) {
    if (scope == Scope.BORROWED) {
      return null;
    }
    spares.removeIf(ClientLink::isIdle);
    ClientLink spare = link(address).another();
    spares.add(spare);
    return spare;
  }

  /** Sends further requests on the spare link, and moves those that another server can answer. */
  void replaceLink(NodeAddress address, ClientLink spare, String why) {
    ClientLink former = link(address);
    links.put(address, spare);
    spares.remove(spare);
    spares.add(former);
    forget(address);
    former.failMovable(why);
    former.closeWhenIdle();
  }

  /** Gives further requests to this server, if it is known and has not failed lately. */
  void prefer(NodeAddress address, long now) {
    if (known.contains(address) && !isAvoided(address, now)) {
      current = known.indexOf(address);
    }
  }

  /** Notes that a server has answered. */
  public void onAnswered(NodeAddress address) {
    failures.remove(address);
  }

  /** Notes that a server has carried out a request other than one for its status. */
  public void onHelped(NodeAddress address, long now) {
    History history = history(address);
    history.hasHelped = true;
    history.helpedAt = now;
  }

  /** Notes which server has told its status at this address. */
  public void onIdentified(NodeAddress address, NodeId id) {
    history(address).id = id;
    isDirect |= !given.contains(address);
  }

  private History history(NodeAddress address) {
    return histories.computeIfAbsent(address, _ -> new History());
  }

  public boolean hasHelpedSince(NodeAddress address, long time) {
    return history(address).hasHelpedSince(time);
  }

  public boolean hasAnyHelpedSince(long time) {
    return histories.values().stream().anyMatch(history -> history.hasHelpedSince(time));
  }

  /** Returns whether any response has come from this address since this time. */
  public boolean hasAnsweredSince(NodeAddress address, long time) {
    ClientLink link = links.get(address);
    return link != null && link.hasAnsweredSince(time);
  }

  /** Returns the time for which a server has owed a response without sending any. */
  public long silentNanos(NodeAddress address, long now) {
    ClientLink link = links.get(address);
    return link == null ? 0 : link.silentNanos(now);
  }

  /** Returns the servers that have a movable request from before this time. */
  public List<NodeAddress> lateServers(long time) {
    List<NodeAddress> late = new ArrayList<>();
    links.forEach((address, link) -> {
      if (link.oldestMovable(time) - time < 0) {
        late.add(address);
      }
    });
    return late;
  }

  /** Returns whether a member is at this address, as the client or this status knows. */
  public boolean isAt(NodeId member, NodeAddress address, RaftStatus status) {
    return member.equals(history(address).id)
        || (status.configuration().members().contains(member)
            && ClientAddress.of(status.configuration().member(member))
                .equalsIgnoreCase(address.toString()));
  }

  public boolean isAvoided(NodeAddress address, long now) {
    Failures failed = failures.get(address);
    return failed != null && !failed.isOver(now);
  }

  /** Notes that a server did not help. If it is the present one, the next one takes its place. */
  public void onFailed(NodeAddress address, long now) {
    forget(address);
    Failures former = failures.get(address);
    if (former == null || former.isOver(now)) {
      failures.put(address, new Failures(former == null ? 1 : former.count + 1, now));
    }
    if (address.equals(current())) {
      current = next();
    }
  }

  private boolean mayCall(NodeAddress address) {
    return contacts.isUsable(address) || (isDirect && !contacts.isDown(address));
  }

  /** Returns the position of the next server that answers, or else of the next one that may. */
  private int next() {
    int fallback = current;
    for (int i = 1; i < known.size(); i++) {
      int position = (current + i) % known.size();
      if (mayCall(known.get(position)) && !contacts.isDown(known.get(position))) {
        return position;
      } else if (fallback == current && contacts.isUsable(known.get(position))) {
        fallback = position;
      }
    }
    return fallback;
  }

  /**
   * Notes that a server has not completed a request in time. That is no failure of the server if it
   * has completed another request meanwhile.
   */
  public void onSlow(NodeAddress address, long madeAt, long now) {
    if (!hasHelpedSince(address, madeAt)) {
      onFailed(address, now);
    }
  }

  /** Leaves a server for the leader that another server names, or else for that other server. */
  public void leave(NodeAddress address, NodeAddress other, RaftStatus ofOther, long now) {
    if (address.equals(current()) && known.contains(other)) {
      current = known.indexOf(other);
    }
    onFailed(address, now);
    onStatus(ofOther, now);
  }

  /** Returns the server for an attempt beside one to this server. It may be the only server. */
  public NodeAddress besides(NodeAddress address, long now) {
    int start = address.equals(current()) ? current + 1 : current;
    for (int i = 0; i < known.size(); i++) {
      NodeAddress other = known.get((start + i) % known.size());
      if (!other.equals(address) && mayCall(other) && !isAvoided(other, now)) {
        return other;
      }
    }
    return known.get(start % known.size());
  }

  /** Returns the addresses of all known servers. */
  public List<NodeAddress> all() {
    return known;
  }

  /** Ends the connections that have had no request for this time, unless somebody keeps them. */
  public void disconnectUnused(long nanos, long now) {
    List.copyOf(links.values()).forEach(link -> link.disconnectIfUnused(nanos, now));
  }

  /** Fails the requests that wait for a server. */
  public void close() {
    isClosed = true;
    links.values().forEach(ClientLink::close);
    spares.forEach(ClientLink::close);
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Takes over the members that a server knows, beginning with the leader. */
  public void onStatus(RaftStatus status, long now) {
    members =
        status.leader() == null ? List.of() : List.copyOf(status.configuration().members());
    if (scope == Scope.MEMBERS) {
      contacts.fallbacks.onMembers(status.configuration());
    }
    NodeAddress before = current();
    Set<NodeAddress> all = new LinkedHashSet<>();
    status.configuration().members().stream()
        .sorted(Comparator.comparing(member -> !member.equals(status.leader())))
        .map(member -> ClientAddress.of(status.configuration().member(member)))
        .filter(AddressChecks::isValid)
        .map(NodeAddress::of)
        .filter(address -> scope == Scope.MEMBERS || given.contains(address))
        .flatMap(contacts.fallbacks::waysTo)
        .forEach(all::add);
    isDirect = all.stream().anyMatch(address -> history(address).id != null);
    all.addAll(given);
    known = new ArrayList<>(all);
    boolean isFirstFit = contacts.isUp(known.get(0)) && !isAvoided(known.get(0), now);
    current = isFirstFit ? 0 : Math.max(0, known.indexOf(before));
    if (!mayCall(current())) {
      current = next();
    }
    contacts.retain(all);
    histories.keySet().retainAll(all);
    failures.keySet().retainAll(all);
    found.values().retainAll(all);
    links.entrySet().removeIf(entry -> {
      // A server that leaves the cluster still answers the requests that it has.
      boolean isGone = scope != Scope.BORROWED
          && !all.contains(entry.getKey())
          && entry.getValue().isIdle();
      if (isGone) {
        entry.getValue().close();
      }
      return isGone;
    });
  }
}
