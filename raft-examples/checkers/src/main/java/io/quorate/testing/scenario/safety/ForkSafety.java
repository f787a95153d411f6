// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.safety;

import io.quorate.core.api.CoreStatus;
import io.quorate.message.Message;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.Cluster;
import io.quorate.testing.scenario.cluster.ClusterObserver;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.Snapshot;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks each fork of the log by itself. After an operator has forced a configuration, the nodes of
 * the fork and those of the earlier log are two clusters, which share nothing but their past.
 */
public final class ForkSafety implements ClusterObserver {
  private final Cluster cluster;
  private final Map<Fork, Safety> forks = new HashMap<>();
  private final Map<NodeId, Fork> followed = new HashMap<>();

  public ForkSafety(Cluster cluster) {
    this.cluster = cluster;
  }

  private Safety of(Fork fork) {
    return forks.computeIfAbsent(fork, _ -> new Safety(cluster));
  }

  /** Returns the checks for the log that a node follows now. */
  private Safety of(Node node) {
    CoreStatus status = node.status();
    Fork fork = status == null ? node.disk().hardState().fork() : status.log().fork();
    Safety safety = of(fork);
    Fork before = followed.put(node.id(), fork);
    if (before != null && !before.equals(fork)) {
      safety.entered(node);
    }
    return safety;
  }

  @Override
  public void started(Node node) {
    of(node).started(node);
  }

  @Override
  public void wiped(Node node) {
    forks.values().forEach(safety -> safety.wiped(node));
  }

  @Override
  public void stepped(Node node) {
    of(node).stepped(node);
  }

  @Override
  public void appended(Node node, EntryId previous, LogEntry entry) {
    of(node).appended(node, previous, entry);
  }

  @Override
  public void written(Node node) {
    of(node.disk().hardState().fork()).written(node);
  }

  @Override
  public void sending(Node node, Message message) {
    Fork fork = message.log().fork();
    // A node that has left a log breaks no promise there, because it never takes part again.
    if (!node.disk().hardState().fork().continues(fork)) {
      of(fork).sending(node, message);
    }
  }

  @Override
  public void applied(Node node, LogEntry entry) {
    of(node).applied(node, entry);
  }

  @Override
  public void applyFailed(Node node, LogEntry entry) {
    of(node).applyFailed(node, entry);
  }

  @Override
  public void snapshotTaken(Node node, Snapshot snapshot) {
    of(node).snapshotTaken(node, snapshot);
  }

  @Override
  public void restored(Node node, Snapshot snapshot) {
    of(node).restored(node, snapshot);
  }

  @Override
  public void injected(Node node, Message message, @Nullable Snapshot snapshot) {
    of(node).injected(node, message, snapshot);
  }
}
