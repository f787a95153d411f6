// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.CommandDecision;
import io.quorate.Health;
import io.quorate.Indexed;
import io.quorate.LeaderService;
import io.quorate.Leadership;
import io.quorate.NodeStoppedException;
import io.quorate.RaftException;
import io.quorate.RaftMetrics;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.RaftUsage;
import io.quorate.ReadConsistency;
import io.quorate.backup.Backup;
import io.quorate.concurrent.WaitCheck;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.worker.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A node of a {@link TestCluster}. A test can wait for its futures. */
record TestNode<C, R>(RaftNode<C, R> node, TestCluster<C, R, ?> cluster)
    implements RaftNode<C, R>, WaitCheck {
  private <T> CompletableFuture<T> virtual(CompletableFuture<T> future) {
    return VirtualFuture.of(future, cluster);
  }

  @Override
  public void requireMayWait() {
    cluster.requireMayWait();
  }

  @Override
  public NodeId id() {
    return node.id();
  }

  @Override
  public CompletableFuture<Applied<R>> propose(C command) {
    return virtual(node.propose(command));
  }

  @Override
  public CompletableFuture<Applied<R>> propose(C command, Duration timeout) {
    return virtual(node.propose(command, timeout));
  }

  @Override
  public CompletableFuture<Applied<R>> proposeOnce(String key, C command) {
    return virtual(node.proposeOnce(key, command));
  }

  @Override
  public CompletableFuture<Applied<R>> proposeOnce(String key, C command, Duration timeout) {
    return virtual(node.proposeOnce(key, command, timeout));
  }

  @Override
  public <T> CompletableFuture<T> read(Supplier<T> query) {
    return virtual(node.read(query));
  }

  @Override
  public <T> CompletableFuture<T> read(Supplier<T> query, Duration timeout) {
    return virtual(node.read(query, timeout));
  }

  @Override
  public <T> CompletableFuture<T> read(Supplier<T> query, ReadConsistency consistency) {
    return virtual(node.read(query, consistency));
  }

  @Override
  public <T> CompletableFuture<T> read(
      Supplier<T> query, ReadConsistency consistency, Duration timeout) {
    return virtual(node.read(query, consistency, timeout));
  }

  @Override
  public <T> CompletableFuture<T> readOn(Executor executor, Supplier<T> query) {
    return virtual(node.readOn(executor, query));
  }

  @Override
  public <T> CompletableFuture<T> readOn(
      Executor executor, Supplier<T> query, ReadConsistency consistency, Duration timeout) {
    return virtual(node.readOn(executor, query, consistency, timeout));
  }

  @Override
  public <T> CompletableFuture<Indexed<T>> readIndexed(
      Supplier<T> query, ReadConsistency consistency) {
    return virtual(node.readIndexed(query, consistency));
  }

  @Override
  public <T> CompletableFuture<Optional<T>> readWhen(
      Supplier<Optional<T>> condition, Duration timeout) {
    return VirtualFuture.ofWatch(node.readWhen(condition, timeout), cluster, timeout);
  }

  @Override
  public CompletableFuture<Changes<C>> changes(String cursor) {
    return virtual(node.changes(cursor));
  }

  @Override
  public CompletableFuture<Changes<C>> changes(String cursor, Duration timeout) {
    return virtual(node.changes(cursor, timeout));
  }

  @Override
  public CompletableFuture<Changes<C>> changes(long from) {
    return virtual(node.changes(from));
  }

  @Override
  public CompletableFuture<Changes<C>> changes(long from, Duration timeout) {
    return virtual(node.changes(from, timeout));
  }

  @Override
  public LeaderService.Registration whileLeader(LeaderService<C, R> service) {
    return node.whileLeader(cluster
        .services()
        .watch(leadership -> service.start(new TestLeadership<>(leadership, cluster))));
  }

  /** A leadership whose futures a test can wait for. */
  private record TestLeadership<C, R>(Leadership<C, R> leadership, TestCluster<C, R, ?> cluster)
      implements Leadership<C, R> {
    @Override
    public long fence() {
      return leadership.fence();
    }

    @Override
    public CompletableFuture<Applied<R>> propose(C command) {
      return VirtualFuture.of(leadership.propose(command), cluster);
    }

    @Override
    public CompletableFuture<Applied<R>> propose(C command, Duration timeout) {
      return VirtualFuture.of(leadership.propose(command, timeout), cluster);
    }
  }

  @Override
  public CompletableFuture<ClusterConfiguration> change(
      UnaryOperator<MembershipChange> description) {
    return virtual(node.change(description));
  }

  @Override
  public CompletableFuture<ClusterConfiguration> change(
      UnaryOperator<MembershipChange> description, Consumer<String> progress) {
    return virtual(node.change(description, progress));
  }

  @Override
  public CompletableFuture<ClusterConfiguration> changeUnchecked(
      UnaryOperator<MembershipChange> description) {
    return virtual(node.changeUnchecked(description));
  }

  @Override
  public CompletableFuture<Long> decideCommand(long index, CommandDecision decision) {
    return virtual(node.decideCommand(index, decision));
  }

  @Override
  public CompletableFuture<NodeId> transferLeadership() {
    return virtual(node.transferLeadership());
  }

  @Override
  public CompletableFuture<NodeId> transferLeadership(NodeId target) {
    return virtual(node.transferLeadership(target));
  }

  @Override
  public void stepDown() {
    node.stepDown();
  }

  @Override
  public void campaign() {
    node.campaign();
  }

  @Override
  public CompletableFuture<SnapshotMetadata> snapshot() {
    return virtual(node.snapshot());
  }

  @Override
  public CompletableFuture<Backup> backup(Path file) {
    return virtual(node.backup(file));
  }

  @Override
  public RaftStatus status() {
    return node.status();
  }

  @Override
  public Indexed<ClusterConfiguration> committedConfiguration() {
    return node.committedConfiguration();
  }

  @Override
  public RaftMetrics metrics() {
    return node.metrics();
  }

  @Override
  public RaftUsage usage() {
    return node.usage();
  }

  @Override
  public Health health() {
    return node.health();
  }

  @Override
  public void awaitReady() {
    cluster.runUntil(this::isReady);
  }

  @Override
  public void awaitReady(Duration timeout) throws TimeoutException {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
    }
    if (!cluster.runUntil(this::isReady, Duration.ofNanos(Durations.nanos(timeout)))) {
      throw new TimeoutException("not ready in time: " + health().waitsFor());
    }
  }

  private boolean isReady() {
    String reason = status().stopReason();
    if (reason != null) {
      throw RaftException.forCaller(new NodeStoppedException(reason));
    }
    return health().ready();
  }

  @Override
  public void close() {
    node.close();
  }
}
