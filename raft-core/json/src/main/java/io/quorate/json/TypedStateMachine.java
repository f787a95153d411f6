// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.json.format.StoredState;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.json.state.StateReaders;
import io.quorate.json.state.TrackedState;
import io.quorate.model.Bytes;
import io.quorate.runtime.hook.FrozenDigest;
import io.quorate.runtime.hook.LogHistory;
import io.quorate.runtime.hook.LostEvent;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StateSize;
import io.quorate.runtime.hook.StrictChecks;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One server's replica of a {@link TypedService}, with snapshots and digests.
 *
 * <pre>{@code
 * var machine = Ledger.SERVICE.newStateMachine();
 * var node = machine.nodeBuilder().transport(transport).dataDirectory(data).seeds(seeds).start();
 * BlockingCaller<Ledger> bank = machine.caller(node).blocking();
 * }</pre>
 *
 * <p>With the Spring Boot starter, declare it as a bean, and inject its {@link BlockingCaller} or
 * its {@link Caller}.
 *
 * @param <S> type of the state
 */
@SuppressWarnings("exports") // Only the library calls the hooks.
public final class TypedStateMachine<S> extends StateMachineHooks
    implements TimedStateMachine<TypedCommand<S, ?>, Bytes> {

  private static final String SETUP_WRITES = "the setup changes a stored field, so a restored"
      + " server would differ from the others. Let withSetup set only transient fields, and give"
      + " the stored field that value in its initializer.";

  /**
   * Work for one entry after which a timer that stays due, and does not shrink the state, is not
   * called again: its calls, plus the elements that it has replaced. A replay must make the same
   * calls, so this number must never change.
   */
  private static final int MAX_TIMER_EFFORT = 100_000;

  private final StrictChecks strict = strictChecks(this);
  private final TypedService<S> service;
  private final StoredState<S> stored;
  private final StateReaders<S> readers;
  final MistakeCheck<S> check;
  final Emitter events;
  private final TrackedState<S> tracked;

  /** The JSON of the state of an empty log. */
  private final byte[] empty;

  private Rules rules = Rules.CURRENT;

  /** Whether a node will run this state machine, and has not yet named the rules of its log. */
  private boolean awaitsRules;

  private long replayEnd;
  private boolean hasTakenBack;
  private boolean ignoresNextResult;
  private boolean undoesNextCommand;

  /** Work of the calls of the present {@link #onTime} so far. */
  private long timerEffort;

  /** Creates a replica, unless the service has these faults of its types, or further ones. */
  TypedStateMachine(TypedService<S> service, List<String> faults) {
    this.service = service;
    Class<?> type = service.state.type().getRawClass();
    S first = service.empty.get();
    if (!type.isInstance(first)) {
      throw new IllegalArgumentException("the commands need a state of " + type);
    }
    stored = new StoredState<>(service.state, first, service.settings.sharing, type);

    check = new MistakeCheck<>(service.state, service.settings.version);
    events = new Emitter(service.settings.events, check);
    Set<String> problems = new LinkedHashSet<>(faults);
    // A type that cannot be stored also fails the empty state, with the same repair.
    S twin = stored.start(problem -> {
      if (faults.stream()
          .noneMatch(fault -> problem.contains(fault.substring(0, fault.indexOf(':') + 1)))) {
        problems.add(problem);
      }
    });
    if (twin == null) {
      throw ServiceFormat.refusal(problems);
    }
    empty = stored.write(first);
    tracked = new TrackedState<>(
        service.state, service.settings.sharing, service.settings.setup, twin, strict);
    readers =
        new StateReaders<>(tracked, service.state, stored.snapshots, size -> size.reportFor(this));
    if (!load(stored.read(empty, rules))) {
      problems.add(SETUP_WRITES);
    }
    if (!problems.isEmpty()) {
      throw ServiceFormat.refusal(problems);
    }
  }

  /** Continues with a state that has just been read, and returns whether the setup is right. */
  private boolean load(S restored) {
    StateSize.NONE.reportFor(this);
    events.ring.restart(events.ring.index());
    return tracked.load(restored, rules, service.state::digest);
  }

  /** Returns the service of this replica. */
  public TypedService<S> service() {
    return service;
  }

  /** Returns the builder of a server for this replica, which lacks only what any server needs. */
  public RaftNode.Builder<TypedCommand<S, ?>, Bytes> nodeBuilder() {
    return configure(RaftNode.builder(this, service.commandCodec()));
  }

  /**
   * Gives the service's settings to a builder that has this state machine, such as that of
   * {@link io.quorate.RaftServer#node}, and returns the builder.
   */
  public RaftNode.Builder<TypedCommand<S, ?>, Bytes> configure(
      RaftNode.Builder<TypedCommand<S, ?>, Bytes> node) {

    awaitsRules = true;
    if (service.settings.keepKeys != null) {
      node.keys(Codec.bytes(), service.settings.keepKeys, service.settings.maxKeys);
    }
    if (service.settings.hasClients) {
      node.clients(Codec.bytes());
    }
    if (service.settings.events != null) {
      node.query(service.remoteListing, this::list).watch(TypedService.EVENTS, events.ring::after);
    }
    return node.query(service.remoteQuery, this::answer)
        .watch(service.remoteQuery, this::answerIfPresent);
  }

  /** Returns a caller that uses a node, which must be the node of this very state machine. */
  public Caller<S> caller(RaftNode<TypedCommand<S, ?>, Bytes> node) {
    return new Caller<>(service, new Route.Local<>(requireNonNull(node, "node"), this));
  }

  S state() {
    return tracked.get();
  }

  /** Continues with a state that has just been read. */
  private void replace(S restored) {
    if (!load(restored)) {
      throw new IllegalStateException(SETUP_WRITES);
    }
  }

  @Override
  protected void useRules(Rules next) {
    awaitsRules = false;
    if (next != rules) {
      rules = next;
      replace(stored.read(empty, rules));
    }
  }

  @Override
  @SuppressWarnings("unchecked") // The node has the codec of this service.
  protected void requireVersion(Object command, int version) {
    service.commands.requireWritable((TypedCommand<S, ?>) command, version);
  }

  @Override
  protected boolean isRefusal(@Nullable Object result) {
    return rules == Rules.CURRENT && result instanceof Bytes reply && Replies.isRefusal(reply);
  }

  @Override
  protected void ignoreNextResult() {
    ignoresNextResult = true;
  }

  @Override
  protected void useReplayEnd(long index) {
    replayEnd = index;
  }

  @Override
  protected boolean isTransactional() {
    return rules == Rules.CURRENT;
  }

  @Override
  protected void undoNextCommand() {
    undoesNextCommand = true;
  }

  @Override
  protected void useHistory(LogHistory history) {
    events.ring.useHistory(history);
  }

  @Override
  protected void beforeEntry(long index, int version) {
    tracked.skipsSaving = rules == Rules.PREVIEW_9 && index <= replayEnd;
    events.beforeEntry(index, version);
  }

  @Override
  protected @Nullable String lastEvents() {
    return events.describeLast();
  }

  @Override
  protected @Nullable LostEvent lostEvent() {
    return events.lost();
  }

  @Override
  protected boolean hasTakenBack() {
    return hasTakenBack;
  }

  @Override
  protected Capture snapshotForCurrentRules() {
    return readers.snapshotForCurrentRules();
  }

  @Override
  protected Object testProbe() {
    return new TestProbe<>(this);
  }

  @Override
  public void validate(TypedCommand<S, ?> command) {
    command.validate();
  }

  @Override
  public Bytes apply(Entry<TypedCommand<S, ?>> entry) {
    if (awaitsRules) {
      // An exception would fail only this command.
      throw new AssertionError(
          "a TypedStateMachine must be the state machine of its node, and no other one may wrap it");
    }
    strict.beginAttempt();
    boolean needsResult = !ignoresNextResult;
    boolean isKept = !undoesNextCommand;
    ignoresNextResult = false;
    undoesNextCommand = false;
    TypedCommand<S, ?> command = entry.command();
    Replies replies = service.commands.repliesOf(command);
    service.commands.requireSupport(command, entry.version());

    check.lastIndex = entry.index();
    events.beforeEntry(entry.index(), entry.version());
    CommandContext context = events.contextAt(entry.time());
    Bytes reply;
    tracked.begin();
    try {
      reply = rules == Rules.CURRENT
          ? applyWholly(command, context, replies, needsResult, isKept)
          : applyAsPreview9(command, context, replies);
    } catch (Throwable e) {
      if (e instanceof Exception || isTransactional()) {
        undo(e);
      }
      throw e;
    }
    events.end(isKept && !isRefusal(reply));
    check.requireReadable(state(), command, entry.version());
    return reply;
  }

  /** Takes back the call that has thrown this. A state that is only half restored must stop. */
  private void undo(Throwable failure) {
    try {
      tracked.rollBack();
    } catch (Throwable e) {
      if (e instanceof Exception && failure instanceof Exception) {
        throw e; // Preview 10 has failed only the command.
      }
      throw new InternalError("the rollback has failed after " + failure, e);
    }
    events.end(/* isKept= */ false);
  }

  /** Fails a call whose code has caught the exception of a strict check. */
  private void requireStrictChecks() {
    Exception failure = strict.failure();
    if (failure != null) {
      throw new IllegalStateException(failure.getMessage(), failure);
    }
  }

  private Bytes applyWholly(
      TypedCommand<S, ?> command,
      CommandContext context,
      Replies replies,
      boolean needsResult,
      boolean isKept) {
    Object result;
    try {
      result = command.apply(state(), context);
    } catch (RefusedException e) {
      requireStrictChecks();
      hasTakenBack = tracked.hasChanged();
      tracked.refuse();
      return Replies.of(e);
    }
    requireStrictChecks();
    tracked.close();
    Bytes reply = replies.encodeOfCommand(command, result, needsResult);
    if (isKept) {
      tracked.commit();
    } else {
      tracked.prepareCommit();
      tracked.rollBack();
    }
    return reply;
  }

  /** A refusal keeps its changes, and so does a command whose result is lost. */
  private Bytes applyAsPreview9(
      TypedCommand<S, ?> command, CommandContext context, Replies replies) {
    Object result;
    try {
      result = command.apply(state(), context);
    } catch (RefusedException e) {
      tracked.keep();
      return Replies.of(e);
    }
    tracked.close();
    try {
      return replies.encodeAsPreview9(result);
    } catch (IOException | RuntimeException | StackOverflowError e) {
      FormatLog.onLostResult(command.getClass(), e);
      return Replies.LOST;
    } finally {
      tracked.keep();
    }
  }

  /**
   * Returns false, because the state is in memory, so that even an I/O error fails only its
   * command. The exception is a replay under the rules of preview 9 that cannot be rolled back.
   */
  @Override
  public boolean isFaultOfServer(Exception failure) {
    return tracked.skipsSaving;
  }

  Bytes answer(TypedQuery<S, ?> query) {
    return reply(query, /* isWatch= */ false).orElseThrow();
  }

  Bytes list(TypedQuery<S, ?> query) {
    return events.ring.pageOf(answer(query));
  }

  Optional<Bytes> answerIfPresent(TypedQuery<S, ?> query) {
    return reply(query, /* isWatch= */ true);
  }

  private Optional<Bytes> reply(TypedQuery<S, ?> query, boolean isWatch) {
    check.onQuery(query);
    long before = check.before(state());
    tracked.beginQuery();
    try {
      Object result = query.answer(state());
      tracked.close();
      return isWatch && Optional.empty().equals(result)
          ? Optional.empty()
          : Optional.of(service.queries.repliesOf(query).encode(result));
    } catch (RefusedException e) {
      return Optional.of(Replies.of(e));
    } finally {
      tracked.endQuery();
      check.requireUnchanged(before, state(), query);
    }
  }

  @Override
  public int version() {
    return service.settings.version;
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return service.settings.nextDeadline.apply(state());
  }

  /**
   * Calls the timer once under the rules of preview 9. Otherwise it calls it again while it is due
   * and changes the state, because the library goes on only if the deadline moves.
   */
  @Override
  public void onTime(Instant now) {
    for (boolean isRepeat = false; callTimer(now, isRepeat); isRepeat = true) {
      Instant next = nextDeadline();
      if (next == null || next.isAfter(now)) {
        return;
      }
    }
  }

  @Override
  protected boolean callTimer(Instant now, boolean isRepeat) {
    boolean hasChanged;
    long effort;
    strict.beginAttempt();
    tracked.begin();
    try {
      service.settings.onTime.accept(state(), events.contextAt(now));
      requireStrictChecks();
      tracked.close();
      hasChanged = rules == Rules.CURRENT && tracked.hasChanged();
      effort = hasChanged ? tracked.effort() : 0;
      tracked.keep();
    } catch (Throwable e) {
      if (isTransactional()) {
        undo(e);
      }
      throw e;
    }
    events.end(/* isKept= */ true);
    timerEffort = (isRepeat ? timerEffort : 0) + effort;
    return hasChanged && timerEffort < MAX_TIMER_EFFORT;
  }

  @Override
  public long digest() {
    return readers.digest();
  }

  @Override
  protected @Nullable FrozenDigest digestLater() {
    return readers.digestLater();
  }

  @Override
  public Capture snapshot() {
    return readers.snapshot();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    readers.restore(in, json -> replace(stored.restore(json, rules, _ -> tracked.drop())));
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    restore(in);
    events.ring.restart(position.index());
  }
}
