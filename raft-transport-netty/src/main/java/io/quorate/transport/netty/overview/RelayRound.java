// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.PendingChange;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the reports of silent members to an {@link Overview}, by asking the servers that have
 * answered to fetch them. A member whose address the caller has given stays silent, because that
 * address is meant to work. Confined to the thread on which the answers arrive.
 */
public final class RelayRound {
  /** Number of servers that are asked about a member. Each can take seconds. */
  private static final int MAX_RELAYS = 2;

  /**
   * An overview that only serves for display, because the caller cannot reach all its servers.
   *
   * @param relays for each member that has answered only through another server, that server
   */
  public record Result(Overview overview, SortedMap<NodeId, NodeId> relays) {}

  private final OverviewRound.Servers servers;
  private final Overview direct;
  private final @Nullable GroupId only;
  private final SortedMap<GroupId, List<ServerReport>> groups = new TreeMap<>();
  private final SortedMap<NodeId, NodeAddress> addresses;
  private final SortedMap<NodeId, Unreachable> silent;
  private final SortedMap<GroupId, NodeId> stored;
  private final SortedMap<GroupId, PendingChange> changes;
  private final SortedMap<NodeId, String> releases;
  private final SortedMap<NodeId, NodeId> relays = new TreeMap<>();

  private RelayRound(OverviewRound.Servers servers, Overview direct, @Nullable GroupId only) {
    this.servers = servers;
    this.direct = direct;
    this.only = only;
    this.addresses = new TreeMap<>(direct.addresses());
    this.silent = new TreeMap<>(direct.silent());
    this.stored = new TreeMap<>(direct.stored());
    this.changes = new TreeMap<>(direct.changes());
    this.releases = new TreeMap<>(direct.releases());
    direct.groups().forEach(this::addReports);
  }

  /**
   * Begins a round.
   *
   * @param only the one group to ask about, or null for all
   */
  public static CompletableFuture<Result> start(
      OverviewRound.Servers servers, Overview direct, @Nullable GroupId only) {
    RelayRound round = new RelayRound(servers, direct, only);
    List<NodeId> members = new ArrayList<>(direct.silent().keySet());
    members.removeAll(direct.addresses().keySet());
    direct.unanswered().forEach(given -> members.remove(given.member()));
    CompletableFuture<?>[] fetches = members.stream()
        .map(member -> round.fetch(member, round.relaysFor(member).iterator()))
        .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(fetches).thenApply(done -> round.end());
  }

  private List<NodeId> relaysFor(NodeId member) {
    return direct.groups().values().stream()
        .flatMap(List::stream)
        .map(ServerReport::status)
        .filter(status -> status.configuration().isMember(member))
        .map(RaftStatus::self)
        .filter(server -> !direct.silent().containsKey(server))
        .distinct()
        .limit(MAX_RELAYS)
        .toList();
  }

  /** Asks one relay after the other, until one has passed on all groups of the member. */
  private CompletableFuture<@Nullable Void> fetch(NodeId member, Iterator<NodeId> candidates) {
    if (!candidates.hasNext()) {
      return CompletableFuture.completedFuture(null);
    }
    NodeId relay = candidates.next();
    NodeAddress address = Objects.requireNonNull(direct.addresses().get(relay));
    return OverviewRound.through(servers, address, member, only).thenCompose(fetched -> {
      fetched
          .changes()
          .forEach((group, change) -> changes.merge(group, change, PendingChange::orLater));
      if (fetched.silent().containsKey(member)) {
        return fetch(member, candidates);
      }
      relays.put(member, relay);
      releases.putAll(fetched.releases());
      addresses.put(member, addressOf(member, fetched, address));
      fetched.groups().forEach(this::addReports);
      fetched.stored().keySet().forEach(group -> stored.putIfAbsent(group, member));
      fetched.silent().keySet().stream()
          .filter(other -> !addresses.containsKey(other))
          .forEach(
              other -> silent.putIfAbsent(other, Unreachable.of("no server in reach knows it")));
      return CompletableFuture.completedFuture(null);
    });
  }

  private void addReports(GroupId group, List<ServerReport> reports) {
    List<ServerReport> all = groups.computeIfAbsent(group, _ -> new ArrayList<>());
    all.addAll(reports);
    all.sort(Comparator.comparing(one -> one.status().self()));
  }

  /** Returns the member's configured address, or that of the relay if it has no valid one. */
  private NodeAddress addressOf(NodeId member, Overview fetched, NodeAddress ofRelay) {
    try {
      // A wiped member has no configuration of its own.
      return Stream.of(fetched, direct)
          .flatMap(overview -> overview.groups().values().stream())
          .flatMap(List::stream)
          .map(report -> report.status().configuration().member(member).address())
          .filter(configured -> !configured.isEmpty())
          .findFirst()
          .map(NodeAddress::of)
          .orElse(ofRelay);
    } catch (IllegalArgumentException _) {
      return ofRelay;
    }
  }

  private Result end() {
    silent.keySet().removeAll(relays.keySet());
    stored.keySet().removeAll(groups.keySet());
    servers.beforeResult();
    return new Result(direct.with(groups, addresses, silent, stored, changes, releases), relays);
  }
}
