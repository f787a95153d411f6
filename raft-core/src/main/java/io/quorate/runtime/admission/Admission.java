// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admission;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.CommandFailedException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.client.LockDirectory;
import io.quorate.client.UrgentCommands;
import io.quorate.concurrent.RequestFuture;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.admin.PendingDecision;
import io.quorate.runtime.admin.PendingForce;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.backpressure.NodeMemory;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.ProposalLinger;
import io.quorate.runtime.hook.ExactCodec;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.proposal.CommandAccount;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.proposal.VersionNeed;
import io.quorate.runtime.read.LeaseReads;
import io.quorate.runtime.read.PendingFeedRead;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.FollowerRejections;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.snapshot.PendingSnapshot;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.KeyedCommand;
import io.quorate.session.SessionCommand;
import io.quorate.text.FailureReason;
import io.quorate.text.Failures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entrance of a node. It checks a request, reserves its memory, and passes it to the loop. A
 * node has one for its application and one for remote clients, which differ only in their budgets.
 */
public final class Admission<C, R> {
  private final NodeContext node;
  private final Workers workers;
  private final Application<C, R> application;
  private final NodeMemory memory;
  private final CommandAccount account;
  private final CommandAccount reserve;
  private final UrgentCommands urgent;
  private final ByteBudget budget;
  private final LeaseReads leaseReads;
  private final ProposalLinger linger;

  /**
   * Creates an entrance.
   *
   * @param reserve memory for the urgent commands that find no room in the account
   */
  public Admission(
      NodeContext node,
      Application<C, R> application,
      NodeMemory memory,
      CommandAccount account,
      ByteBudget reserve,
      LeaseReads leaseReads,
      ProposalLinger linger) {
    this.node = node;
    this.workers = node.workers();
    this.application = application;
    this.memory = memory;
    this.account = account;
    this.reserve = new CommandAccount(reserve, account.meter());
    this.urgent = UrgentCommands.of(application.codec());
    this.budget = account.budget();
    this.leaseReads = leaseReads;
    this.linger = linger;
  }

  /**
   * Proposes a command of the application.
   *
   * @param fence term in which this server must append the command, or 0 for any
   */
  public CompletableFuture<Applied<R>> propose(C command, Duration timeout, long fence) {
    return propose(null, command, timeout, fence);
  }

  /** Proposes a command of the application with an idempotency key. */
  public CompletableFuture<Applied<R>> proposeOnce(String key, C command, Duration timeout) {
    KeyedCommand.checkKey(requireNonNull(key, "key"));
    if (!application.isWitness()) {
      requireKeys();
    }
    return propose(key, command, timeout, 0);
  }

  /** Throws an IllegalStateException if this server takes no commands with idempotency keys. */
  public void requireKeys() {
    if (application.keys() == null) {
      throw new IllegalStateException(
          node.self() + " takes no idempotency keys: call RaftNode.Builder.keys");
    }
  }

  private CompletableFuture<Applied<R>> propose(
      @Nullable String key, C command, Duration timeout, long fence) {
    if (application.isWitness()) {
      return RequestFuture.failed(noStateMachine());
    }
    requireNonNull(command, "command");
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    Bytes encoded;
    C decoded;
    VersionNeed need;
    try {
      // A separator in a text could make another command out of this one, and that could be valid.
      application.stateMachine().validate(command);
      try {
        encoded = requireNonNull(application.codec().encode(command), "the codec has encoded null");
      } catch (Throwable e) {
        return refused(e);
      }
      if (isTooLarge(encoded.size())) {
        return refuseForSize(encoded);
      }
      try {
        decoded = decodeUnchecked(encoded); // The command is not decoded again when it is applied.
      } catch (Throwable e) {
        return refused(e);
      }
      application.stateMachine().validate(decoded);
      need = needOf(decoded);
      if (key == null) {
        KeyedCommand.checkPlain(encoded);
      } else {
        encoded = KeyedCommand.of(key, encoded);
        if (isTooLarge(encoded.size())) {
          return refuseForSize(encoded);
        }
      }
    } catch (Error e) {
      return refused(e);
    } catch (Throwable e) {
      return RequestFuture.failed(CommandFailedException.ofInvalid(Failures.describe(e), e));
    }
    CommandAccount charged;
    try {
      charged = charge(EntryKind.COMMAND, encoded);
    } catch (OverloadedException e) {
      return RequestFuture.failed(e);
    }
    PendingProposal<C, R> proposal =
        new PendingProposal<>(encoded, decoded, charged, now, deadline, fence);
    proposal.need(need);
    if (!linger.post(proposal, now)) {
      proposal.fail(proposal.stopped("closed"));
    }
    return proposal.future();
  }

