// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.TimedStateMachine;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Calls a {@link TimedStateMachine} before each entry whose time has reached its deadline. The
 * calls follow from the state and the log alone. The methods pass on what the state machine throws.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class Timers {
  /** The deadline of a state without timers. */
  public static final long NONE = Long.MAX_VALUE;

  /** Number of calls in a row that stops a server if they do not move a database's deadline on. */
  public static final int MAX_UNMOVED_CALLS = 100_000;

  private static final SafeLogger LOG = SafeLogger.limited(Timers.class);
  private static final LogLimit STUCK = new LogLimit();

  /** Time between two empty entries for a deadline that does not move. */
  private static final long STUCK_MILLIS = 1000;

  private static final Instant LATEST = Instant.ofEpochMilli(NONE - 1);

  private final @Nullable TimedStateMachine<?, ?> timed;
  private final StateMachineGate gate;

  /** The deadline in milliseconds since 1970, as of the last {@link #ask}. */
  private long deadline = NONE;

  private boolean isKnown;

  /** The last deadline that a call has not moved. */
  private long stuck = NONE;

  /** Time of the entry before which that call was made. */
  private long stuckAt;

  /** Number of the calls before the present entry that have returned. */
  private int calls;

  /** The deadline at which the last {@code onTime} has begun. */
  private long lastDue;

  /** The last call was a part of an {@code onTime} that may go on. */
  private boolean mayRepeat;

  private volatile long wanted = NONE;

  /** Creates the timers of a state machine that no node runs. */
  public Timers(StateMachine<?, ?> stateMachine) {
    this(stateMachine, new StateMachineGate());
  }

  Timers(StateMachine<?, ?> stateMachine, StateMachineGate gate) {
    this.gate = gate;
    timed = stateMachine instanceof TimedStateMachine<?, ?> withTimers ? withTimers : null;
  }

  /** Notes that a command or a snapshot has changed the state. */
  public void onChange() {
    isKnown = false;
  }

  /**
   * Lets the state machine do what is due before an entry with this time. The rehearsal's
   * {@code Replica.fireTimers} has a copy of this rule and its limit, which must stay the same.
   */
  public void advanceTo(long time) {
    beginEntry();
    advanceTo(time, CommandOutcome.ALL_CALLS);
  }

  /** Notes that no timer has run before the next entry yet. */
  void beginEntry() {
    calls = 0;
    mayRepeat = false;
  }

  /** Returns the number of the calls before the present entry that have returned. */
  public int calls() {
    return calls;
  }

  /** Returns the deadline of the call that has just thrown, or null if asking for it has thrown. */
  @Nullable
  Instant failedDeadline() {
    return isKnown ? Instant.ofEpochMilli(deadline) : null;
  }

  /**
   * Goes on until nothing is due, or until this many calls have returned. After a call has thrown,
   * this continues exactly there.
   */
  public void advanceTo(long time, int maxCalls) {
    if (timed instanceof DurableStateMachine) {
      callUntilNothingIsDue(timed, time);
    } else if (timed != null) {
      callWhileDeadlineMoves(timed, time, maxCalls);
    }
  }

  /** A database may get the same entry again after a restart, and nothing may be due then. */
  private void callUntilNothingIsDue(TimedStateMachine<?, ?> machine, long time) {
    long latest = -1;
    int unmoved = 0;
    while (ask() <= time) {
      unmoved = deadline > latest ? 0 : unmoved + 1;
      latest = Math.max(latest, deadline);
      if (unmoved == MAX_UNMOVED_CALLS) {
        throw new IllegalStateException("nextDeadline() is still " + Instant.ofEpochMilli(deadline)
            + " after " + unmoved + " calls of onTime(" + Instant.ofEpochMilli(time)
            + "), which must do all that is due, also what is due exactly at that time");
      }
      call(machine, time);
    }
  }

  /** A further call would change the state to which an existing log leads. */
  private void callWhileDeadlineMoves(TimedStateMachine<?, ?> machine, long time, int maxCalls) {
    while (calls < maxCalls && ask() <= time) {
      if (!mayRepeat && calls > 0 && deadline <= lastDue) {
        onStuck(lastDue, time);
        return;
      }
      long due = mayRepeat ? lastDue : deadline;
      call(machine, time);
      lastDue = due;
      calls++;
    }
  }

  private void call(TimedStateMachine<?, ?> machine, long time) {
    Instant now = Instant.ofEpochMilli(time);
    if (StateMachineHooks.isTransactional(machine)) {
      mayRepeat = StateMachineHooks.callTimer(gate.guard(machine), now, mayRepeat);
    } else {
      gate.guard(machine).onTime(now);
    }
    isKnown = false;
  }

  private void onStuck(long due, long time) {
    stuck = deadline;
    stuckAt = time;
    STUCK.log(end -> LOG.warn(
        "nextDeadline() is still {} after onTime({}), which must do all that is due{}",
        Instant.ofEpochMilli(due),
        Instant.ofEpochMilli(time),
        end));
  }

  /** Makes the deadline of the present state known to {@link #wanted}. */
  void publish() {
    if (timed != null) {
      long next = ask();
      wanted = next != NONE && next == stuck ? stuckAt + STUCK_MILLIS : next;
    }
  }

  /** Asks for an entry at this time, whatever the deadline is. */
  void publish(long time) {
    wanted = time;
  }

  /** Returns the time for which the state needs an entry, or {@link #NONE}. For any thread. */
  long wanted() {
    return wanted;
  }

  private long ask() {
    if (!isKnown && timed != null) {
      Thread.interrupted(); // The callback of an earlier command may have interrupted this thread.
      deadline = toMillis(gate.guard(timed).nextDeadline());
      isKnown = true;
    }
    return deadline;
  }

  /** Rounds up, because a timer must not be early. */
  private static long toMillis(@Nullable Instant time) {
    if (time == null || time.isAfter(LATEST)) {
      return NONE;
    }
    return time.isBefore(Instant.EPOCH) ? 0 : time.plusNanos(999_999).toEpochMilli();
  }
}
