// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static java.util.Objects.requireNonNullElse;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.client.Preview10Texts;
import io.quorate.core.api.Attempt;
import io.quorate.core.api.Input;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.model.internal.CommandOutcome.FailedTimer;
import io.quorate.runtime.apply.StateMachineGate.ClosedException;
import io.quorate.runtime.context.KeySettings;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.durable.AppliedPositions;
import io.quorate.runtime.durable.StateBatch;
import io.quorate.runtime.feature.Extensions;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.snapshot.SnapshotContent;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.CachedOutcome;
import io.quorate.session.KeyLimits;
import io.quorate.session.KeyTableCapacity;
import io.quorate.session.KeyedCommand;
import io.quorate.session.LogRules;
import io.quorate.session.RefusedCommands;
import io.quorate.session.SessionDecision;
import io.quorate.session.SessionTable;
import io.quorate.session.SkippedCommands;
import io.quorate.session.TimerPause;
import io.quorate.spi.LogOutline;
import io.quorate.text.FailureReason;
import io.quorate.text.Failures;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies entries to the sessions and to the state machine, one after the other, and completes
 * their proposals. Distinguishes a command that fails from a server that fails.
 */
final class CommandApplier<C, R> {
  private static final SafeLogger LOG = SafeLogger.limited(CommandApplier.class);
  private static final LogLimit FAILURES = new LogLimit();

  private final StateMachine<C, R> stateMachine;
  private final Codec<C> codec;
  private final @Nullable ClientAccess<R> clients;
  private final @Nullable KeySettings<R> keys;
  private final Workers.Worker<LoopTask> loop;
  private final AppliedVersion version;
  private final UndoneCommands undone;
  private final Timers timers;
  private final Attempts attempts;

  /** Last index of the log when the node started. */
  private final long foundIndex;

  /** The loop of the group reads only the terms. */
  private volatile SessionTable sessions;

  /** Commands that were not applied. The loop of the group reads them after the index. */
  private volatile SkippedCommands skipped;

  /** Commands that the state machine has refused, which the loop reads in the same way. */
  private volatile RefusedCommands refusals;

  /** The current rules hold. Any thread reads this. */
  private volatile boolean hasCurrentRules;

  /** Limits of the idempotency keys, or null if none are set. Any thread reads them. */
  private volatile @Nullable KeyLimits keyLimits;

  /** Room for further keys after the last batch, or null if there is plenty. For any thread. */
  private volatile @Nullable KeyTableCapacity keyCapacity;

  /** The pause of the timers after the last batch, or null if none fails. For any thread. */
  private volatile @Nullable TimerPause timerPause;

  /** Index of the last command whose result this node has kept for its key, or 0. */
  private long lastResultIndex;

  /** Index of the last entry that may have changed the state. Queries on executors read it. */
  private volatile long begunIndex;

  /** The last command has got past the codec. */
  private boolean isDecoded;

  /** Time of the last command. Many commands have the same one. */
  private Instant time = Instant.EPOCH;

  /** The open transaction of a state machine in a database, or null for any other. */
  private final @Nullable StateBatch batch;

  // The last entry that the state contains, also in an open batch.
  private long lastIndex;
  private long lastTerm;

  /** Index of the last applied entry whose batch has ended. The loop of the group reads it. */
  private volatile long appliedIndex;

  CommandApplier(
      Application<C, R> application,
      Workers.Worker<LoopTask> loop,
      RestoredState restored,
      @Nullable StateBatch batch,
      NodeId self,
      StateMachineGate gate) {
    RecoveredLog found = restored.start().log();
    this.batch = batch;
    this.lastIndex = restored.start().lastApplied();
    this.lastTerm = LogOutline.termAt(found, lastIndex);
    this.undone = new UndoneCommands(application.stateMachine(), found, self);
    this.version = restored.version();
    this.stateMachine = application.stateMachine();
    this.timers = new Timers(stateMachine, gate);
    this.attempts = new Attempts(stateMachine);
    this.codec = application.codec();
    this.clients = application.clients();
    this.keys = application.keys();
    this.loop = loop;
    this.foundIndex = found.lastIndex();
    this.sessions = restored.sessions();
    this.skipped = sessions.skipped();
    this.refusals = sessions.refused();
    this.hasCurrentRules = sessions.rules().isCurrent();
    this.keyLimits = sessions.keyLimits();
    this.keyCapacity = sessions.keyCapacity();
    this.timerPause = sessions.timerPause();
    this.begunIndex = lastIndex;
  }

