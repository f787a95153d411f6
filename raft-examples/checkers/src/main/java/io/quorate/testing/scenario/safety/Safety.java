// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.safety;

import io.quorate.core.api.CoreStatus;
import io.quorate.message.Message;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.invariant.DurablePromises;
import io.quorate.testing.invariant.ElectionSafety;
import io.quorate.testing.invariant.LeaderCompleteness;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.invariant.LogMatching;
import io.quorate.testing.invariant.Monotonicity;
import io.quorate.testing.invariant.StateMachineSafety;
import io.quorate.testing.scenario.cluster.Cluster;
import io.quorate.testing.scenario.cluster.ClusterObserver;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks every step of a scenario's cluster against the safety properties. */
final class Safety implements ClusterObserver {
  private final Cluster cluster;
  private final Map<NodeId, Long> leading = new HashMap<>();
  private final ElectionSafety elections = new ElectionSafety();
  private final LogMatching matching = new LogMatching();
  private final LeaderCompleteness completeness = new LeaderCompleteness();
  private final StateMachineSafety applying = new StateMachineSafety();
  private final Monotonicity monotonicity = new Monotonicity();
  private final InjectedFacts injectedFacts = new InjectedFacts();
  private final Map<NodeId, Long> lastCommit = new HashMap<>();

  Safety(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void started(Node node) {
    monotonicity.started(node.id());
    lastCommit.remove(node.id());
    monotonicity.onDisk(node.id(), node.disk().hardState());
    begun(node, node.disk().snapshot());
  }

  @Override
  public void wiped(Node node) {
    monotonicity.wiped(node.id());
  }

  /** Called when a running node has entered the log that this object checks. */
  void entered(Node node) {
    monotonicity.started(node.id());
    lastCommit.remove(node.id());
    LogImage log = node.log();
    EntryId previous = log.base().lastIncluded();
    for (LogEntry entry : log.entries()) {
      appended(node, previous, entry);
      previous = entry.id();
    }
  }

  @Override
  public void stepped(Node node) {
    CoreStatus status = node.status();
    if (status == null) {
      return;
    }
    monotonicity.inMemory(node.id(), status.term(), status.votedFor(), status.commitIndex());
    if (status.role() != RaftRole.LEADER) {
      leading.remove(node.id());
    } else if (!Objects.equals(leading.put(node.id(), status.term()), status.term())
        && !injectedFacts.isTermForged(status.term())) {
      elections.elected(node.id(), status.term());
      completeness.elected(node.id(), status.term(), node.log());
    }
    observeCommits(node, status);
  }

  private void observeCommits(Node node, CoreStatus status) {
    LogImage log = node.log();
    long before = lastCommit.getOrDefault(node.id(), log.base().lastIncluded().index() - 1);
    lastCommit.put(node.id(), status.commitIndex());
    for (long index = Math.max(1, before + 1); index <= status.commitIndex(); index++) {
      long term = log.termAt(index);
      if (term > 0 && !injectedFacts.isCommitForged(node.id(), index)) {
        completeness.committed(node.id(), new EntryId(index, term), status.term());
      }
    }
  }

  @Override
  public void appended(Node node, EntryId previous, LogEntry entry) {
    if (!injectedFacts.isEntryForged(entry.id())) {
      matching.appended(node.id(), previous, entry);
      applying.appended(entry);
    }
  }

  @Override
  public void written(Node node) {
    monotonicity.onDisk(node.id(), node.disk().hardState());
  }

  @Override
  public void sending(Node node, Message message) {
    Node receiver = cluster.find(message.to());
    @Nullable LogImage leaderLog = null;
    if (receiver != null && receiver.status() != null && receiver.status().isLeaderFor(message)) {
      leaderLog = receiver.log();
    }
    new DurablePromises(node.disk().hardState(), node.disk().log(), leaderLog).check(message);
  }

  @Override
  public void applied(Node node, LogEntry entry) {
    injectedFacts.applied(node.id(), entry.id());
    if (!injectedFacts.isCommitForged(node.id(), entry.index())) {
      applying.applied(node.id(), entry);
    }
    reached(node);
  }

  @Override
  public void applyFailed(Node node, LogEntry entry) {
    applying.failed(entry.index());
  }

  @Override
  public void restored(Node node, Snapshot snapshot) {
    begun(node, snapshot);
  }

  private void begun(Node node, @Nullable Snapshot snapshot) {
    injectedFacts.restored(node.id(), snapshot);
    if (snapshot != null) {
      reached(node);
    }
  }

  private void reached(Node node) {
    if (!injectedFacts.isStateForged(node.id())) {
      applying.reached(node.id(), node.machine().position(), node.machine().fingerprint());
    }
  }

  @Override
  public void snapshotTaken(Node node, Snapshot snapshot) {
    injectedFacts.snapshotTaken(node.id(), snapshot);
    if (!injectedFacts.isStateForged(node.id())) {
      applying.reached(node.id(), snapshot.metadata(), node.machine().fingerprint());
    }
  }

  @Override
  public void injected(Node node, Message message, @Nullable Snapshot snapshot) {
    injectedFacts.add(node.id(), message, snapshot);
  }
}
