// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.DurableStateMachine;
import io.quorate.Indexed;
import io.quorate.StateMachine;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.InitialState;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.context.KeySettings;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.ProposalLinger;
import io.quorate.runtime.context.StateRefCount;
import io.quorate.runtime.digest.DigestParts;
import io.quorate.runtime.digest.DigestScheduler;
import io.quorate.runtime.durable.LightSnapshots;
import io.quorate.runtime.durable.StateBatch;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.hook.LogHistory;
import io.quorate.runtime.hook.LostEvent;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.metrics.CommandMeter;
import io.quorate.runtime.proposal.AutomaticEntries;
import io.quorate.runtime.read.Watches;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.snapshot.SnapshotParts;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.KeyTableCapacity;
import io.quorate.session.RefusedCommands;
import io.quorate.session.SkippedCommands;
import io.quorate.session.TimerPause;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Builds the parts of one node that call its state machine, and answers other threads' questions
 * about them.
 */
public final class ApplyParts<C, R> implements AutomaticEntries.Needs {
  private static final SafeLogger LOG = SafeLogger.limited(ApplyParts.class);

  private final NodeContext node;
  private final StateMachine<C, R> stateMachine;
  private final StateMachineGate gate = new StateMachineGate();
  private final StateRefCount refCount = new StateRefCount();
  private final @Nullable DurableStateMachine<C, R> durable;
  private final CommandApplier<C, R> commands;
  private final DigestScheduler digests;
  private final ShutdownSnapshot lastSnapshot;
  private final ApplyWorker<C, R> applier;

  /** The state machine has applied entries before this start. */
  private final boolean hasState;

  private final ProposalLinger linger;
  private final Watches watches;
  private final @Nullable KeySettings<R> keys;

  public ApplyParts(
      NodeContext node,
      Application<C, R> application,
      RestoredState restored,
      SnapshotParts snapshots,
      CallbackExecutor callbacks,
      MemberPings pings,
      CommandMeter meter,
      DigestParts digestParts) {
    this.node = node;
    stateMachine = application.stateMachine();
    InitialState start = restored.start();
    hasState = !application.isWitness() && start.lastApplied() > 0;
    durable = stateMachine instanceof DurableStateMachine<C, R> inDatabase ? inDatabase : null;
    StateBatch transaction = durable == null
        ? null
        : new StateBatch(
            durable,
            node.workers(),
            node.config().maxBatchBytes(),
            restored.failedBatch(),
            restored.failedBatchWriter());
    LightSnapshots light =
        durable == null ? null : new LightSnapshots(node, durable, pings, refCount);
    commands =
        new CommandApplier<>(application, node.loop(), restored, transaction, node.self(), gate);
    StateMachineHooks.useHistory(stateMachine, new AppliedHistory());
    digests = new DigestScheduler(stateMachine, node, commands::last, digestParts);
    StateCapture capture =
        new StateCapture(node, stateMachine, commands, snapshots, callbacks, restored, light);
    linger = new ProposalLinger(node.loop());
    watches = new Watches(node.workers(), gate::isClosed);
    keys = application.keys();
    lastSnapshot =
        new ShutdownSnapshot(node.core(), commands, snapshots, keys == null ? null : light);
    applier = new ApplyWorker<>(
        node,
        new ApplyWorker.Parts<>(
            gate, refCount, commands, transaction, capture, digests, digestParts.replay(), watches),
        lastSnapshot,
        meter,
        linger);
  }

  private final class AppliedHistory implements LogHistory {
    @Override
    public Cursor cursorAt(long index) {
      Cursor cursor = node.core().history().cursorAt(index);
      // A command that awaits its outcome is not yet in the state.
      boolean isComparable = index <= commands.last().index()
          && node.core().forkIfComparable(new EntryId(index, cursor.term())).isPresent();
      return isComparable ? cursor : Cursor.bare(index);
    }

    @Override
    public boolean contains(Cursor cursor) {
      return !cursor.history().isEmpty()
          && !cursorAt(cursor.index()).history().isEmpty()
          && node.core().history().contains(cursor, ApplyParts.this::termAt);
    }
  }

  /** Returns the term of an applied entry, or 0 if that was too many terms ago. */
  public long termAt(long index) {
    return commands.sessions().termAt(index);
  }

  /** Returns the way to the loop for the commands of the application. */
  public ProposalLinger linger() {
    return linger;
  }

  /** Returns the watches, which only a query may use. */
  public Watches watches() {
    return watches;
  }

  /**
   * Returns the index of the last entry that a query can have seen so far. On the applier's thread,
   * that is the last entry that the state contains.
   */
  public long stateIndex() {
    return commands.begunIndex();
  }

  /** Returns the room for further idempotency keys, or null if there is plenty. */
  public @Nullable KeyTableCapacity keyCapacity() {
    return commands.keyCapacity();
  }