  /** Fails a command that may be valid, because the codec or the JVM has failed. */
  private CompletableFuture<Applied<R>> refused(Throwable cause) {
    return RequestFuture.failed(CommandFailedException.ofRefusal(Failures.describe(cause), cause));
  }

  /**
   * Checks a command of a remote client, or the opening of its session, and reserves its memory.
   * The caller must have asked {@link #whyTooLarge}, and must {@link #submit} the proposal.
   *
   * @param payload payload of the entry, with the number that the client has given to the command
   * @return proposal that completes with the encoded result
   * @throws OverloadedException if there is no room
   */
  public PendingProposal<C, Bytes> prepareEncoded(EntryKind kind, Bytes payload, Duration timeout) {
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    C decoded = null;
    if (kind == EntryKind.SESSION_COMMAND) {
      decoded = decode(KeyedCommand.commandIn(payload.from(SessionCommand.HEADER_BYTES)));
    }
    VersionNeed need = decoded == null ? null : needOf(decoded);
    PendingProposal<C, Bytes> proposal =
        PendingProposal.ofClient(kind, payload, decoded, charge(kind, payload), now, deadline);
    proposal.need(need);
    return proposal;
  }

  /** Returns the need of a command for a later version than this server knows, or null. */
  private @Nullable VersionNeed needOf(C command) {
    int version = node.core().version();
    IllegalArgumentException first = whyNotIn(version, command);
    if (first == null) {
      return null;
    }
    do {
      version++;
    } while (version < application.stateMachine().version() && whyNotIn(version, command) != null);
    return new VersionNeed(
        version, CommandFailedException.ofRefusal(Failures.describe(first), first));
  }

  private @Nullable IllegalArgumentException whyNotIn(int version, C command) {
    try {
      StateMachineHooks.requireVersion(application.stateMachine(), command, version);
      return null;
    } catch (IllegalArgumentException e) {
      return e;
    }
  }

  /**
   * Reserves the memory of a command. Returns the account that has given it. Nothing may fail
   * between this call and the creation of the request, which frees the bytes at its end.
   *
   * @throws OverloadedException if there is no room
   */
  private CommandAccount charge(EntryKind kind, Bytes payload) {
    long weight = PendingProposal.weight(payload);
    OverloadedException overload = memory.reserveCommand(budget, weight);
    if (overload == null) {
      return account;
    }
    if (urgent.isUrgentEntry(kind, payload) && memory.reserveUrgent(reserve.budget(), weight)) {
      return reserve;
    }
    account.meter().failed(overload);
    // The status can wait for the loop, which a thread of the application must not do.
    throw budget == memory.requestsOfClients && memory.isLogFull()
        ? FollowerRejections.ofOwnFault(node.core().status(), overload)
        : overload;
  }

  /** Reads on the thread of the applier. */
  public <T> CompletableFuture<T> read(
      Supplier<T> query, ReadConsistency consistency, Duration timeout) {
    return read(query, consistency, timeout, null);
  }

  /**
   * Passes a read to the state machine if a lease allows that, and to the loop otherwise.
   *
   * @param executor runs the query, or null for the applier
   */
  public <T> CompletableFuture<T> read(
      Supplier<T> query,
      ReadConsistency consistency,
      Duration timeout,
      @Nullable Executor executor) {
    if (application.isWitness()) {
      return RequestFuture.failed(noStateMachine());
    }
    requireNonNull(query, "query");
    requireNonNull(consistency, "consistency");
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    if (!budget.take(PendingRead.WEIGHT)) {
      return RequestFuture.failed(budget.refusal(PendingRead.WEIGHT));
    }
    PendingRead<T> read =
        new PendingRead<>(asOwn(query), executor, consistency, budget, now, deadline);
    markIfRemote(read);
    return leaseReads.take(read) ? read.future() : submit(read);
  }

  <T> Supplier<T> asOwn(Supplier<T> query) {
    return StateMachineHooks.asOwnQuery(application.stateMachine(), query);
  }

  /** Reads even if the state is marked as diverged. */
  public <T> CompletableFuture<T> readForOperator(Supplier<T> query, ReadConsistency consistency) {
    if (application.isWitness()) {
      return RequestFuture.failed(noStateMachine());
    }
    long now = workers.nanoTime();
    long deadline = deadline(now, node.config().requestTimeout());
    return budget.take(PendingRead.WEIGHT)
        ? new PendingRead<>(query, consistency, budget, now, deadline)
            .ofOperator()
            .submitTo(node.loop())
        : RequestFuture.failed(budget.refusal(PendingRead.WEIGHT));
  }

  /** Reads the applied commands for the application. The worker for its calls decodes them. */
  public CompletableFuture<Changes<C>> changes(
      Cursor after, Duration timeout, CallbackExecutor callbacks) {
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    return readFeed(
        after.index() + 1,
        () -> PendingFeedRead.ofUser(after, application.codec(), callbacks, budget, now, deadline));
  }

