// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.core.RaftCore;
import io.quorate.model.EntryKind;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.session.SessionId;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The commands of this server's own callers that are not urgent, in the order of their arrival. A
 * command gets an attempt only if each earlier one has ended, is committed, or is ahead of it on
 * the way into the log of the present term.
 *
 * <p>A cursor separates the commands for which that is known from the others. It goes back to the
 * oldest command whenever one needs a retry, or the leader changes.
 *
 * <p>A new leader appends no command without a number behind open numbered ones, because only those
 * can be rejected. It waits briefly for their outcomes. If they are slow, it goes on numbering,
 * because the backpressure would not see the commands that wait here.
 *
 * <p>A refusal for order fails no command, even with {@code retries(false)}.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>a check in {@code apply}, because earlier releases would apply other commands, which would
 *       prevent a downgrade
 *   <li>one message in flight, because a forwarded command would wait up to a round trip longer
 *   <li>a server that keeps early commands of clients, because only the client knows whether the
 *       missing command will come
 * </ul>
 */
final class OrderedCommandQueue<C, R> {
  static final long SHORT_PAUSE = TimeUnit.MILLISECONDS.toNanos(10);

  /** Pause after an overloaded leader. */
  static final long LONG_PAUSE = TimeUnit.MILLISECONDS.toNanos(500);

  /** Age of the oldest open command up to which a new leader waits for its numbered ones. */
  private static final long DRAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Number of commands on each side of the cursor that a check of the invariants looks at. */
  private static final int CHECKED_COMMANDS = 64;

  /** The commands that the cursor has passed, oldest first. */
  private final ArrayDeque<PendingProposal<C, R>> passed = new ArrayDeque<>();

  /** The later commands. The cursor is at the first one. */
  private final ArrayDeque<PendingProposal<C, R>> held = new ArrayDeque<>();

  private final CleanupSchedule cleanup = new CleanupSchedule();

  /** Number of commands that have arrived since the last one could go on. */
  private int piledUp;

  /** The last pause was for an overloaded leader. */
  private boolean isOverloaded;

  /** A command had its number when the cursor passed it. */
  private boolean hasPassedNumbered;

  /** The pause that begins in this batch, or 0. */
  private long pause;

  private long pausedUntil = Long.MIN_VALUE;

  /** The cursor may be able to move, although no further input arrives. */
  private boolean isDue;

  void add(PendingProposal<C, R> command) {
    if (cleanup.isDue(size(), command)) {
      passed.removeIf(PendingRequest::isOver);
      held.removeIf(PendingRequest::isOver);
      cleanup.done(size());
    }
    command.keepsPlace = true;
    command.isQueued = true;
    if (!held.isEmpty()) {
      command.isBehindOverload = isOverloaded;
    }
    piledUp++;
    held.addLast(command);
  }

  /** Returns how many commands wait behind one whose fate only the applier can tell. */
  int waitingForApplier() {
    return held.isEmpty() || held.getFirst().takenIn() == 0 ? 0 : Math.min(piledUp, held.size());
  }

  private int size() {
    return passed.size() + held.size();
  }

  /** Offers a command of this queue again after a pause, ahead of all later ones. */
  void retry(PendingProposal<C, R> command, long pauseNanos) {
    command.isQueued = true;
    command.isRetried = true;
    pause = Math.max(pause, pauseNanos);
    rewind();
  }

  /** Ends the pause, and looks at all commands anew. */
  void restart() {
    pause = 0;
    pausedUntil = Long.MIN_VALUE;
    isOverloaded = false;
    isDue = true;
    rewind();
  }

  private void rewind() {
    while (!passed.isEmpty()) {
      held.addFirst(passed.removeLast());
    }
    hasPassedNumbered = false;
  }

  /** Returns the next command that the core may get now, or null. */
  @Nullable
  PendingProposal<C, R> next(
      RaftCore core, @Nullable SessionId session, long now, Predicate<PendingProposal<C, R>> fits) {
    isDue = false;
    beginPause(now);
    while (!passed.isEmpty() && passed.getFirst().isOver()) {
      passed.removeFirst();
    }
    hasPassedNumbered &= !passed.isEmpty();

    while (!held.isEmpty()) {
      PendingProposal<C, R> command = held.getFirst();
      if (command.isOver()) {
        held.removeFirst();
        continue;
      }
      if (!mayPass(command, core, session, now) || (isWanted(command) && !fits.test(command))) {
        return null;
      }
      passed.addLast(held.removeFirst());
      hasPassedNumbered |= command.isOf(session);
      if (isWanted(command)) {
        piledUp = 0;
        command.isQueued = false;
        return command;
      }
    }
    piledUp = 0;
    pausedUntil = Long.MIN_VALUE;
    isOverloaded = false;
    return null;
  }