  /** Returns the sessions as of the last applied entry. */
  SessionTable sessions() {
    return sessions;
  }

  UndoneCommands undone() {
    return undone;
  }

  /** Moves on to the end of a snapshot that the state machine has restored. */
  void onRestored(SnapshotMetadata snapshot, SessionTable restored) {
    version.restored(snapshot);
    timers.onChange();
    sessions = restored;
    skipped = restored.skipped();
    refusals = restored.refused();
    hasCurrentRules = restored.rules().isCurrent();
    keyLimits = restored.keyLimits();
    lastIndex = snapshot.lastIncluded().index();
    lastTerm = snapshot.lastIncluded().term();
    keyCapacity = restored.keyCapacity();
    timerPause = restored.timerPause();
    begunIndex = lastIndex;
  }

  /** Returns the place of the state in the log of this group. */
  StatePosition position(GroupId group) {
    return AppliedPositions.of(group, last(), version.configuration());
  }

  /** Returns the last entry that the state contains, also in an open batch. */
  EntryId last() {
    return new EntryId(lastIndex, lastTerm);
  }

  /** Notes that the state machine has committed all entries that it has received. */
  void onBatchEnded() {
    appliedIndex = lastIndex;
  }

  private void pass(LogEntry entry) {
    lastIndex = entry.index();
    lastTerm = entry.term();
    if (batch == null) {
      appliedIndex = lastIndex;
    }
  }

  /** Tells a caller an outcome now, or at the end of the batch if there is one. */
  private void answer(Runnable answer) {
    if (batch == null) {
      answer.run();
    } else {
      batch.withhold(answer);
    }
  }

  /** Sets how leniently the timers and commands run that follow. */
  void use(Attempt attempt) {
    attempts.use(attempt);
  }

  /** Begins an entry of any kind, whose timers come next. */
  void begin(LogEntry next) {
    begunIndex = next.index();
    StateMachineHooks.beforeEntry(stateMachine, next.index(), version.current());
    timers.beginEntry();
    attempts.beginEntry();
  }

  /**
   * Lets the state machine do what is due before the entry that has begun.
   *
   * @param outcome the outcome of the entry, or null if it has none
   */
  void runTimers(LogEntry next, @Nullable CommandOutcome outcome)
      throws CommandFailure, NodeFailure {
    int maxCalls = sessions.timerCallsBefore(next, outcome);
    try {
      if (attempts.isFirst()) {
        timers.advanceTo(next.time(), maxCalls);
      } else {
        attempts.run(() -> {
          timers.advanceTo(next.time(), maxCalls);
          return null;
        });
      }
    } catch (ClosedException e) {
      throw e;
    } catch (Throwable e) {
      if (!attempts.isUndone(e)) {
        throw timersFailed(e);
      }
      throw failureOfTimer(next, e);
    }
    if (outcome != null && outcome.timer() != null) {
      undone.beforeLeavingOut(next.index());
      sessions.afterTimers(next, outcome);
    }
  }

  /** An entry has only one outcome. So this tries out whether its command will fail too. */
  private CommandFailure failureOfTimer(LogEntry next, Throwable cause) throws NodeFailure {
    Instant deadline = timers.failedDeadline();
    Attempt again = attempts.after(cause);
    String ofCommand = null;
    try {
      if (next.kind().isCommand()) {
        call(next, null, /* needsResult= */ false, /* isKept= */ false);
      }
    } catch (CommandFailure e) {
      ofCommand = e.report().failure().reason();
      again = again == null ? e.report().next() : again;
    }
    var timer = new FailedTimer(timers.calls(), Failures.describe(cause), ofCommand != null);
    var failure = new CommandOutcome(next.index(), true, requireNonNullElse(ofCommand, ""), timer);
    return new CommandFailure(cause, new Input.ApplyFailed(failure, again), deadline);
  }

