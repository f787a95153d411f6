// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.CommandDecision;
import io.quorate.CommandFailedException;
import io.quorate.Health;
import io.quorate.LeaderService;
import io.quorate.Leadership;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.RaftException;
import io.quorate.RaftMetrics;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotFailedException;
import io.quorate.backup.Backup;
import io.quorate.backup.BackupWriter;
import io.quorate.core.CoreStatus;
import io.quorate.core.Input;
import io.quorate.core.Standings;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.admin.PendingDecision;
import io.quorate.runtime.admin.PendingForce;
import io.quorate.runtime.admin.PendingReconfiguration;
import io.quorate.runtime.admin.PendingTransfer;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.health.StateFindings;
import io.quorate.runtime.metrics.Measurement;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.proposal.CommandAccount;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.read.PendingFeedRead;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.snapshot.BackupSource;
import io.quorate.runtime.snapshot.PendingSnapshot;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Failures;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.SessionCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The {@link RaftNode} of one group. */
public final class RaftNodeImpl<C, R> implements RaftNode<C, R> {
  private final ServerRuntime server;
  private final NodeId self;
  private final NodeSettings<C, R> settings;
  private final RaftConfig config;
  private final Workers workers;
  private final NodeRuntime<C, R> runtime;
  private final SyncMeter syncs;
  private final CommandAccount own;
  private final CommandAccount ofClients;

  RaftNodeImpl(ServerRuntime server, NodeSettings<C, R> settings, NodeRuntime<C, R> runtime) {
    this.server = server;
    this.settings = settings;
    this.config = settings.config();
    this.workers = server.parts().workers;
    this.self = server.parts().self();
    this.runtime = runtime;
    this.syncs = server.parts().log.syncs();
    this.own = runtime.ownAccount();
    this.ofClients = runtime.clientAccount();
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
    return propose(command, timeout, 0);
  }

  /**
   * Proposes a command.
   *
   * @param fence term in which this server must append the command, or 0 for any
   */
  private CompletableFuture<Applied<R>> propose(C command, Duration timeout, long fence) {
    if (settings.isWitness()) {
      return CompletableFuture.failedFuture(noStateMachine());
    }
    requireNonNull(command, "command");
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    Bytes encoded;
    C decoded;
    try {
      // A separator in a text could make another command out of this one, and that could be valid.
      settings.stateMachine().validate(command);
      encoded = encode(command);
      // The command is not decoded again when it is applied.
      decoded = decode(encoded);
    } catch (Throwable e) {
      return CompletableFuture.failedFuture(
          CommandFailedException.ofRefusal(Failures.describe(e), e));
    }
    // Nothing may fail between here and the creation of the request, which frees the bytes at its
    // end.
    OverloadedException overload =
        runtime.memory().reserveCommand(own.budget(), PendingProposal.weight(encoded));
    if (overload != null) {
      return refused(overload);
    }
    PendingProposal<C, R> proposal =
        new PendingProposal<>(encoded, decoded, own, now, deadline, fence);
    runtime.submit(proposal);
    return proposal.future();
  }

  /**
   * Proposes a command of a remote client, or the opening of its session.
   *
   * @param payload payload of the entry, with the number that the client has given to the command
   * @return completes with the encoded result
   */
  CompletableFuture<Applied<Bytes>> proposeFor(EntryKind kind, Bytes payload, Duration timeout) {
    long now = workers.nanoTime();
    C decoded = null;
    if (kind == EntryKind.SESSION_COMMAND) {
      Bytes command = payload.from(SessionCommand.HEADER_BYTES);
      checkSize(command);
      decoded = decode(command);
    }
    OverloadedException overload =
        runtime.memory().reserveCommand(ofClients.budget(), PendingProposal.weight(payload));
    if (overload != null) {
      return refused(overload);
    }
    PendingProposal<C, Bytes> proposal =
        PendingProposal.ofClient(kind, payload, decoded, ofClients, now, deadline(now, timeout));
    runtime.submit(proposal);
    return proposal.future();
  }

  /** Returns why remote clients must use another server, or null if this one can serve them. */
  @Nullable
  String whyNoMember() {
    return settings.isWitness()
        ? noStateMachine().getMessage()
        : runtime.group().whyNoMember();
  }

