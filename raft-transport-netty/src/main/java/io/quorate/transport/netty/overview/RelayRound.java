// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.OverviewPage;
import io.quorate.client.PendingChange;
import io.quorate.client.StatusFormat;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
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

  private final CompletableFuture<Result> result = new CompletableFuture<>();
  private final OverviewRound.Servers servers;
  private final Overview direct;
  private final @Nullable GroupId only;
  private final List<Visit> complete = new ArrayList<>();
  private final SortedMap<GroupId, PendingChange> changes;
  private int open;

  private RelayRound(OverviewRound.Servers servers, Overview direct, @Nullable GroupId only) {
    this.servers = servers;
    this.direct = direct;
    this.changes = new TreeMap<>(direct.changes());
    this.only = only;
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
    round.open = members.size() + 1;
    members.forEach(member -> round.visit(member, round.relaysFor(member).iterator()));
    round.endOne();
    return round.result;
  }

  private List<NodeId> relaysFor(NodeId member) {
    return direct.groups().values().stream()
        .flatMap(List::stream)
        .map(ServerReport::status)
        .filter(status -> status.configuration().isMember(member))
        .map(RaftStatus::self)
        .filter(
            server -> !direct.silent().containsKey(server) && !direct.older().contains(server))
        .distinct()
        .limit(MAX_RELAYS)
        .toList();
  }

  private void visit(NodeId member, Iterator<NodeId> relays) {
    if (relays.hasNext()) {
      new Visit(member, relays).ask(only == null ? GroupId.FIRST : only);
    } else {
      endOne();
    }
  }

  private void endOne() {
    if (--open == 0) {
      servers.beforeResult();
      result.complete(merge());
    }
  }

  private Result merge() {
    SortedMap<GroupId, List<ServerReport>> groups = new TreeMap<>();
    direct.groups().forEach((group, reports) -> groups.put(group, new ArrayList<>(reports)));
    SortedMap<NodeId, NodeAddress> addresses = new TreeMap<>(direct.addresses());
    SortedMap<NodeId, String> silent = new TreeMap<>(direct.silent());
    SortedMap<GroupId, NodeId> stored = new TreeMap<>(direct.stored());
    SortedMap<NodeId, NodeId> relays = new TreeMap<>();
    for (Visit visit : complete) {
      relays.put(visit.member, visit.relay);
      addresses.put(visit.member, visit.addressOfMember());
      visit.stored.forEach(group -> stored.putIfAbsent(group, visit.member));
      visit.reports.forEach((group, report) -> {
        groups.computeIfAbsent(group, any -> new ArrayList<>()).add(report);
        report.status().configuration().members().stream()
            .filter(member -> !addresses.containsKey(member))
            .forEach(member -> silent.putIfAbsent(member, "no server in reach knows it"));
      });
    }
    silent.keySet().removeAll(relays.keySet());
    stored.keySet().removeAll(groups.keySet());
    groups
        .values()
        .forEach(all -> all.sort(Comparator.comparing(one -> one.status().self())));
    return new Result(direct.with(groups, addresses, silent, stored, changes), relays);
  }

  /** The questions to one relay about one member. Only a complete list of groups counts. */
  private final class Visit {
    final NodeId member;
    final NodeId relay;
    final NodeAddress address;
    final Iterator<NodeId> otherRelays;
    final Map<GroupId, ServerReport> reports = new HashMap<>();
    final List<GroupId> stored = new ArrayList<>();

    Visit(NodeId member, Iterator<NodeId> relays) {
      this.member = member;
      this.relay = relays.next();
      this.address = Objects.requireNonNull(direct.addresses().get(relay));
      this.otherRelays = relays;
    }

    /** Returns the member's configured address, or that of the relay if it has no valid one. */
    NodeAddress addressOfMember() {
      try {
        return reports.values().stream()
            .map(report -> report.status().configuration().member(member).address())
            .filter(configured -> !configured.isEmpty())
            .findFirst()
            .map(NodeAddress::of)
            .orElse(address);
      } catch (IllegalArgumentException e) {
        return address;
      }
    }

    void ask(GroupId from) {
      int limit = only == null ? OverviewPage.MAX_GROUPS : 1;
      servers.ask(address, from, new ClientRequest.ListGroupsOf(member, limit), (response, why) -> {
        OverviewPage page = read(response);
        GroupId next = page == null ? null : page.next();
        if (page == null) {
          visit(member, otherRelays);
        } else if (only == null && next != null && next.compareTo(from) > 0) {
          ask(next);
        } else {
          complete.add(this);
          endOne();
        }
      });
    }

    /** Takes the reports of a page, and returns it. Returns null if the response has no page. */
    private @Nullable OverviewPage read(@Nullable ClientResponse response) {
      if (response == null || response.outcome() != ClientResponse.Outcome.DONE) {
        return null;
      }
      try {
        OverviewPage page = OverviewPage.fromBytes(response.content());
        page.reports().forEach((group, report) -> {
          if (only == null || only.equals(group)) {
            reports.put(group, StatusFormat.read(report));
          }
        });
        stored.addAll(only == null ? page.stored() : List.of());
        PendingChange.listedIn(response)
            .forEach((group, change) -> changes.merge(group, change, PendingChange::orLater));
        return page;
      } catch (RuntimeException e) {
        return null; // The member stays silent, for the reason that the overview has.
      }
    }
  }
}
