// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.model.internal.CommandOutcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A command that some servers cannot apply has the same outcome on all servers. The state contains
 * no failed command. It contains every acknowledged one, unless that has failed on a majority of
 * the voters with state machines.
 */
public final class FailedCommands {
  private final Map<Long, EntryId> applied = new HashMap<>();
  private final Set<Long> acknowledged = new HashSet<>();
  private final Set<Long> failed = new HashSet<>();

  /** Indexes of the commands that count as failed. */
  private final Set<Long> countedAsFailed = new HashSet<>();

  /** Servers whose state machines have thrown an exception, by the index of the command. */
  private final Map<Long, Set<NodeId>> failedOn = new HashMap<>();

  /** Committed configurations, by their indexes. */
  private final TreeMap<Long, ClusterConfiguration> configurations = new TreeMap<>();

  private final Set<NodeId> witnesses = new HashSet<>();

  /** For each command, the disputable commands in the states to which it was applied. */
  private final Map<Long, Set<Long>> seen = new HashMap<>();

  /**
   * Records the state to which a server applies any command.
   *
   * @param commands the commands in the state that other servers cannot apply
   */
  public void appliedAfter(long command, Set<Long> commands) {
    if (!commands.isEmpty()) {
      seen.computeIfAbsent(command, _ -> new HashSet<>()).addAll(commands);
    }
  }

  /** Returns the commands that {@link #appliedAfter} has recorded for this one, on any server. */
  Set<Long> seenBy(long command) {
    return seen.getOrDefault(command, Set.of());
  }

  /** Records that a server applied a command that other servers cannot apply. */
  public void applied(long command, EntryId entry) {
    applied.put(command, entry);
  }

  /** Records that the client of the command was told that it is applied. */
  public void acknowledged(long command) {
    acknowledged.add(command);
  }

  /** Records that the client of the command got the exception of the state machine. */
  public void failed(long command) {
    failed.add(command);
  }

  /** Records that the state machine of a server has failed on the command at this index. */
  public void failedOn(NodeId server, long index) {
    failedOn.computeIfAbsent(index, _ -> new HashSet<>()).add(server);
  }

  /** Records a committed configuration. The first one has the index 0. */
  public void configured(long index, ClusterConfiguration configuration) {
    if (!configuration.isEmpty() && configurations.putIfAbsent(index, configuration) == null) {
      configuration.members().stream()
          .filter(member -> configuration.member(member).isWitness())
          .forEach(witnesses::add);
    }
  }

  /** Records the committed decision of a leader. */
  public void decided(CommandOutcome outcome) {
    if (outcome.failed()) {
      countedAsFailed.add(outcome.index());
    }
  }

  /** Returns whether some server has applied a command at this index that others cannot apply. */
  public boolean wasApplied(long index) {
    return applied.values().stream().anyMatch(entry -> entry.index() == index);
  }

  /**
   * Returns whether some server applied the command at this index although the command counts as
   * failed. Clients of that server may see the command until the server installs a snapshot.
   */
  public boolean isUndone(long index) {
    return countedAsFailed.contains(index) && wasApplied(index);
  }

  /** Returns the numbers of the commands that some server applied, but that count as failed. */
  public Set<Long> undone() {
    return applied.entrySet().stream()
        .filter(command -> countedAsFailed.contains(command.getValue().index()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns whether a command was undone although its client was told that it is applied. */
  public boolean isAnyAcknowledgedUndone() {
    return undone().stream().anyMatch(acknowledged::contains);
  }

  /**
   * Checks the state of a server that has applied the whole log.
   *
   * @param commands the commands of this kind that the state contains
   */
  public void settled(NodeId server, Set<Long> commands) {
    applied.forEach((command, entry) -> {
      boolean contains = commands.contains(command);
      boolean counts = !countedAsFailed.contains(entry.index());
      require(!contains || counts, server, command, "contains", "counts as failed");
      require(!contains || !failed.contains(command), server, command, "contains", "failed");
      boolean mustStay =
          acknowledged.contains(command) && (counts || !hasFailedOnMajority(entry.index()));
      require(contains || !mustStay, server, command, "lacks", "was acknowledged");
    });
  }

  private boolean hasFailedOnMajority(long index) {
    Map.Entry<Long, ClusterConfiguration> then = configurations.floorEntry(index);
    Set<NodeId> servers = failedOn.getOrDefault(index, Set.of());
    return then != null
        && isMajority(servers, then.getValue().voters())
        && (!then.getValue().isJoint() || isMajority(servers, then.getValue().outgoingVoters()));
  }

  private boolean isMajority(Set<NodeId> servers, List<NodeId> voters) {
    long all = voters.stream().filter(voter -> !witnesses.contains(voter)).count();
    return 2 * voters.stream().filter(servers::contains).count() > all;
  }

  private static void require(
      boolean condition, NodeId server, long command, String state, String outcome) {
    if (!condition) {
      throw new InvariantViolation(
          Property.STATE_MACHINE_SAFETY,
          "the state of " + server + " " + state + " command " + command + ", which " + outcome);
    }
  }
}