  private UnsupportedOperationException noStateMachine() {
    return new UnsupportedOperationException(
        self + " is a witness, which has no state machine: use another server");
  }

  /** Reads for a remote client; see {@link #read(Supplier, ReadConsistency, Duration)}. */
  <T> CompletableFuture<T> readFor(
      Supplier<T> query, ReadConsistency consistency, Duration timeout) {
    return read(query, consistency, timeout, ofClients.budget());
  }

  @Override
  public CompletableFuture<Changes<C>> changes(long from) {
    return changes(from, config.requestTimeout());
  }

  @Override
  public CompletableFuture<Changes<C>> changes(long from, Duration timeout) {
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    return submit(
        from,
        own.budget(),
        () -> PendingFeedRead.ofUser(
            from, settings.codec(), runtime.userCalls(), own.budget(), now, deadline));
  }

  /** Reads the applied commands for a remote client, without decoding them. */
  public CompletableFuture<Changes<Bytes>> changesFor(long from, Duration timeout) {
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    ByteBudget budget = ofClients.budget();
    return submit(from, budget, () -> PendingFeedRead.ofClient(from, budget, now, deadline));
  }

  private <T> CompletableFuture<Changes<T>> submit(
      long from, ByteBudget budget, Supplier<PendingFeedRead<T>> request) {
    if (settings.isWitness()) {
      return CompletableFuture.failedFuture(noStateMachine());
    }
    if (from < 1) {
      throw new IllegalArgumentException("there is no index " + from + ": the first one is 1");
    }
    if (!budget.take(PendingFeedRead.WEIGHT)) {
      return CompletableFuture.failedFuture(budget.refusal(PendingFeedRead.WEIGHT));
    }
    PendingFeedRead<T> reader = request.get();
    runtime.submit(reader);
    return reader.future();
  }

  /** Returns the backups that remote clients make of this server. */
  BackupSource backups() {
    return runtime.backups();
  }