  /** Returns the pause of the timers, or null unless the last one has failed. */
  public @Nullable TimerPause timerPause() {
    return commands.timerPause();
  }

  /** Returns the last event that no reader could get, or null. */
  public @Nullable LostEvent lostEvent() {
    return StateMachineHooks.lostEvent(stateMachine);
  }

  @Override
  public long deadline() {
    return commands.deadline();
  }

  @Override
  public @Nullable Bytes missingLimits() {
    return keys == null || keys.limits().equals(commands.keyLimits())
        ? null
        : keys.limits().toBytes();
  }

  public void start() {
    node.start(node.applier(), applier);
  }

  /**
   * Lets the applier set its alarm, which it does only after a batch. A snapshot may become due by
   * time.
   */
  public void setAlarm() {
    if (hasState) {
      wake();
    }
  }

  /** Lets the applier run now, also for the tasks that could wait. */
  public void wake() {
    node.applier().post(new ApplyWorker.Barrier(new CompletableFuture<>()));
  }

  /**
   * Returns the index of the last applied entry, even in the middle of a batch. For a state in a
   * database, an entry counts only once it is committed there. A restored snapshot does not raise
   * this index, and it is 0 until the first entry after the start.
   */
  @Override
  public long appliedIndex() {
    return commands.appliedIndex();
  }

  /** Returns the commands that were not applied, at least up to {@link #appliedIndex}. */
  public SkippedCommands skipped() {
    return commands.skipped();
  }

  /** Returns the commands that were refused, at least up to {@link #appliedIndex}. */
  public RefusedCommands refused() {
    return commands.refused();
  }

  /**
   * Returns the deflated state with which all servers can begin the current rules, and its index.
   * Returns null for a database, which is equal on all servers already.
   */
  public @Nullable CompletableFuture<Indexed<Bytes>> stateForRules() {
    if (durable != null) {
      return null;
    }
    StateForRules request = new StateForRules(new CompletableFuture<>());
    node.applier().post(request);
    return request.state();
  }

  /** Returns whether the state is under the current rules. */
  public boolean hasCurrentRules() {
    return commands.hasCurrentRules();
  }

  /**
   * Takes the first digest after the node has caught up, and returns whether the state machine has
   * digests. Only a query may call this.
   */
  public boolean onCaughtUp() {
    return digests.onCaughtUp();
  }

  /** Returns a future that completes when the applier has answered the requests that it has. */
  public CompletableFuture<Void> whenAnswered() {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    if (!node.applier().post(new ApplyWorker.Barrier(answered))) {
      answered.complete(null);
    }
    return answered;
  }

  /**
   * Asks for a last digest, unless the applier has entries to work on, which it must not begin any
   * more. A state machine with paced digests is asked even then, because many entries would
   * otherwise stay unchecked. Returns whether to wait for that digest.
   */
  public boolean requestLastDigest(boolean hasProposals) {
    CoreStatus status = node.core().status();
    return status.stopReason() == null
        && (commands.appliedIndex() >= status.commitIndex() || digests.isPaced())
        && node.applier().post(new ApplyWorker.LastDigest())
        && (!hasProposals || digests.isPaced());
  }

  /**
   * Asks for the {@link ShutdownSnapshot}. Returns a future that completes when the node can close
   * without a loss of results.
   */
  public CompletableFuture<Void> requestLastSnapshot() {
    if (!lastSnapshot.request()
        || !node.applier().post(new ApplyWorker.Barrier(new CompletableFuture<>()))) {
      lastSnapshot.skip();
    }
    return lastSnapshot.ended();
  }

  /**
   * Allows no further call of the state machine. Returns a future that completes when the present
   * calls have ended, and a state in a database has been closed.
   *
   * @param capturesEnded completes when the last capture has been closed
   */
  public CompletableFuture<Void> endCalls(CompletableFuture<Void> capturesEnded) {
    CompletableFuture<Void> ended = CompletableFuture.allOf(gate.close(), refCount.close());
    DurableStateMachine<C, R> database = durable;
    return database == null
        ? ended
        : CompletableFuture.allOf(ended, capturesEnded).thenCompose(_ -> close(database));
  }

  /** Calls the state machine on a thread for state machines, which the caller may not be. */
  private CompletableFuture<Void> close(DurableStateMachine<C, R> database) {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    Workers.Worker<Boolean> worker = node.workers().worker("apply");
    worker.start(
        once -> {
          Thread.interrupted();
          database.onClosed();
          return Long.MAX_VALUE;
        },
        (failure, once) ->
            Failures.log(LOG, node.name() + ": the state machine failed to close", failure));
    worker.post(true);
    worker.close(Duration.ZERO);
    worker.whenEnded(() -> closed.complete(null));
    return closed;
  }

  public BlockedThreadLog blockedThreadLog() {
    return applier.blockedThreadLog();
  }
}
