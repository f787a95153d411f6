// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import java.util.TreeMap;

/**
 * No two state machines apply different entries at the same index (paper §5.4.3). They also have
 * the same state and the same configuration after the same index, whether they applied each entry
 * or installed a snapshot.
 */
public final class StateMachineSafety {
  private record Applied(LogEntry entry, NodeId where) {}

  private record Reached(long fingerprint, NodeId where, Object how) {}

  private record Configured(ClusterConfiguration configuration, long index, NodeId where) {}

  /**
   * For each command that failed on some server, by its index: the index from which all states are
   * equal again.
   */
  private final TreeMap<Long, Long> disputes = new TreeMap<>();

  private final TreeMap<Long, Applied> applied = new TreeMap<>();
  private final TreeMap<Long, Reached> states = new TreeMap<>();
  private final TreeMap<Long, Configured> configurations = new TreeMap<>();

  /** Records that the command at this index failed on some server. Others may have applied it. */
  public void failed(long command) {
    disputes.putIfAbsent(command, Long.MAX_VALUE);
  }

  /** Records an entry of some log. The outcome of a failed command makes all states equal again. */
  public void appended(LogEntry entry) {
    if (entry.kind() == EntryKind.OUTCOME) {
      CommandOutcome outcome = CommandOutcome.fromBytes(entry.payload());
      long known = disputes.getOrDefault(outcome.index(), Long.MAX_VALUE);
      // The first outcome in the log counts. A leader that has compacted this entry may append
      // another one.
      if (known >= entry.index()) {
        // If the command counts as applied, a server that cannot apply it stops before it.
        disputes.put(outcome.index(), outcome.failed() ? entry.index() : outcome.index());
      }
    }
  }

  /** Forgets the entries after this index, which an operator has given up. */
  public void forgetAfter(long index) {
    disputes.tailMap(index, false).clear();
    applied.tailMap(index, false).clear();
    states.tailMap(index, false).clear();
    // A restored backup has a new configuration at its last index.
    configurations.tailMap(index, true).clear();
  }

  /** Returns whether the states at this index may differ, because a command has failed. */
  public boolean isDisputed(long index) {
    return disputes.headMap(index, true).values().stream().anyMatch(decidedAt -> decidedAt > index);
  }

  /** Checks an entry that a state machine has applied. */
  public void applied(NodeId node, LogEntry entry) {
    Applied first = applied.putIfAbsent(entry.index(), new Applied(entry, node));
    boolean isSkipped = first != null
        && disputes.containsKey(entry.index())
        && first.entry().id().equals(entry.id());
    if (first != null && !first.entry().equals(entry) && !isSkipped) {
      throw new InvariantViolation(
          Property.STATE_MACHINE_SAFETY,
          node + " applied " + entry + " where " + first.where()
              + " applied " + (first.entry().id().equals(entry.id()) ? "another " : "")
              + first.entry());
    }
  }

  /**
   * Checks the state and the configuration of a state machine.
   *
   * @param position the last applied entry and the newest configuration up to that entry. The
   *     configuration has index 0 if it is unknown.
   * @param fingerprint hash that is equal for equal states
   */
  public void reached(NodeId node, SnapshotMetadata position, long fingerprint) {
    long index = position.lastIncluded().index();
    reached(node, index, fingerprint, fingerprint);
    if (position.configurationIndex() > 0) {
      configured(node, index, position.configuration(), position.configurationIndex());
    }
  }

  /**
   * Checks the state of a state machine without its configuration.
   *
   * @param how description of the last step and the state, for the message of a violation
   */
  public void reached(NodeId node, long index, long fingerprint, Object how) {
    if (isDisputed(index)) {
      return;
    }
    Reached first = states.putIfAbsent(index, new Reached(fingerprint, node, how));
    if (first != null && first.fingerprint() != fingerprint) {
      String other =
          first.where().equals(node) ? "before its restart" : first.where().toString();
      throw new InvariantViolation(
          Property.STATE_MACHINE_SAFETY,
          node + " has another state after index " + index + " than " + other + "\n  " + node + ": "
              + how + "\n  " + other + ": " + first.how());
    }
  }

  /**
   * Checks the configuration that a server has after this index.
   *
   * @param configurationIndex index of the entry with the configuration
   */
  public void configured(
      NodeId node, long index, ClusterConfiguration configuration, long configurationIndex) {
    Configured first =
        configurations.putIfAbsent(index, new Configured(configuration, configurationIndex, node));
    if (first != null
        && (first.index() != configurationIndex || !first.configuration().equals(configuration))) {
      throw new InvariantViolation(
          Property.STATE_MACHINE_SAFETY,
          "after index " + index + " " + node
              + " has the configuration of index " + configurationIndex + ", " + configuration
              + ", "
              + first.where() + " that of " + first.index() + ", " + first.configuration());
    }
  }
}