  /** Makes the present state known to {@link #deadline} and {@link #keyCapacity}. */
  void publish() throws NodeFailure {
    keyCapacity = sessions.keyCapacity();
    TimerPause pause = sessions.timerPause();
    timerPause = pause;
    if (pause != null) {
      timers.publish(pause.until());
      return;
    }
    try {
      timers.publish();
    } catch (ClosedException _) {
      // A closed node needs no deadline, but still reports the entries that it has applied.
    } catch (Throwable e) {
      if (!attempts.isUndone(e)) {
        throw timersFailed(e);
      }
      timers.publish(0); // The servers can vote only on an entry.
    }
  }

  /** Returns the time for which the state needs an entry. For any thread. */
  long deadline() {
    return timers.wanted();
  }

  private NodeFailure timersFailed(Throwable cause) {
    return new NodeFailure(
        "the timers of the state machine failed after index " + lastIndex, cause);
  }

  /**
   * Applies an entry whose timers have run, unless its command counts as failed.
   *
   * @param failed the commands for which the batch has a no-op with the reason
   * @param outcome the outcome of the entry, or null if it has none
   */
  void applyOrLeaveOut(
      LogEntry entry,
      Map<Long, LogEntry> failed,
      @Nullable CommandOutcome outcome,
      @Nullable PendingProposal<C, R> proposal)
      throws CommandFailure, NodeFailure {
    LogEntry leftOut = failed.isEmpty() ? null : failed.get(entry.index());
    if (leftOut != null) {
      leaveOut(leftOut, entry.payload().toUtf8(), proposal);
    } else if (outcome != null && outcome.failsCommand()) {
      leaveOut(entry, outcome.reason(), proposal);
    } else if (LogRules.isPart(entry)) {
      hasCurrentRules = true;
      loop.post(new LoopTask.Wake());
      pass(entry);
    } else {
      apply(entry, proposal);
    }
  }

  /**
   * Applies an entry.
   *
   * @param proposal the proposal for this entry, or null if it was made on another server
   * @throws CommandFailure if the command cannot be applied
   * @throws NodeFailure if this server is broken
   */
  void apply(LogEntry entry, @Nullable PendingProposal<C, R> proposal)
      throws CommandFailure, NodeFailure {
    if (entry.kind().isCommand()) {
      SessionDecision decision = sessions.decide(entry);
      if (decision instanceof SessionDecision.Apply) {
        run(entry, proposal);
      } else {
        skipped = sessions.skipped();
        skip(entry, decision, proposal);
      }
    } else if (!sessions.applyOther(entry)) {
      throw new NodeFailure("applying the log failed", Extensions.unknown(entry));
    } else if (entry.kind() == EntryKind.OPEN_SESSION) {
      if (proposal != null) {
        answer(() -> proposal.answer(Bytes.EMPTY));
      }
    } else if (entry.kind() == EntryKind.EXTENSION) {
      keyLimits = sessions.keyLimits();
    } else {
      version.pass(entry);
    }
    pass(entry);
  }

  /**
   * Applies a part of the beginning of the current rules. The last one replaces the state, and then
   * goes on like any other entry. Returns whether it is the last one.
   */
  boolean applyPartOfRules(LogEntry entry, GroupId group) throws NodeFailure {
    sessions.pass(entry);
    if (!sessions.rules().haveJustBegun()) {
      pass(entry);
      return false;
    }
    begunIndex = entry.index();
    try {
      SnapshotContent.beginRules(
          stateMachine,
          sessions.rules(),
          AppliedPositions.of(group, entry.id(), version.configuration()));
    } catch (Throwable e) {
      throw new NodeFailure("the current rules cannot begin at index " + entry.index(), e);
    }
    timers.onChange();
    return true;
  }

