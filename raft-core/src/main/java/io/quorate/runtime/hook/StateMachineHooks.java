// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The base of a state machine that is part of Quorate. This is a class, so that its methods need
 * not be public in an exported type.
 */
public abstract class StateMachineHooks extends MeasuredState {
  private final StrictChecks strictChecks = new StrictChecks();

  /**
   * Creates the base of a state machine, which has the current rules until it is told otherwise.
   */
  protected StateMachineHooks() {}

  /**
   * Returns whether the rules make a difference to this state machine. Only then does its group
   * begin the current rules, and has an upgrade to finish.
   */
  protected boolean hasRules() {
    return true;
  }

  /**
   * Sets the rules for the entries that follow. A state in memory is then empty, so call this
   * before the first entry, or directly before a restore. A {@code DurableStateMachine} keeps its
   * state. It gets the call at each start, before each restore, and where the rules change, which
   * can be within a batch.
   */
  protected void useRules(Rules rules) {}

  /**
   * Takes the group's 32 random bytes, directly before each {@code useRules(CURRENT)} of a server.
   * They are equal on all servers, survive a backup, and must appear nowhere else.
   */
  protected void useSecret(Bytes secret) {}

  /**
   * Takes null before a node restores the state, and then that node. There is no call in virtual
   * time, where nobody may wait.
   */
  protected void useNode(@Nullable RaftNode<?, ?> node) {}

  /** Returns what the node runs for a query or for the condition of a watch. */
  protected <T> Supplier<T> asOwnQuery(Supplier<T> query) {
    return query;
  }

  /**
   * Throws an {@code IllegalArgumentException} if a new command needs a later version than the
   * cluster has. Any thread calls it, beside {@code validate}.
   */
  protected void requireVersion(Object command, int version) {}

  /**
   * Returns whether the last command, which has this result, was refused and has had no effect. A
   * state on disk must return false, because a restart would not learn of its refusals again.
   */
  protected boolean isRefusal(@Nullable Object result) {
    return false;
  }

  /** Says that nobody reads the result of the next command, except {@link #isRefusal}. */
  protected void ignoreNextResult() {}

  /**
   * Returns whether a command or a timer that throws leaves no trace, even after an {@code Error}.
   * Only then are {@link #callTimer} and {@link #undoNextCommand} called.
   */
  protected boolean isTransactional() {
    return false;
  }

  /**
   * Makes one of the calls of which {@code onTime} consists. Returns whether another one follows if
   * a deadline is still due.
   *
   * @param isRepeat whether the call follows such a one
   */
  protected boolean callTimer(Instant now, boolean isRepeat) {
    throw new UnsupportedOperationException();
  }

  /** Says that the next command only shows whether it throws, and must leave no trace. */
  protected void undoNextCommand() {}

  /** Returns whether the last command had changed the state before its refusal, for rehearsals. */
  protected boolean hasTakenBack() {
    return false;
  }

  /**
   * Captures a state under the old rules, with a check that the current ones can restore it.
   * Returns null if an ordinary snapshot will do.
   */
  protected StateMachine.@Nullable Capture snapshotForCurrentRules() {
    return null;
  }

  /** Returns the strict checks, which a wrapper shares with the state machine inside. */
  protected StrictChecks strictChecks() {
    return strictChecks;
  }

  /** Names the last entry that this server had applied before its start. */
  protected void useReplayEnd(long index) {}

  /** Returns the time zone on which commands can depend, or null if there is none. */
  protected @Nullable String timeZone() {
    return null;
  }

  /** Takes the source of the members' time zones as a text, which is null while they agree. */
  protected void useZoneDifference(Supplier<@Nullable String> difference) {}

  /** Takes the log of the node, before its first entry. */
  protected void useHistory(LogHistory history) {}

  /** Names the entry whose timers run next, and the cluster's version there. */
  protected void beforeEntry(long index, int version) {}

  /** Describes the events of the last entry, or returns null if the state machine has none. */
  protected @Nullable String lastEvents() {
    return null;
  }

  /** Returns the last event that no reader could get, or null. Any thread calls it. */
  protected @Nullable LostEvent lostEvent() {
    return null;
  }

  /** Freezes the state for a digest, or returns null if only {@code digest()} can read it. */
  protected @Nullable FrozenDigest digestLater() {
    return null;
  }

  /** Returns the strict checks of a state machine. Those of an application's one never fail. */
  public static StrictChecks strictChecks(Object machine) {
    return machine instanceof StateMachineHooks hooks ? hooks.strictChecks() : new StrictChecks();
  }

  /** Calls {@link #digestLater()} if a state machine has it. */
  public static @Nullable FrozenDigest digestLater(Object machine) {
    return machine instanceof StateMachineHooks hooks ? hooks.digestLater() : null;
  }

  /** Returns the {@code TypedProbe} of {@code raft-testing}, or null if there is none. */
  protected @Nullable Object testProbe() {
    return null;
  }

