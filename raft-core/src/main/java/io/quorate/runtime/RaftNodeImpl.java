// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.CommandDecision;
import io.quorate.Health;
import io.quorate.Indexed;
import io.quorate.LeaderService;
import io.quorate.Leadership;
import io.quorate.RaftConfig;
import io.quorate.RaftMetrics;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.RaftUsage;
import io.quorate.ReadConsistency;
import io.quorate.backup.Backup;
import io.quorate.client.WatchCapacity;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Input;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.admin.PendingReconfiguration;
import io.quorate.runtime.admin.PendingTransfer;
import io.quorate.runtime.admission.Admission;
import io.quorate.runtime.admission.BackupAdmission;
import io.quorate.runtime.admission.WatchAdmission;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.metrics.MetricsCollector;
import io.quorate.runtime.metrics.UsageCollector;
import io.quorate.runtime.proposal.CommandAccount;
import io.quorate.runtime.remote.ServedNode;
import io.quorate.runtime.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The {@link RaftNode} of one group. */
final class RaftNodeImpl<C, R> implements RaftNode<C, R>, WatchCapacity, Inspectable {
  private final NodeRuntime<C, R> runtime;
  private final NodeParts<C, R> parts;
  private final NodeId self;
  private final RaftConfig config;
  private final Workers workers;
  private final Admission<C, R> admission;
  private final WatchAdmission watches;
  private final BackupAdmission backups;
  private final ServedNode<C, R> served;

  RaftNodeImpl(NodeRuntime<C, R> runtime, Application<C, R> application) {
    this.runtime = runtime;
    parts = runtime.parts();
    self = parts.node.self();
    config = parts.node.config();
    workers = parts.node.workers();
    admission = admission(application, parts.memory.requests, parts.memory.urgentRequests);
    Admission<C, R> ofClients = admission(
        application, parts.memory.requestsOfClients, parts.memory.urgentRequestsOfClients);
    backups = new BackupAdmission(parts.node, ofClients, parts.snapshots.backups());
    watches = new WatchAdmission(parts.node, admission, parts.apply.watches());
    served = new ServedNode<>(
        this,
        runtime.coreHandle(),
        ofClients,
        backups,
        new WatchAdmission(parts.node, ofClients, parts.apply.watches()),
        parts.apply::stateIndex,
        parts.rules::hasOldRules,
        application.clients());
  }

  @Override
  public long maxWatches() {
    return watches.maxWatches();
  }

  private Admission<C, R> admission(
      Application<C, R> application, ByteBudget budget, ByteBudget reserve) {
    CommandAccount account = new CommandAccount(budget, parts.meters.commands());
    return new Admission<>(
        parts.node,
        application,
        parts.memory,
        account,
        reserve,
        parts.leaseReads,
        parts.apply.linger());
  }

  /** Returns this node as remote clients use it. */
  ServedNode<C, R> served() {
    return served;
  }

  @Override
  public NodeId id() {
    return self;
  }

  @Override
  public CompletableFuture<Applied<R>> propose(C command) {
    return propose(command, config.requestTimeout());
  }

  @Override
  public CompletableFuture<Applied<R>> propose(C command, Duration timeout) {
    return admission.propose(command, timeout, 0);
  }

  @Override
  public CompletableFuture<Applied<R>> proposeOnce(String key, C command) {
    return proposeOnce(key, command, config.requestTimeout());
  }

  @Override
  public CompletableFuture<Applied<R>> proposeOnce(String key, C command, Duration timeout) {
    return admission.proposeOnce(key, command, timeout);
  }

  @Override
  public <T> CompletableFuture<Optional<T>> readWhen(
      Supplier<Optional<T>> condition, Duration timeout) {
    return watches.watch(condition, ReadConsistency.LINEARIZABLE, timeout);
  }

  @Override
  public <T> CompletableFuture<Indexed<T>> readIndexed(
      Supplier<T> query, ReadConsistency consistency) {
    requireNonNull(query, "query");
    return read(() -> indexed(query.get()), consistency);
  }

  private <T> Indexed<T> indexed(T value) {
    long index = parts.apply.stateIndex();
    return new Indexed<>(
        value, index, runtime.coreHandle().history().cursorAt(index).toString());
  }

  @Override
  public <T> CompletableFuture<Indexed<T>> inspect(Supplier<T> query) {
    return admission.readForOperator(
        () -> new Indexed<>(query.get(), parts.apply.stateIndex()), ReadConsistency.LOCAL);
  }

  @Override
  public CompletableFuture<Changes<C>> changes(long from) {
    return changes(from, config.requestTimeout());
  }

  @Override
  public CompletableFuture<Changes<C>> changes(long from, Duration timeout) {
    return admission.changes(Cursor.bare(from - 1), timeout, parts.callbacks);
  }

  @Override
  public CompletableFuture<Changes<C>> changes(String cursor) {
    return changes(cursor, config.requestTimeout());
  }

  @Override
  public CompletableFuture<Changes<C>> changes(String cursor, Duration timeout) {
    return admission.changes(
        Cursor.parse(requireNonNull(cursor, "cursor")), timeout, parts.callbacks);
  }

  @Override
  public CompletableFuture<Backup> backup(Path file) {
    return backups.writeTo(file);
  }

  @Override
  public <T> CompletableFuture<T> read(Supplier<T> query) {
    return read(query, config.requestTimeout());
  }

  @Override
  public <T> CompletableFuture<T> read(Supplier<T> query, Duration timeout) {
    return read(query, ReadConsistency.LINEARIZABLE, timeout);
  }