  /** Answers a command that the state machine does not get. */
  private void skip(
      LogEntry entry, SessionDecision decision, @Nullable PendingProposal<C, R> proposal) {
    if (decision instanceof SessionDecision.Repeat repeat) {
      repeat(entry, repeat.result(), proposal);
    } else if (decision instanceof SessionDecision.KeyRefused refused) {
      if (entry.kind() == EntryKind.SESSION_COMMAND) {
        sessions.respond(entry, CachedOutcome.ofFailure(refused.reason()));
      }
      if (proposal != null) {
        answer(refusal(entry, refused, proposal));
      }
    } else if (proposal != null) {
      answer(() -> settle(decision, entry.index(), proposal));
    }
  }

  /** Returns the answer to a command whose key is refused. A full table tells when it has room. */
  private Runnable refusal(
      LogEntry entry, SessionDecision.KeyRefused refused, PendingProposal<C, R> proposal) {
    KeyTableCapacity capacity = sessions.keyCapacity();
    if (capacity == null || refused != SessionDecision.KeyRefused.NO_ROOM) {
      return () -> proposal.failBecause(refused);
    }
    long millis = Math.max(1, capacity.fullUntil() - entry.time());
    return () -> proposal.fail(RaftException.withReason(
        FailureReason.KEYS_FULL,
        new OverloadedException(refused.reason(), Duration.ofMillis(millis))));
  }

  /** Answers a command with the outcome of the first one that had its key. */
  @SuppressWarnings("NullAway") // The state machine may return null.
  private void repeat(
      LogEntry entry, @Nullable Bytes first, @Nullable PendingProposal<C, R> proposal) {
    R result = null;
    boolean isKnown = first != null && keys != null;
    try {
      Bytes encoded = isKnown ? CachedOutcome.resultIn(first) : null;
      result = encoded == null ? null : keys.results().decode(encoded.compact());
    } catch (Throwable e) {
      FAILURES.log(end -> Failures.log(LOG, "a kept result could not be decoded" + end, e));
      isKnown = false;
    }
    if (isKnown) {
      succeed(entry, result, proposal);
    } else if (proposal != null) {
      answer(() -> proposal.fail(OutcomeUnknownException.ofRepeat()));
    }
  }

  /** Runs a command that the sessions have allowed. */
  void run(LogEntry entry, @Nullable PendingProposal<C, R> proposal)
      throws CommandFailure, NodeFailure {
    // An earlier attempt may have changed the caller's object.
    C decoded = proposal == null || !attempts.isFirst() ? null : proposal.decoded();
    R result = call(entry, decoded, proposal != null || isResultKept(entry), /* isKept= */ true);
    if (hasCurrentRules && StateMachineHooks.isRefusal(stateMachine, result)) {
      sessions.onRefused();
      refusals = sessions.refused();
    }
    if (keys != null && KeyedCommand.isIn(entry)) {
      Bytes outcome = encode(result, keys.results()).bytes;
      if (outcome != null) {
        sessions.keepResult(entry, outcome);
        lastResultIndex = entry.index();
      }
    }
    succeed(entry, result, proposal);
    pass(entry);
  }

  /** Returns whether every server keeps the result of a command, for its key or its client. */
  private boolean isResultKept(LogEntry entry) {
    return (keys != null && KeyedCommand.isIn(entry))
        || (clients != null && entry.kind() != EntryKind.COMMAND && sessions.isOfClient());
  }

  private void succeed(LogEntry entry, R result, @Nullable PendingProposal<C, R> proposal) {
    Encoded outcome =
        clients == null || entry.kind() == EntryKind.COMMAND ? null : keep(result, entry, clients);
    if (proposal == null) {
      return;
    }
    // The callbacks of the proposal may ask for the last applied index.
    pass(entry);
    if (batch == null) {
      acknowledge(entry.index(), proposal, result, outcome);
    } else {
      batch.withhold(() -> acknowledge(entry.index(), proposal, result, outcome));
    }
  }

  private void acknowledge(
      long index, PendingProposal<C, R> proposal, R result, @Nullable Encoded outcome) {
    undone.onAcknowledged(index);
    if (!proposal.isOfClient()) {
      proposal.applied(result);
    } else if (outcome == null) {
      proposal.fail(OutcomeUnknownException.ofLostResult(null));
    } else if (outcome.bytes != null) {
      proposal.answer(CachedOutcome.resultIn(outcome.bytes));
    } else {
      proposal.fail(
          OutcomeUnknownException.ofLostResult(Preview10Texts.RESULT_REFUSED + outcome.refusal));
    }
  }

