// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import io.quorate.ServerReport;
import io.quorate.client.AdministrationField;
import io.quorate.client.ClientAddress;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.OverviewPage;
import io.quorate.client.PendingChange;
import io.quorate.client.ReleaseField;
import io.quorate.client.StatusFormat;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.settings.AddressChecks;
import io.quorate.transport.netty.threads.NetworkThread;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects an {@link Overview}. It asks the given servers for their groups, page by page, and then
 * every member that an answer names. Confined to the thread on which the answers arrive.
 */
public final class OverviewRound {
  /** The connections of a client. */
  public interface Servers {
    /** Sends one request. After this call, the handler gets the response, or null and a reason. */
    void ask(
        NodeAddress server,
        GroupId group,
        ClientRequest.Action action,
        BiConsumer<@Nullable ClientResponse, Unreachable> handler);

    /** Prepares the thread for the code that waits for the result of a round. */
    default void beforeResult() {
      NetworkThread.clearInterrupt();
    }
  }

  /** The questions to one address. */
  private static final class Visit {
    final NodeAddress address;

    /** The member that a configuration has at this address, or null if none has. */
    @Nullable
    NodeId expected;

    /** The server that has answered, or null. */
    @Nullable
    NodeId server;

    @Nullable
    Unreachable failure;

    boolean isGiven;
    int open;

    Visit(NodeAddress address) {
      this.address = address;
    }
  }

  private final CompletableFuture<Overview> result = new CompletableFuture<>();
  private final Servers servers;
  private final @Nullable GroupId only;
  private final Map<NodeAddress, Visit> visits = new LinkedHashMap<>();
  private final Map<NodeId, Visit> answering = new TreeMap<>();

  /** Addresses that the configurations have for each member. */
  private final Map<NodeId, Set<String>> members = new TreeMap<>();

  private final Map<GroupId, Map<NodeId, ServerReport>> reports = new HashMap<>();
  private final SortedMap<GroupId, NodeId> stored = new TreeMap<>();
  private final SortedMap<GroupId, PendingChange> changes = new TreeMap<>();
  private final SortedMap<NodeId, String> releases = new TreeMap<>();
  private final SortedSet<NodeId> closed = new TreeSet<>();

  /** The one member whose groups this round fetches through another server, or null. */
  private final @Nullable NodeId relayed;

  private OverviewRound(Servers servers, @Nullable GroupId only, @Nullable NodeId relayed) {
    this.servers = servers;
    this.only = only;
    this.relayed = relayed;
  }

  /**
   * Begins a round.
   *
   * @param only the one group to ask about, or null for all
   */
  public static CompletableFuture<Overview> start(
      Servers servers, Collection<NodeAddress> given, @Nullable GroupId only) {
    return start(servers, given, Map.of(), only);
  }

  /** Begins a round that also asks the members of an earlier one, at their addresses. */
  static CompletableFuture<Overview> start(
      Servers servers,
      Collection<NodeAddress> given,
      Map<NodeId, Set<String>> earlier,
      @Nullable GroupId only) {
    OverviewRound round = new OverviewRound(servers, only, null);
    given.forEach(address -> round.visit(address).isGiven = true);
    round.visitAll(earlier);
    return round.result;
  }

  /** Begins a round that asks only a relay, for the groups of one member. */
  static CompletableFuture<Overview> through(
      Servers servers, NodeAddress relay, NodeId member, @Nullable GroupId only) {
    OverviewRound round = new OverviewRound(servers, only, member);
    round.visit(relay).expected = member;
    return round.result;
  }

  private GroupId first() {
    return only == null ? GroupId.FIRST : only;
  }

  private Visit visit(NodeAddress address) {
    Visit visit = visits.get(address);
    if (visit == null) {
      visit = new Visit(address);
      visits.put(address, visit);
      askPage(visit, first());
    }
    return visit;
  }

  private void askPage(Visit visit, GroupId from) {
    int limit = only == null ? OverviewPage.MAX_GROUPS : 1;
    ClientRequest.Action action = relayed == null
        ? new ClientRequest.ListGroups(limit)
        : new ClientRequest.ListGroupsOf(relayed, limit);
    ask(visit, from, action, response -> {
      if (response.outcome() == Outcome.DONE) {
        PendingChange.listedIn(response)
            .forEach((group, change) -> changes.merge(group, change, PendingChange::orLater));
        OverviewPage page = OverviewPage.fromBytes(response.content());
        ReleaseField.of(response).ifPresent(name -> releases.put(page.server(), name));
        if (AdministrationField.isIn(response)) {
          closed.add(page.server());
        }
        onPage(visit, from, page);
      } else {
        visit.failure = Unreachable.of(response.content().toUtf8());
      }
    });
  }

