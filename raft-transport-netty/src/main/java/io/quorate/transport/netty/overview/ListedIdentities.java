// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import io.quorate.model.GroupId;
import io.quorate.transport.netty.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The identities of all groups during one command of the tool. They come from the given addresses,
 * and from servers that share a group with those. None of them ever changes. Safe for use by any
 * thread.
 */
public final class ListedIdentities {
  private record Named(String identity, String source) {}

  private final Set<NodeAddress> given;
  private final Map<GroupId, Named> identities = new HashMap<>();
  private final Map<String, GroupId> givenGroups = new HashMap<>();

  /** Groups that a given server runs without an identity. */
  private final Set<GroupId> forming = new HashSet<>();

  private final Set<NodeAddress> verified = new HashSet<>();

  /** The groups of servers that share no group with a verified one so far. */
  private final Map<NodeAddress, Map<GroupId, String>> unverified = new HashMap<>();

  private final Map<NodeAddress, SortedMap<GroupId, String>> disagreements = new HashMap<>();

  public ListedIdentities(Collection<NodeAddress> given) {
    this.given = Set.copyOf(given);
  }

  /** Notes the identity that the client has got from a given server in another way. */
  public synchronized void learn(GroupId group, String identity) {
    identities.putIfAbsent(group, new Named(identity, "another given address"));
  }

  /**
   * Compares a page with the earlier ones. Returns why its server is a stranger, or null. A given
   * server is never one, because the operator must see both sides of a {@link #disagreement}.
   *
   * @param listed identity of each group in the page, which is empty if the server has none yet
   */
  public synchronized @Nullable String onPage(NodeAddress address, Map<GroupId, String> listed) {
    if (given.contains(address)) {
      listed.forEach((group, identity) -> onGiven(address, group, identity));
      verifyFurther();
      return null;
    }
    String doubt = null;
    for (Map.Entry<GroupId, String> each : listed.entrySet()) {
      Named known = identities.get(each.getKey());
      String identity = each.getValue();
      if (known != null && known.identity.equals(identity)) {
        verified.add(address);
        doubt = null;
        break;
      } else if (known != null && !identity.isEmpty()) {
        doubt = " belongs to another cluster of the same name: its identity is " + identity
            + ", not " + known.identity;
      } else if (doubt == null && !identity.isEmpty() && forming.contains(each.getKey())) {
        doubt = " names the identity " + identity + ", but no given server has one yet";
      }
    }
    if (doubt != null) {
      verified.remove(address);
      unverified.remove(address);
      return address + doubt;
    }
    unverified.computeIfAbsent(address, _ -> new HashMap<>()).putAll(listed);
    verifyFurther();
    return null;
  }

  /** Takes the identities of each server that shares a group. Pages arrive in any order. */
  private void verifyFurther() {
    for (int before = -1; before != unverified.size(); ) {
      before = unverified.size();
      Map.copyOf(unverified).forEach((address, listed) -> {
        if (verified.contains(address)
            || listed.entrySet().stream()
                .anyMatch(each -> each.getValue().equals(of(each.getKey())))) {
          verified.add(address);
          unverified.remove(address);
          listed.forEach((group, identity) -> add(address, group, identity));
        }
      });
    }
  }

  /**
   * Checks that the tool may act on a group.
   *
   * @throws IllegalStateException if the servers that run it may belong to another cluster
   */
  public synchronized void requireVerified(GroupId group) {
    unverified.forEach((address, listed) -> {
      if (of(group) == null && !listed.getOrDefault(group, "").isEmpty()) {
        throw new IllegalStateException(
            address
                + " shares no group with the given servers: add it to --server if it belongs to their cluster");
      }
    });
  }

  private void onGiven(NodeAddress address, GroupId group, String identity) {
    SortedMap<GroupId, String> differing =
        disagreements.computeIfAbsent(address, _ -> new TreeMap<>());
    differing.remove(group);
    Named known = identities.get(group);
    if (identity.isEmpty()) {
      forming.add(group);
      return;
    }
    if (known != null && !known.identity.equals(identity)) {
      differing.put(
          group,
          "group " + group.value() + " has the identity " + identity + " at " + address + ", but "
              + known.identity + " at " + known.source);
    }
    givenGroups.put(identity, group);
    add(address, group, identity);
  }

  private void add(NodeAddress address, GroupId group, String identity) {
    if (!identity.isEmpty()) {
      identities.putIfAbsent(group, new Named(identity, address.toString()));
    }
  }

  /** Forgets all other groups, because a deleted one can return with a new identity. */
  public synchronized void retain(Set<GroupId> groups) {
    identities.keySet().retainAll(groups);
    givenGroups.values().retainAll(groups);
    forming.retainAll(groups);
    unverified.values().forEach(listed -> listed.keySet().retainAll(groups));
    disagreements.values().forEach(differing -> differing.keySet().retainAll(groups));
  }

  /** Returns the identity of a group, or null if no server has named one. */
  public synchronized @Nullable String of(GroupId group) {
    Named named = identities.get(group);
    return named == null ? null : named.identity;
  }

  /** Returns the groups of the given servers by their identities, also if the servers disagree. */
  public synchronized Map<String, GroupId> ofGivenServers() {
    return Map.copyOf(givenGroups);
  }

  /** Returns how the given addresses disagree about this group, or any group for null, or null. */
  public synchronized @Nullable String disagreement(@Nullable GroupId only) {
    return disagreements.values().stream()
        .flatMap(groups -> groups.entrySet().stream())
        .filter(group -> only == null || only.equals(group.getKey()))
        .map(group -> "the given addresses lead to different clusters: " + group.getValue())
        .findFirst()
        .orElse(null);
  }

  /** Returns whether all of these servers have replaced those that first named an identity. */
  public synchronized boolean areReplacements(Collection<NodeAddress> servers) {
    return !servers.isEmpty()
        && servers.stream().map(disagreements::get).allMatch(all -> all != null && !all.isEmpty());
  }
}