  private R call(LogEntry entry, @Nullable C decoded, boolean needsResult, boolean isKept)
      throws CommandFailure, NodeFailure {
    // The callback of an earlier command may have interrupted this thread. That must not affect
    // this command.
    Thread.interrupted();
    timers.onChange();
    try {
      return attempts.isFirst()
          ? decodeAndApply(entry, decoded, needsResult, isKept)
          : attempts.run(() -> decodeAndApply(entry, null, needsResult, isKept));
    } catch (Throwable e) {
      // A codec reads bytes in memory, so none of its exceptions means a broken server.
      if (e instanceof Exception exception
          ? isDecoded && isFaultOfServer(exception)
          : !attempts.isUndone(e)) {
        throw brokenAt(entry, e);
      }
      var failure = new CommandOutcome(entry.index(), true, Failures.describe(e));
      throw new CommandFailure(e, new Input.ApplyFailed(failure, attempts.after(e)), null);
    }
  }

  private R decodeAndApply(
      LogEntry entry, @Nullable C decoded, boolean needsResult, boolean isKept) {
    isDecoded = false;
    C command =
        decoded != null ? decoded : codec.decode(KeyedCommand.commandIn(entry).compact());
    isDecoded = true;
    if (entry.time() != time.toEpochMilli()) {
      time = Instant.ofEpochMilli(entry.time());
    }
    if (!needsResult) {
      StateMachineHooks.ignoreNextResult(stateMachine);
    }
    if (!isKept) {
      StateMachineHooks.undoNextCommand(stateMachine);
    }
    return stateMachine.apply(
        new Entry<>(entry.index(), entry.term(), time, command, version.current()));
  }

  private boolean isFaultOfServer(Exception failure) {
    try {
      return stateMachine.isFaultOfServer(failure);
    } catch (Throwable e) {
      // A server that stops has no opinion on the command, so this answer can undo nothing.
      Failures.log(LOG, "the state machine failed to judge its exception", e);
      return true;
    }
  }

  private NodeFailure brokenAt(LogEntry entry, Throwable cause) {
    String what = "the state machine failed at index " + entry.index();
    String hint = " (if this happens after each start although the disk, the memory and any"
        + " database are sound, the command is the cause: see Recovery.skip)";
    return entry.index() <= foundIndex
        ? new NodeFailure(what + hint, Remedy.RESTART_OR_SKIP, cause)
        : new NodeFailure(what, cause);
  }

  /**
   * Keeps the result of a remote client's command, because the client may send the command again.
   * Returns null if the command has another origin.
   */
  private @Nullable Encoded keep(R result, LogEntry entry, ClientAccess<R> access) {
    Encoded outcome = sessions.isOfClient() ? encode(result, access.results()) : null;
    if (outcome != null && outcome.bytes != null) {
      sessions.respond(entry, outcome.bytes);
    }
    return outcome;
  }

  /** A result as a kept outcome, or else the reason why the codec has refused it. */
  private record Encoded(@Nullable Bytes bytes, String refusal) {}

  private Encoded encode(R result, Codec<R> results) {
    try {
      return new Encoded(
          result == null ? CachedOutcome.OF_NULL : CachedOutcome.ofResult(results.encode(result)),
          "");
    } catch (Throwable e) {
      // The command was applied nevertheless, on all servers alike.
      FAILURES.log(end -> Failures.log(LOG, "a result could not be encoded" + end, e));
      return new Encoded(null, Failures.describe(e));
    }
  }

