// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.application;

import static java.util.Objects.requireNonNull;

import io.quorate.Indexed;
import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The nodes of one group on the running servers, with their statuses at about one moment. */
public final class GroupView {
  private final List<Replica> replicas;
  private final Links links;
  private final Map<NodeId, RaftStatus> statuses = new TreeMap<>();

  public GroupView(List<Replica> replicas, Links links) {
    this.replicas = replicas;
    this.links = links;
    replicas.forEach(replica -> statuses.put(replica.node().id(), replica.node().status()));
  }

  /** Returns the leader that a majority follows and can reach. A witness leads only briefly. */
  public Optional<RaftStatus> leader() {
    return statuses.values().stream()
        .filter(status -> status.role() == RaftRole.LEADER && hasMajority(status))
        .filter(status -> !status.configuration().member(status.self()).isWitness())
        .findAny();
  }

  private boolean hasMajority(RaftStatus leader) {
    List<NodeId> voters = leader.configuration().voters();
    long following = statuses.values().stream()
        .filter(status -> voters.contains(status.self()) && follows(status, leader))
        .filter(status -> links.connects(leader.self(), status.self()))
        .count();
    return following > voters.size() / 2;
  }

  private static boolean follows(RaftStatus status, RaftStatus leader) {
    return status.term() == leader.term()
        && leader.self().equals(status.leader())
        && status.stopReason() == null;
  }

  /** Returns whether all seeds run, and still need each other to form the group. */
  public boolean isForming() {
    NodeSettings<?, ?> settings = replicas.get(0).settings();
    return settings.config().electionTimers()
        && settings.startMode() instanceof StartMode.Seeds mode
        && statuses.keySet().containsAll(mode.seeds().voters())
        && statuses.values().stream()
            .filter(status -> mode.seeds().isVoter(status.self()))
            .anyMatch(status -> status.commitIndex() == 0);
  }

  /**
   * Returns the digests of all running members, if they are at one index that has all committed
   * commands, and if each wiped member has its place back.
   */
  public Optional<Map<NodeId, Long>> digests() {
    RaftStatus leader = leader().orElse(null);
    if (leader == null || !leader.configurationCommitted()) {
      return Optional.empty();
    }
    Map<NodeId, Long> digests = new TreeMap<>();
    Set<Long> indexes = new HashSet<>();
    for (Replica replica : replicas) {
      NodeId id = replica.node().id();
      if (!leader.configuration().isMember(id)) {
        continue;
      }
      if (!isInPlace(requireNonNull(statuses.get(id)), leader)) {
        return Optional.empty();
      }
      if (!replica.settings().isWitness()) {
        Optional<Indexed<Long>> digest = replica.digest();
        if (digest.isEmpty() || digest.get().index() < leader.lastIndex()) {
          return Optional.empty();
        }
        digests.put(id, digest.get().value());
        indexes.add(digest.get().index());
      }
    }
    return indexes.size() == 1 ? Optional.of(digests) : Optional.empty();
  }

  private static boolean isInPlace(RaftStatus member, RaftStatus leader) {
    return follows(member, leader)
        && !member.lostDisk()
        && member.configurationIndex() == leader.configurationIndex()
        && leader.configuration().member(member.self()).isDiskKnown();
  }
}