  @Override
  public CompletableFuture<Backup> backup(Path file) {
    requireNonNull(file, "file");
    try {
      BackupWriter.requireNew(file);
      return beginBackup(false).thenCompose(backup -> backups().write(backup, file));
    } catch (IOException | RaftException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Takes a snapshot that contains every command that had completed before this call.
   *
   * @param isNamed whether an operator wants the state of this server even if it is blamed
   */
  CompletableFuture<Backup> beginBackup(boolean isNamed) {
    Runnable check = isNamed ? () -> {} : this::requireUnblamedState;
    backups().requireRoom();
    check.run();
    return readFor(() -> true, ReadConsistency.LINEARIZABLE, config.requestTimeout())
        .thenCompose(upToDate -> snapshot())
        .thenApply(snapshot -> {
          check.run(); // The verdict may have come while the snapshot was written.
          return backups().begin(snapshot.lastIncluded());
        });
  }

  private void requireUnblamedState() {
    Standings standings = runtime.group().standings();
    if (standings.withheld()) {
      throw new SnapshotFailedException(StateFindings.problem(id(), standings.own())
          + ". Back up another server. If this state is the right one, name the server (quorate"
          + " backup --from), or transfer the leadership to it first");
    }
  }

  /** Decodes a command and checks it, so that no broken command reaches the log. */
  private C decode(Bytes encoded) {
    C decoded = requireNonNull(settings.codec().decode(encoded), "the codec has decoded null");
    settings.stateMachine().validate(decoded);
    return decoded;
  }

  private static long deadline(long now, Duration timeout) {
    if (requireNonNull(timeout, "timeout").isZero() || timeout.isNegative()) {
      throw new IllegalArgumentException("timeout is " + timeout + ", must be positive");
    }
    return now + Durations.nanos(timeout);
  }

  private Bytes encode(C command) {
    Bytes encoded = settings.codec().encode(command);
    checkSize(encoded);
    return encoded;
  }

  private void checkSize(Bytes encoded) {
    if (encoded.size() > config.maxCommandBytes()) {
      throw new IllegalArgumentException("the command has "
          + encoded.size()
          + " bytes, but the limit is "
          + config.maxCommandBytes()
          + " (RaftConfig.maxCommandBytes)");
    }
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
    return read(query, consistency, timeout, own.budget());
  }

  private <T> CompletableFuture<T> read(
      Supplier<T> query, ReadConsistency consistency, Duration timeout, ByteBudget budget) {
    if (settings.isWitness()) {
      return CompletableFuture.failedFuture(noStateMachine());
    }
    requireNonNull(query, "query");
    requireNonNull(consistency, "consistency");
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    if (!budget.take(PendingRead.WEIGHT)) {
      return CompletableFuture.failedFuture(budget.refusal(PendingRead.WEIGHT));
    }
    PendingRead<T> read = new PendingRead<>(query, consistency, budget, now, deadline);
    runtime.read(read);
    return read.future();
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
    PendingReconfiguration request =
        PendingReconfiguration.unchecked(describe(description), workers.nanoTime());
    runtime.submit(request);
    return request.future();
  }

  private CompletableFuture<ClusterConfiguration> request(
      UnaryOperator<MembershipChange> description, @Nullable Consumer<String> progress) {
    PendingReconfiguration request =
        new PendingReconfiguration(describe(description), progress, workers.nanoTime());
    runtime.submit(request);
    return request.future();
  }

  private static MembershipChange describe(UnaryOperator<MembershipChange> description) {
    return requireNonNull(
        requireNonNull(description, "description").apply(MembershipChange.NONE), "change");
  }

  @Override
  public LeaderService.Registration whileLeader(LeaderService<C, R> service) {
    requireNonNull(service, "service");
    if (settings.isWitness()) {
      throw noStateMachine();
    }
    return runtime.leaderServices().add(term -> service.start(new LedTerm(term)));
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
      return RaftNodeImpl.this.propose(command, timeout, term);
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
    PendingTransfer request = new PendingTransfer(target, workers.nanoTime());
    runtime.submit(request);
    return request.future();
  }

  /** Returns the core, for requests of operators. */
  CoreHandle core() {
    return runtime.group();
  }

  /**
   * Forces a configuration on this server, after the majority of the cluster is lost.
   *
   * @param last last entry of {@link CoreHandle#forkPoint}
   * @param voters servers that become the only members
   * @param running other servers that run
   * @return completes when these voters have elected a leader
   */
  CompletableFuture<ClusterConfiguration> forceConfiguration(
      EntryId last, List<NodeId> voters, List<NodeId> running) {
    long now = workers.nanoTime();
    PendingForce request =
        new PendingForce(last, voters, running, now, deadline(now, config.requestTimeout()));
    runtime.submit(request);
    return request.future();
  }

  @Override
  public CompletableFuture<Long> decideCommand(long index, CommandDecision decision) {
    boolean asFailed = requireNonNull(decision, "decision") == CommandDecision.FAILED;
    long now = workers.nanoTime();
    PendingDecision request =
        new PendingDecision(index, asFailed, now, deadline(now, config.requestTimeout()));
    runtime.submit(request);
    return request.future();
  }

  @Override
  public void stepDown() {
    runtime.group().tell(new Input.StepDown());
  }

  @Override
  public void campaign() {
    runtime.group().tell(new Input.ElectionTimeout());
  }

  @Override
  public CompletableFuture<SnapshotMetadata> snapshot() {
    if (settings.isWitness()) {
      return CompletableFuture.failedFuture(noStateMachine());
    }
    PendingSnapshot request = new PendingSnapshot(workers.nanoTime());
    runtime.submit(request);
    return request.future();
  }

  @Override
  public RaftStatus status() {
    CoreStatus core = runtime.group().status();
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
        core.stalledIndex(),
        followers,
        core.stopReason());
  }

  @Override
  public RaftMetrics metrics() {
    Measurement measurement = new Measurement(workers.nanoTime());
    runtime.addTo(measurement);
    return measurement.toMetrics(syncs);
  }

  @Override
  public Health health() {
    return server.parts().health.with(List.of(runtime.health().check()));
  }

  /** Refuses a command because too many bytes wait. */
  private <T> CompletableFuture<T> refused(OverloadedException refusal) {
    own.meter().failed(refusal);
    return CompletableFuture.failedFuture(refusal);
  }

  @Override
  public void close() {
    workers.await(runtime.handOver(), ServerRuntime.CLOSE_LIMIT.toNanos());
    runtime.close();
  }
}