  /**
   * Returns whether a leader must number its own command. If the session of earlier commands had
   * ended, they would be rejected and retried, while one without a number is applied.
   */
  boolean needsNumber(PendingProposal<C, R> command, RaftCore core, @Nullable SessionId session) {
    return hasPassedNumbered && core.isLeader() && !command.isOf(session);
  }

  private boolean mayPass(
      PendingProposal<C, R> command, RaftCore core, @Nullable SessionId session, long now) {
    return switch (command.state()) {
      case WAITING ->
        !command.isQueued
            || ((now >= pausedUntil || !command.isRetried)
                && !(needsNumber(command, core, session)
                    && now - passed.getFirst().madeAt < DRAIN_NANOS));
      case OFFERED -> true;
      case APPENDED, TAKEN -> command.takenIn() == core.term();
      case COMMITTED -> command.kind() == EntryKind.COMMAND || command.isOf(session);
    };
  }

  private static boolean isWanted(PendingProposal<?, ?> command) {
    return command.isQueued && command.state() == PendingProposal.State.WAITING;
  }

  private void beginPause(long now) {
    if (pause > 0 && now >= pausedUntil) {
      pausedUntil = now + pause;
      isOverloaded = pause == LONG_PAUSE;
    }
    pause = 0;
  }

  boolean isHolding() {
    return !held.isEmpty();
  }

  /** Returns the commands that wait for an attempt. The caller must fail or retry each. */
  List<PendingProposal<C, R>> takeQueued() {
    List<PendingProposal<C, R>> queued =
        held.stream().filter(command -> isWanted(command) && !command.isOver()).toList();
    queued.forEach(command -> command.isQueued = false);
    return queued;
  }

  /** Returns the time at which {@link #next} may have a command, or Long.MAX_VALUE. */
  long deadline(long now) {
    beginPause(now);
    if (held.isEmpty()) {
      return Long.MAX_VALUE;
    } else if (now < pausedUntil) {
      return Math.min(pausedUntil, now + SHORT_PAUSE);
    }
    // Other threads end commands, and do not always wake the loop.
    return isDue ? now : now + SHORT_PAUSE;
  }

  /**
   * Returns true, or throws an AssertionError that names the broken invariant. It looks only at the
   * commands near the cursor, so that a long queue does not slow down each batch.
   *
   * @param term term of the core, after the attempts of a batch have begun
   */
  boolean invariantsHold(long term) {
    if (hasPassedNumbered && passed.isEmpty()) {
      throw new AssertionError("the cursor has passed a numbered command, but is at the start");
    }
    Iterator<PendingProposal<C, R>> earlier = passed.descendingIterator();
    for (int i = 0; i < CHECKED_COMMANDS && earlier.hasNext(); i++) {
      PendingProposal<C, R> command = earlier.next();
      requireLegalFlags(command);
      // In both cases, a later command could enter the log before the next attempt of this one.
      require(!isWanted(command), "the cursor has passed a command that needs an attempt", command);
      require(
          command.takenIn() == 0 || command.takenIn() == term,
          "the cursor has passed a command that the leader of another term may lose",
          command);
    }
    Iterator<PendingProposal<C, R>> later = held.iterator();
    for (int i = 0; i < CHECKED_COMMANDS && later.hasNext(); i++) {
      requireLegalFlags(later.next());
    }
    return true;
  }

  private static void requireLegalFlags(PendingProposal<?, ?> command) {
    require(!command.isOfClient(), "a command of a remote client is in the queue", command);
    require(command.keepsPlace, "a retry of this command would lose its place", command);
    require(
        !command.isBehindOverload || command.state() == PendingProposal.State.WAITING,
        "a command with an attempt would time out as overloaded",
        command);
  }

  private static void require(boolean condition, String what, PendingProposal<?, ?> command) {
    // Another thread may end a command at any time, and then its place does not matter.
    if (!condition && !command.isOver()) {
      throw new AssertionError(what + ": " + command.state() + ", taken in " + command.takenIn());
    }
  }
}