  /** Completes a proposal whose command is not applied now. */
  private void settle(SessionDecision decision, long index, PendingProposal<C, R> proposal) {
    if (!(decision instanceof SessionDecision.Duplicate duplicate)) {
      reject(proposal);
      return;
    }
    Bytes outcome = duplicate.response();
    SessionDecision.KeyRefused refused =
        outcome == null ? null : CachedOutcome.keyRefusalIn(outcome);
    if (refused != null) {
      proposal.failBecause(refused);
    } else if (outcome != null && CachedOutcome.isFailure(outcome)) {
      proposal.failBecause(CachedOutcome.failureIn(outcome));
    } else if (outcome != null && proposal.isOfClient()) {
      undone.onAcknowledged(index);
      answerRetry(proposal, CachedOutcome.resultIn(outcome), duplicate.index());
    } else {
      proposal.fail(OutcomeUnknownException.ofLostResult(null));
    }
  }

  /** Answers with the entry that was applied, or with that of the retry if it is not known. */
  @SuppressWarnings({"unchecked", "NullAway"}) // The result for a client is encoded, or null.
  private void answerRetry(PendingProposal<C, R> proposal, @Nullable Bytes result, long first) {
    long term = sessions.termAt(first);
    if (term == 0) {
      proposal.answer(result);
    } else {
      proposal.succeed(new Applied<>((R) result, first, term));
    }
  }

  private void reject(PendingProposal<?, ?> proposal) {
    if (!loop.post(new RejectedProposal(proposal))) {
      proposal.fail(proposal.stopped("closed"));
    }
  }

  /** Completes a proposal that this server has appended, and that the last snapshot may contain. */
  void settleCovered(PendingProposal<?, ?> proposal) {
    long term = sessions.termAt(proposal.index());
    if (term == proposal.takenIn()) {
      proposal.fail(OutcomeUnknownException.ofLostResult(null));
    } else if (term == 0) {
      proposal.fail(PendingProposal.hiddenBySnapshot());
    } else {
      reject(proposal);
    }
  }

  /**
   * Leaves out a command that counts as failed. The sessions must know it nevertheless. Otherwise
   * this server could apply another copy of the command, and the others would not.
   */
  void leaveOut(LogEntry command, String reason, @Nullable PendingProposal<C, R> proposal)
      throws NodeFailure {
    undone.beforeLeavingOut(command.index());
    SessionDecision decision = command.kind().isCommand() ? sessions.decide(command) : null;
    if (decision == null) {
      sessions.pass(command);
    } else if (!(decision instanceof SessionDecision.Apply)) {
      // A repeat has the outcome of the first command, although it was tried out after a timer.
      skip(command, decision, proposal);
      passFailed(command);
      return;
    } else if (command.kind() == EntryKind.SESSION_COMMAND) {
      sessions.respond(command, CachedOutcome.ofFailure(reason));
    }
    if (proposal != null) {
      answer(() -> proposal.fail(new CommandFailedException(reason, null)));
    }
    passFailed(command);
  }

  /** Notes that the command on which {@link #apply} has failed counts as failed everywhere. */
  void onFailed(LogEntry command, Throwable failure) throws NodeFailure {
    undone.beforeLeavingOut(command.index());
    if (command.kind() == EntryKind.SESSION_COMMAND) {
      sessions.respond(command, CachedOutcome.ofFailure(Failures.describe(failure)));
    }
    passFailed(command);
  }

  private void passFailed(LogEntry command) {
    if (command.kind().isCommand() && !sessions.skipped().contains(command.index())) {
      sessions.onFailed(command);
    }
    skipped = sessions.skipped();
    pass(command);
  }

  long begunIndex() {
    return begunIndex;
  }

  long lastResultIndex() {
    return lastResultIndex;
  }

  @Nullable
  KeyTableCapacity keyCapacity() {
    return keyCapacity;
  }

  @Nullable
  TimerPause timerPause() {
    return timerPause;
  }

  long appliedIndex() {
    return appliedIndex;
  }

  /** Returns the commands that were not applied, at least up to {@link #appliedIndex}. */
  SkippedCommands skipped() {
    return skipped;
  }

  /** Returns the commands that were refused, at least up to {@link #appliedIndex}. */
  RefusedCommands refused() {
    return refusals;
  }

  boolean hasCurrentRules() {
    return hasCurrentRules;
  }

  @Nullable
  KeyLimits keyLimits() {
    return keyLimits;
  }
}
