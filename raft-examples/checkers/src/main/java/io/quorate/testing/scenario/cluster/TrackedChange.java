// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.ChangeRequest;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.LogImage;
import java.util.NavigableMap;

/**
 * A membership change and its outcome. If the leader cannot report the outcome any more, the
 * committed entries of the other nodes show it.
 */
public final class TrackedChange implements ChangeRequest {
  /** The outcome of a change. */
  public enum Outcome {
    /** The outcome is not known yet. */
    PENDING,
    /**
     * The change is committed, and the cluster has left a joint configuration that ends
     * automatically.
     */
    DONE,
    /** The members have not changed. */
    REJECTED
  }

  private final MembershipChange change;
  private final NavigableMap<NodeId, Long> knownDisks;
  private Outcome reported = Outcome.PENDING;
  private EntryId entry = EntryId.NONE;
  private boolean isLeaderGone;

  public TrackedChange(MembershipChange change, NavigableMap<NodeId, Long> knownDisks) {
    this.change = change;
    this.knownDisks = knownDisks;
  }

  @Override
  public MembershipChange change() {
    return change;
  }

  @Override
  public boolean isChecked() {
    return change.procedure().catchesUp();
  }

  @Override
  public NavigableMap<NodeId, Long> knownDisks() {
    return knownDisks;
  }

  /** Notes the entry with the first configuration of this change. */
  void appendedAt(EntryId where) {
    entry = where;
  }

  void end(Outcome outcome) {
    reported = outcome;
  }

  /** Notes that the leader will not report the outcome any more. */
  void onLeaderGone() {
    isLeaderGone = true;
  }

  /** Returns the outcome that the leader has reported or that the logs of the cluster show. */
  public Outcome outcome(Cluster cluster) {
    Outcome outcome = reported;
    if (isLeaderGone && entry.index() > 0) {
      for (Node node : cluster.real()) {
        outcome = outcome == Outcome.PENDING ? outcomeIn(node) : outcome;
      }
    }
    return outcome;
  }

  private Outcome outcomeIn(Node node) {
    LogImage log = node.log();
    if (node.commitIndex() < entry.index() || !log.holds(entry.index())) {
      return Outcome.PENDING;
    }
    if (!log.holds(entry)) {
      return Outcome.REJECTED;
    }
    for (long index = entry.index(); index <= node.commitIndex(); index++) {
      if (isLast(log.entry(index))) {
        return Outcome.DONE;
      }
    }
    return Outcome.PENDING;
  }

  /** Returns whether an entry contains the last configuration of a change. */
  private static boolean isLast(LogEntry entry) {
    if (entry.kind() != EntryKind.CONFIGURATION) {
      return false;
    }
    ClusterConfiguration configuration = ClusterConfiguration.fromBytes(entry.payload());
    return !configuration.isJoint() || !configuration.autoLeave();
  }
}