  private void onPage(Visit visit, GroupId from, OverviewPage page) {
    if (!identify(visit, page.server())) {
      return;
    }
    page.reports().forEach((group, report) -> {
      if (only == null || only.equals(group)) {
        add(group, StatusFormat.read(report));
      }
    });
    GroupId next = page.next();
    if (only == null) {
      page.stored().forEach(group -> stored.putIfAbsent(group, page.server()));
      if (next != null && next.compareTo(from) > 0) {
        askPage(visit, next);
      }
    }
  }

  /** Notes who answers. Returns false if this server has answered at another address before. */
  private boolean identify(Visit visit, NodeId server) {
    visit.server = server;
    return answering.computeIfAbsent(server, _ -> visit).equals(visit);
  }

  private void add(GroupId group, ServerReport report) {
    reports.computeIfAbsent(group, _ -> new TreeMap<>()).put(report.status().self(), report);
    addMembers(report.status().configuration(), members);
  }

  static void addMembers(ClusterConfiguration configuration, Map<NodeId, Set<String>> members) {
    for (NodeId member : configuration.members()) {
      members
          .computeIfAbsent(member, _ -> new TreeSet<>())
          .add(ClientAddress.of(configuration.member(member)));
    }
  }

  private void ask(
      Visit visit, GroupId group, ClientRequest.Action action, Consumer<ClientResponse> reader) {
    visit.open++;
    servers.ask(visit.address, group, action, (response, why) -> {
      visit.open--;
      if (result.isDone()) {
        return;
      }
      try {
        if (response == null) {
          visit.failure = why;
        } else {
          reader.accept(response);
        }
      } catch (RuntimeException e) {
        visit.failure =
            Unreachable.of("the answer of " + visit.address + " is unreadable: " + e.getMessage());
      }
      goOn();
    });
  }

  private void visitAll(Map<NodeId, Set<String>> addresses) {
    addresses.forEach((member, configured) -> {
      for (String text : configured) {
        if (!answering.containsKey(member) && AddressChecks.isValid(text)) {
          visit(NodeAddress.of(text)).expected = member;
        }
      }
    });
  }

  private void goOn() {
    if (relayed == null) {
      visitAll(members);
    }
    if (visits.values().stream().noneMatch(this::isAwaited)) {
      servers.beforeResult();
      result.complete(overview());
    }
  }

  /** A configuration may have an address that only servers reach, so one answer is enough. */
  private boolean isAwaited(Visit visit) {
    Visit other = visit.expected == null ? null : answering.get(visit.expected);
    return visit.open > 0 && (other == null || visit.server != null);
  }

  private Overview overview() {
    SortedMap<NodeId, NodeAddress> addresses = new TreeMap<>();
    SortedMap<NodeId, Unreachable> silent = new TreeMap<>();
    for (Visit visit : visits.values()) {
      NodeId expected = visit.expected;
      if (expected != null && !answering.containsKey(expected)) {
        if (visit.failure != null) {
          silent.put(expected, visit.failure);
        } else if (visit.server != null) {
          silent.put(expected, Unreachable.of(visit.server + " answers at " + visit.address));
        }
      }
    }
    answering.forEach((server, visit) -> {
      addresses.put(server, visit.address);
      if (visit.failure != null) {
        silent.put(server, visit.failure);
      }
    });
    members.keySet().stream()
        .filter(member -> !answering.containsKey(member))
        .forEach(member -> silent.putIfAbsent(member, Unreachable.of("its address is unknown")));
    SortedMap<GroupId, List<ServerReport>> groups = new TreeMap<>();
    reports.forEach((group, all) -> groups.put(group, List.copyOf(all.values())));
    stored.keySet().removeIf(reports::containsKey);
    return new Overview(groups, addresses, silent, stored, unanswered(), changes, releases, closed);
  }

  private List<Overview.Unanswered> unanswered() {
    List<Overview.Unanswered> unanswered = new ArrayList<>();
    for (Visit visit : visits.values()) {
      NodeId member = visit.expected;
      if (visit.isGiven
          && visit.failure != null
          && visit.server == null
          && (member == null || !answering.containsKey(member))) {
        unanswered.add(new Overview.Unanswered(visit.address, member, visit.failure));
      }
    }
    return unanswered;
  }
}
