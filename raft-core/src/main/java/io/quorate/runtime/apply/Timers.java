// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.TimedStateMachine;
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
    if (timed instanceof DurableStateMachine) {
      callUntilNothingIsDue(timed, time);
    } else if (timed != null) {
      callWhileDeadlineMoves(timed, time);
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
  private void callWhileDeadlineMoves(TimedStateMachine<?, ?> machine, long time) {
    while (ask() <= time) {
      long due = deadline;
      call(machine, time);
      if (ask() <= due) {
        onStuck(due, time);
        return;
      }
    }
  }

  private void call(TimedStateMachine<?, ?> machine, long time) {
    gate.guard(machine).onTime(Instant.ofEpochMilli(time));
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
