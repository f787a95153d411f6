// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import static io.quorate.StateMachine.NO_DIGEST;

import io.quorate.Entry;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.session.LogRules;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A timer fires at the first entry whose time has reached its deadline, and only there. Replicas
 * with the same history have the same deadline and the same state.
 */
public final class TimerFirings {
  /**
   * A place in the life of a state. A timer changes the state at an entry that need not be a
   * command.
   *
   * @param command index of the last command in the state
   * @param firings number of calls of {@code onTime} since that command
   */
  public record Step(long command, int firings) {
    @Override
    public String toString() {
      return "index " + command + (firings == 0 ? "" : " and " + firings + " calls of onTime()");
    }
  }

  /**
   * A state that a server has reached.
   *
   * @param how description of the last step and the state, for the message of a violation
   */
  public record State(
      NodeId server,
      long fingerprint,
      long digest,
      @Nullable Instant deadline,
      Object how) {
    @Override
    public String toString() {
      return "\n  " + server + ": " + how + ", with the deadline " + deadline;
    }
  }

  /** Times of the committed entries, by their indexes. */
  private final TreeMap<Long, Long> times = new TreeMap<>();

  private final Map<Step, State> states = new HashMap<>();
  private long firings;

  /**
   * Index at which a new group has begun its rules with an empty state, whose timers are due again.
   */
  private long rulesIndex;

  /** Returns the number of calls of {@code onTime} on all servers. */
  public long firings() {
    return firings;
  }

  /** Records a committed entry before any state machine gets it. */
  public void committed(LogEntry entry) {
    times.put(entry.index(), entry.time());
    rulesIndex = LogRules.isPart(entry) ? entry.index() : rulesIndex;
  }

  /** Checks a call of {@code onTime} for a state with this last command and this deadline. */
  public void fired(NodeId server, long command, @Nullable Instant deadline, Instant now) {
    firings++;
    String call = server + " calls onTime(" + now + ") after index " + command;
    if (deadline == null || now.isBefore(deadline)) {
      throw new InvariantViolation(Property.TIMERS, call + ", but the deadline is " + deadline);
    }
    for (Map.Entry<Long, Long> entry : times.tailMap(command, false).entrySet()) {
      Instant time = Instant.ofEpochMilli(entry.getValue());
      if (time.equals(now)) {
        return;
      } else if (!time.isBefore(deadline) && entry.getKey() >= rulesIndex) {
        throw new InvariantViolation(
            Property.TIMERS,
            call + ", but the deadline " + deadline + " was due at entry " + entry.getKey() + " of "
                + time);
      }
    }
    throw new InvariantViolation(Property.TIMERS, call + ", but no committed entry has this time");
  }

  /** Checks that no timer is due when a state machine gets a command. */
  public void applied(NodeId server, Entry<?> command, @Nullable Instant deadline) {
    if (deadline != null && !deadline.isAfter(command.time())) {
      throw new InvariantViolation(
          Property.TIMERS,
          server + " applies entry " + command.index() + " of " + command.time()
              + " before the timer of " + deadline);
    }
  }

  /** Compares a state with the first one at the same step. */
  public void reached(Step step, State state) {
    State first = states.putIfAbsent(step, state);
    if (first == null) {
      return;
    }
    boolean hasDigests = first.digest != NO_DIGEST && state.digest != NO_DIGEST;
    if (first.fingerprint != state.fingerprint || (hasDigests && first.digest != state.digest)) {
      throw new InvariantViolation(
          Property.STATE_MACHINE_SAFETY,
          "the states differ after " + step
              + ". onTime() is not deterministic, or a snapshot lacks a part of the state." + state
              + first);
    }
    if (!Objects.equals(first.deadline, state.deadline)) {
      throw new InvariantViolation(
          Property.STATE_MACHINE_SAFETY,
          "nextDeadline() differs after " + step
              + ". It depends on more than the state, or restore does not set it." + state + first);
    }
  }

  /** Forgets the entries after this index, and the states that their timers may have changed. */
  public void forgetAfter(long index) {
    times.tailMap(index, false).clear();
    states.keySet().removeIf(step -> step.command > index || step.firings > 0);
  }
}
