// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;

import io.quorate.cli.console.GroupFormat;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.HeldLock;
import io.quorate.client.ReasonField;
import io.quorate.model.GroupId;
import io.quorate.spi.Unreachable;
import io.quorate.text.FailureReason;
import io.quorate.text.Printable;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.OverviewRound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks and elections. The servers are asked only when a page wants the list, and all pages
 * share the answers. No call waits for a server. Safe for use by any thread.
 */
final class LockLists {
  private static final long REFRESH_MILLIS = 2_000;

  /** Time for which a refusal stands, because each one leaves a line in a server's log. */
  private static final long REFUSAL_MILLIS = 60_000;

  /** No report tells the group of the structures, so the search tries this many. */
  private static final int SEARCHED_GROUPS = 8;

  private record Key(GroupId group, boolean ofElections) {}

  /** The last answer to one question. */
  private static final class Listing {
    List<HeldLock> holders = List.of();

    /** The time at which each token has first been seen. */
    Map<Long, Long> seenAt = Map.of();

    /** Why there is no list, or null. */
    @Nullable
    String obstacle = "Asking the servers…";

    boolean isOtherGroup;
    long time;
    long dueAt;
  }

  private final OverviewRound.Servers servers;
  private final LongSupplier millis;
  private final Map<Key, Listing> listings = new HashMap<>();

  LockLists(OverviewRound.Servers servers, LongSupplier millis) {
    this.servers = servers;
    this.millis = millis;
  }

  /**
   * Returns the list of the chosen group, or else of the first group that has the structures.
   *
   * @param paused groups that do not serve, which explains a missing list
   */
  synchronized Object of(Overview overview, List<GroupView> paused, @Nullable GroupId chosen) {
    long now = millis.getAsLong();
    listings.values().removeIf(unused -> now - unused.dueAt > REFUSAL_MILLIS);
    Set<GroupId> all = overview.groups().keySet();
    if (all.isEmpty()) {
      return object("note", "The locks are unknown, because no server reports a group.");
    }
    List<GroupId> searched = Stream.concat(
            Stream.ofNullable(chosen).filter(all::contains), all.stream().limit(SEARCHED_GROUPS))
        .distinct()
        .toList();
    String obstacle = null;
    for (GroupId group : searched) {
      Listing locks = listing(new Key(group, false), overview);
      if (locks.obstacle == null) {
        return toJson(group, locks, listing(new Key(group, true), overview));
      } else if (obstacle == null && !locks.isOtherGroup) {
        obstacle = paused.stream()
            .filter(view -> view.id().equals(group))
            .map(view -> "The locks are unknown. "
                + Headline.of("Group " + group.value(), List.of(view), List.of())
                    .sentence())
            .findFirst()
            .orElse(locks.obstacle);
      }
    }
    String none = searched.size() == all.size()
        ? "None of these groups keeps locks."
        : "No locks are kept in " + GroupFormat.describe(searched)
            + ". If another group has them, choose it above.";
    return object("note", Objects.requireNonNullElse(obstacle, none));
  }

  private Listing listing(Key key, Overview overview) {
    Listing listing = listings.computeIfAbsent(key, _ -> new Listing());
    if (millis.getAsLong() >= listing.dueAt) {
      listing.dueAt = Long.MAX_VALUE;
      servers.ask(
          overview.addressesOf(key.group).get(0),
          key.group,
          new ClientRequest.ListLocks(key.ofElections, ""),
          (response, why) -> onAnswer(listing, response, why));
    }
    return listing;
  }

  private synchronized void onAnswer(
      Listing listing, @Nullable ClientResponse response, Unreachable why) {
    long now = millis.getAsLong();
    boolean isRefused = response != null && response.outcome() == ClientResponse.Outcome.REFUSED;
    listing.time = now;
    listing.dueAt = now + (isRefused ? REFUSAL_MILLIS : REFRESH_MILLIS);
    if (response == null || response.outcome() != ClientResponse.Outcome.DONE) {
      String reason =
          response == null ? why.text() : Printable.of(response.content().toUtf8());
      FailureReason cause = response == null ? FailureReason.OTHER : ReasonField.in(response);
      listing.isOtherGroup = cause == FailureReason.NOT_STRUCTURES;
      listing.obstacle = "The servers do not tell their locks: " + reason + ".";
      return;
    }
    try {
      listing.holders = HeldLock.read(response.content());
      Map<Long, Long> seenAt = new HashMap<>();
      listing.holders.forEach(
          held -> seenAt.put(held.fence(), listing.seenAt.getOrDefault(held.fence(), now)));
      listing.seenAt = seenAt;
      listing.obstacle = null;
    } catch (IllegalArgumentException e) {
      listing.obstacle = "The list of locks is unreadable: " + e.getMessage() + ".";
    }
  }

  private Object toJson(GroupId group, Listing locks, Listing elections) {
    List<Object> rows = new ArrayList<>();
    locks.holders.forEach(held -> rows.add(row(held, locks)));
    String note = elections.obstacle;
    if (note == null) {
      elections.holders.forEach(held -> rows.add(row(held, elections)));
      if (Math.max(locks.holders.size(), elections.holders.size()) == HeldLock.MAX_PAGE) {
        note = "The list ends after " + HeldLock.MAX_PAGE + " names. quorate lock list shows all.";
      }
    }
    return object(
        "group",
        PageJson.idOf(group),
        "rows",
        rows,
        "note",
        note,
        "age",
        millis.getAsLong() - locks.time);
  }

  private static Object row(HeldLock held, Listing listing) {
    var row = object(
        "name", Printable.line(held.name()), "kind", held.kind().word(), "waiters", held.waiters());
    row.put("holder", Printable.line(held.label()));
    row.put("token", String.valueOf(held.fence()));
    row.put("leaseLeft", held.leaseLeftMillis());
    row.put("heldFor", listing.time - listing.seenAt.getOrDefault(held.fence(), listing.time));
    return row;
  }
}