  @Override
  public <T> CompletableFuture<T> read(Supplier<T> query, ReadConsistency consistency) {
    return read(query, consistency, config.requestTimeout());
  }

  @Override
  public <T> CompletableFuture<T> read(
      Supplier<T> query, ReadConsistency consistency, Duration timeout) {
    return admission.read(query, consistency, timeout);
  }

  @Override
  public <T> CompletableFuture<T> readOn(Executor executor, Supplier<T> query) {
    return readOn(executor, query, ReadConsistency.LINEARIZABLE, config.requestTimeout());
  }

  @Override
  public <T> CompletableFuture<T> readOn(
      Executor executor, Supplier<T> query, ReadConsistency consistency, Duration timeout) {
    return admission.read(query, consistency, timeout, requireNonNull(executor, "executor"));
  }

  @Override
  public CompletableFuture<ClusterConfiguration> change(
      UnaryOperator<MembershipChange> description) {
    return request(description, null);
  }

  @Override
  public CompletableFuture<ClusterConfiguration> change(
      UnaryOperator<MembershipChange> description, Consumer<String> progress) {
    return request(description, requireNonNull(progress, "progress"));
  }

  @Override
  public CompletableFuture<ClusterConfiguration> changeUnchecked(
      UnaryOperator<MembershipChange> description) {
    return admission.submit(
        PendingReconfiguration.unchecked(describe(description), workers.nanoTime()));
  }

  private CompletableFuture<ClusterConfiguration> request(
      UnaryOperator<MembershipChange> description, @Nullable Consumer<String> progress) {
    return admission.submit(
        new PendingReconfiguration(describe(description), progress, workers.nanoTime()));
  }

  private static MembershipChange describe(UnaryOperator<MembershipChange> description) {
    return requireNonNull(
        requireNonNull(description, "description").apply(MembershipChange.NONE), "change");
  }

  @Override
  public LeaderService.Registration whileLeader(LeaderService<C, R> service) {
    requireNonNull(service, "service");
    if (parts.isWitness) {
      throw admission.noStateMachine();
    }
    return parts.leaderServices.add(term -> service.start(new LedTerm(term)));
  }

  /** The leadership of this server in one term. */
  private final class LedTerm implements Leadership<C, R> {
    private final long term;

    LedTerm(long term) {
      this.term = term;
    }

    @Override
    public long fence() {
      return term;
    }

    @Override
    public CompletableFuture<Applied<R>> propose(C command) {
      return propose(command, config.requestTimeout());
    }

    @Override
    public CompletableFuture<Applied<R>> propose(C command, Duration timeout) {
      return admission.propose(command, timeout, term);
    }
  }

  @Override
  public CompletableFuture<NodeId> transferLeadership() {
    return transfer(null);
  }

  @Override
  public CompletableFuture<NodeId> transferLeadership(NodeId target) {
    return transfer(requireNonNull(target, "target"));
  }

  private CompletableFuture<NodeId> transfer(@Nullable NodeId target) {
    return admission.submit(new PendingTransfer(target, workers.nanoTime()));
  }

  @Override
  public CompletableFuture<Long> decideCommand(long index, CommandDecision decision) {
    return admission.decideCommand(
        index, requireNonNull(decision, "decision") == CommandDecision.FAILED);
  }

  @Override
  public void stepDown() {
    runtime.coreHandle().tell(new Input.StepDown());
  }

  @Override
  public void campaign() {
    runtime.coreHandle().tell(new Input.ElectionTimeout());
  }

  @Override
  public CompletableFuture<SnapshotMetadata> snapshot() {
    return admission.snapshot();
  }

  @Override
  public RaftStatus status() {
    CoreStatus core = runtime.coreHandle().status();
    long now = workers.nanoTime();
    List<RaftStatus.Follower> followers = core.progress().stream()
        .map(follower -> new RaftStatus.Follower(
            follower.id(),
            follower.state(),
            follower.matchIndex(),
            follower.lostDisk(),
            follower.diskFull(),
            follower.difference(),
            Duration.ofNanos(Math.max(0, now - follower.heardAt()))))
        .toList();
    return new RaftStatus(
        self,
        core.role(),
        core.term(),
        core.leader(),
        core.base().index() + 1,
        core.last().index(),
        core.commitIndex(),
        core.lastApplied(),
        core.configuration(),
        core.configurationIndex(),
        core.snapshot().index(),
        core.removed(),
        core.lostDisk(),
        core.diskFull(),
        core.stalledIndex() == 0 ? 0 : Math.max(core.stalledIndex(), parts.apply.stateIndex()),
        followers,
        core.stopReason());
  }

  @Override
  public Indexed<ClusterConfiguration> committedConfiguration() {
    return runtime.coreHandle().committedConfiguration();
  }

  @Override
  public RaftMetrics metrics() {
    MetricsCollector collector = new MetricsCollector(workers.nanoTime());
    runtime.addTo(collector);
    return collector.toMetrics(parts.server.log.syncs());
  }

  @Override
  public RaftUsage usage() {
    return UsageCollector.of(parts.server.resources.transport(), List.of(parts.stateMachine));
  }

  @Override
  public Health health() {
    return parts.server.health.with(List.of(parts.health.probe()));
  }

  @Override
  public void close() {
    workers.await(runtime.handOver(), ServerRuntime.CLOSE_LIMIT.toNanos());
    runtime.close();
  }
}