  /** Reads the applied commands for a remote client, without decoding them. */
  public CompletableFuture<Changes<Bytes>> encodedChanges(Cursor after, Duration timeout) {
    long now = workers.nanoTime();
    long deadline = deadline(now, timeout);
    return readFeed(
        after.index() + 1, () -> PendingFeedRead.ofClient(after, budget, now, deadline));
  }

  private <T> CompletableFuture<Changes<T>> readFeed(
      long from, Supplier<PendingFeedRead<T>> request) {
    if (application.isWitness()) {
      return RequestFuture.failed(noStateMachine());
    }
    if (from < 1) {
      throw new IllegalArgumentException("there is no index " + from + ": the first one is 1");
    }
    if (!budget.take(PendingFeedRead.WEIGHT)) {
      return RequestFuture.failed(budget.refusal(PendingFeedRead.WEIGHT));
    }
    return submit(request.get());
  }

  public CompletableFuture<SnapshotMetadata> snapshot() {
    return snapshot(PendingSnapshot.Purpose.COPY);
  }

  CompletableFuture<SnapshotMetadata> snapshot(PendingSnapshot.Purpose purpose) {
    return application.isWitness()
        ? RequestFuture.failed(noStateMachine())
        : new PendingSnapshot(workers.nanoTime(), purpose).submitTo(node.loop());
  }

  /**
   * Forces a configuration on this server, after the majority of the cluster is lost.
   *
   * @param last last entry of {@code CoreHandle.forkPoint}
   * @param voters servers that become the only members
   * @param running other servers that run
   * @return completes when these voters have elected a leader
   */
  public CompletableFuture<ClusterConfiguration> forceConfiguration(
      EntryId last, List<NodeId> voters, List<NodeId> running) {
    long now = workers.nanoTime();
    return submit(new PendingForce(
        last, voters, running, now, deadline(now, node.config().requestTimeout())));
  }

  public CompletableFuture<Long> decideCommand(long index, boolean asFailed) {
    long now = workers.nanoTime();
    return submit(
        new PendingDecision(index, asFailed, now, deadline(now, node.config().requestTimeout())));
  }

  /** Passes a request to the loop. It must have reserved the memory that it frees at its end. */
  public <T> CompletableFuture<T> submit(PendingRequest<T> request) {
    markIfRemote(request);
    return request.submitTo(node.loop());
  }

  private void markIfRemote(PendingRequest<?> request) {
    if (budget == memory.requestsOfClients) {
      request.markRemote();
    }
  }

  /** Returns why remote clients must use another server, or null if this one can serve them. */
  public @Nullable String whyNoMember() {
    return application.isWitness() ? noStateMachine().getMessage() : node.core().whyNoMember();
  }

  /** Returns the failure for a request that a witness cannot serve. */
  public UnsupportedOperationException noStateMachine() {
    return new UnsupportedOperationException(
        node.self() + " is a witness, which has no state machine: use another server");
  }

  /** Decodes a command and checks it, so that no broken command reaches the log. */
  private C decode(Bytes encoded) {
    ExactCodec.check(application.codec(), encoded);
    C decoded = decodeUnchecked(encoded);
    application.stateMachine().validate(decoded);
    return decoded;
  }

  private C decodeUnchecked(Bytes encoded) {
    return requireNonNull(application.codec().decode(encoded), "the codec has decoded null");
  }

  ByteBudget budget() {
    return budget;
  }

  static long deadline(long now, Duration timeout) {
    if (requireNonNull(timeout, "timeout").isZero() || timeout.isNegative()) {
      throw new IllegalArgumentException("timeout is " + timeout + ", must be positive");
    }
    return now + Durations.nanos(timeout);
  }

  private boolean isTooLarge(int bytes) {
    return bytes > node.config().maxCommandBytes();
  }

  private IllegalArgumentException tooLarge(int bytes) {
    return new IllegalArgumentException("the command has " + bytes + " bytes, but the limit is "
        + node.config().maxCommandBytes() + " (RaftConfig.maxCommandBytes)");
  }

  private CompletableFuture<Applied<R>> refuseForSize(Bytes encoded) {
    Throwable cause = tooLarge(encoded.size());
    return RequestFuture.failed(RaftException.withReason(
        FailureReason.TOO_LARGE,
        CommandFailedException.ofInvalid(Failures.describe(cause), cause)));
  }

  /** Returns why a command of this size is refused, or null if it is within the limit. */
  public @Nullable String whyTooLarge(int bytes) {
    return isTooLarge(bytes) ? Failures.describe(tooLarge(bytes)) : null;
  }

  /** Returns the state machine if it is that of the structures, or null. */
  public @Nullable LockDirectory<C, R> locks() {
    return application.stateMachine() instanceof LockDirectory<C, R> locks ? locks : null;
  }
}