  /**
   * Calls {@link #hasRules()} if a state machine has it. A rehearsal also calls this in the last
   * release.
   */
  public static boolean hasRules(Object machine) {
    return machine instanceof StateMachineHooks hooks && hooks.hasRules();
  }

  /**
   * Gives a state machine the rules of a place in the log, which are the current ones if the log
   * has a secret there. A rehearsal also calls this in the last release.
   */
  public static void useRulesOfLog(Object machine, Bytes secret) {
    if (machine instanceof StateMachineHooks hooks) {
      if (!secret.isEmpty()) {
        hooks.useSecret(secret);
      }
      hooks.useRules(secret.isEmpty() ? Rules.PREVIEW_9 : Rules.CURRENT);
    }
  }

  /** Calls {@link #useNode(RaftNode)} if a state machine has it. */
  public static void useNode(Object machine, @Nullable RaftNode<?, ?> node) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.useNode(node);
    }
  }

  /** Calls {@link #asOwnQuery(Supplier)} if a state machine has it. */
  public static <T> Supplier<T> asOwnQuery(Object machine, Supplier<T> query) {
    return machine instanceof StateMachineHooks hooks ? hooks.asOwnQuery(query) : query;
  }

  /** Calls {@link #useRules(Rules)} if a state machine has it. */
  public static void useRules(Object machine, Rules rules) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.useRules(rules);
    }
  }

  /** Calls {@link #requireVersion(Object, int)} if a state machine has it. */
  public static void requireVersion(Object machine, Object command, int version) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.requireVersion(command, version);
    }
  }

  /** Calls {@link #ignoreNextResult()} if a state machine has it. */
  public static void ignoreNextResult(Object machine) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.ignoreNextResult();
    }
  }

  /** Calls {@link #isTransactional()} if a state machine has it. */
  public static boolean isTransactional(Object machine) {
    return machine instanceof StateMachineHooks hooks && hooks.isTransactional();
  }

  /** Calls {@link #callTimer(Instant, boolean)} of a transactional state machine. */
  public static boolean callTimer(Object machine, Instant now, boolean isRepeat) {
    return ((StateMachineHooks) machine).callTimer(now, isRepeat);
  }

  /** Calls {@link #undoNextCommand()} of a transactional state machine. */
  public static void undoNextCommand(Object machine) {
    ((StateMachineHooks) machine).undoNextCommand();
  }

  /** Calls {@link #isRefusal(Object)} if a state machine has it. */
  public static boolean isRefusal(Object machine, @Nullable Object result) {
    return machine instanceof StateMachineHooks hooks && hooks.isRefusal(result);
  }

  /**
   * Calls {@link #hasTakenBack()} if a state machine has it. A rehearsal also calls this in the
   * last release.
   */
  public static boolean hasTakenBack(Object machine) {
    return machine instanceof StateMachineHooks hooks && hooks.hasTakenBack();
  }

  /** Calls {@link #snapshotForCurrentRules()} if a state machine has it. */
  public static StateMachine.@Nullable Capture snapshotForCurrentRules(Object machine) {
    return machine instanceof StateMachineHooks hooks ? hooks.snapshotForCurrentRules() : null;
  }

  /** Calls {@link #testProbe()} if a state machine has it. */
  public static @Nullable Object testProbe(Object machine) {
    return machine instanceof StateMachineHooks hooks ? hooks.testProbe() : null;
  }

  /** Calls {@link #useReplayEnd(long)} if a state machine has it. */
  public static void useReplayEnd(Object machine, long index) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.useReplayEnd(index);
    }
  }

  /** Calls {@link #timeZone()} if a state machine has it. */
  public static @Nullable String timeZone(Object machine) {
    return machine instanceof StateMachineHooks hooks ? hooks.timeZone() : null;
  }

  /** Calls {@link #useZoneDifference(Supplier)} if a state machine has it. */
  public static void useZoneDifference(Object machine, Supplier<@Nullable String> difference) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.useZoneDifference(difference);
    }
  }

  /** Calls {@link #useHistory(LogHistory)} if a state machine has it. */
  public static void useHistory(Object machine, LogHistory history) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.useHistory(history);
    }
  }

  /**
   * Calls {@link #beforeEntry(long, int)} if a state machine has it. A rehearsal also calls this in
   * the last release.
   */
  public static void beforeEntry(Object machine, long index, int version) {
    if (machine instanceof StateMachineHooks hooks) {
      hooks.beforeEntry(index, version);
    }
  }

  /**
   * Calls {@link #lastEvents()} if a state machine has it. A rehearsal also calls this in the last
   * release.
   */
  public static @Nullable String lastEvents(Object machine) {
    return machine instanceof StateMachineHooks hooks ? hooks.lastEvents() : null;
  }

  /** Calls {@link #lostEvent()} if a state machine has it. */
  public static @Nullable LostEvent lostEvent(Object machine) {
    return machine instanceof StateMachineHooks hooks ? hooks.lostEvent() : null;
  }
}
